"""``docs/infer.md``, followed to the letter: its modules and commands, and what it says that they print.

Where the page shows less than is printed, a line ``...`` stands for the rest.  ``--write-golden`` puts
what is printed now into the page.
"""

from __future__ import annotations

import re
import shlex
import subprocess
from pathlib import Path

import pytest

PAGE = Path(__file__).parents[3] / "docs" / "infer.md"
TIMES = re.compile(r"(,| ) \d+\.\d+ s( \(solvers \d+\.\d+ s\))?$", re.MULTILINE)
FENCED = re.compile(r"```(\w*)\n(.*?)```", re.DOTALL)
MENDED = "serves' = serves\n", "serves' = serves \\ {<<s, k>>}\n"
"""What the text says in words."""


@pytest.mark.drill
def test_the_tutorial(loaded: str, tmp_path: Path, request: pytest.FixtureRequest) -> None:
    page = new = PAGE.read_text(encoding="utf-8")
    codes = []
    for kind, text in FENCED.findall(page):
        if kind:  # the second word of a configuration is its name, in a comment
            name = f"{text.split()[2]}.tla" if kind == "tla" else text.split()[1]
            (tmp_path / name).write_text(text, encoding="utf-8")
            continue
        command, _, shown = text.partition("\n")
        if "--write" in command:
            store = tmp_path / "Store.tla"
            assert MENDED[0] in store.read_text(encoding="utf-8")
            store.write_text(store.read_text(encoding="utf-8").replace(*MENDED), encoding="utf-8")
        words = [loaded, *shlex.split(command.removeprefix("$ verify "))]
        ran = subprocess.run(words, cwd=tmp_path, capture_output=True, text=True, check=False)
        codes.append(ran.returncode)
        said = TIMES.sub("", ran.stdout).strip("\n") + "\n"
        expected = ".*".join(map(re.escape, shown.split("...\n")))
        if re.fullmatch(expected, said, re.DOTALL) is None:
            assert request.config.getoption("--write-golden"), f"{command}\n{said}"
            new = new.replace(text, f"{command}\n{said}")
    assert codes == [0, 10, 0, 0, 10, 11, 0]
    if request.config.getoption("--write-golden"):
        PAGE.write_text(new, encoding="utf-8")
