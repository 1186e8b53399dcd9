"""Our copies of the standard modules add no names, so SANY and tlapm can read what we can read."""

import tomllib
from pathlib import Path

import pytest

from tlaverify.language.semantics.load import library_modules, load_module

pytestmark = pytest.mark.mostly_slow(3)

ORIGINALS = tomllib.loads(Path(__file__).with_name("exported_names.toml").read_text(encoding="utf-8"))
UNLISTED = {"Apalache", "Option", "Variants", "Sets", "TLCExt", "_Possible"} | {
    module for module in library_modules() if module.startswith("Implicit")
}
"""Our own modules, and those that are in none of the three collections.  No generated proof extends them."""


def original_names(module: str) -> set[str]:
    words = ORIGINALS[module].split()
    return set(words).union(*(original_names(w[1:]) for w in words if w[0] == "+" and w[1:] in ORIGINALS))


@pytest.mark.parametrize("module", sorted(set(library_modules()) - UNLISTED))
def test_a_module_exports_only_names_of_its_original(module: str) -> None:
    assert set(load_module(module).main.exports) - original_names(module) == set()


@pytest.mark.parametrize("module", sorted(library_modules()))
def test_each_statement_can_be_read(module: str) -> None:
    """Loading a module does not show that: its lemmas are elaborated when they are needed."""
    assert all(theorem.statement for theorem in load_module(module).main.theorems)
