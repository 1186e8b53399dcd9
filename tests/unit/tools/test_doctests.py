"""The examples in the program's docstrings are run."""

import doctest
from importlib import import_module
from pathlib import Path

import pytest

ROOTS = [Path(__file__).parents[3] / name for name in ("verifier", "encodings", "obligations")]
WITH_EXAMPLES = [
    ".".join(file.relative_to(root).with_suffix("").parts).removesuffix(".__init__")
    for root in ROOTS
    for file in sorted(root.rglob("*.py"))
    if doctest.DocTestParser().get_examples(
        "\n".join(
            line for line in file.read_text(encoding="utf-8").splitlines() if line.lstrip().startswith(">>> ")
        )
    )
]


@pytest.mark.parametrize("name", WITH_EXAMPLES)
def test_the_examples_hold(name: str) -> None:
    failed, attempted = doctest.testmod(import_module(name))
    assert attempted and not failed
