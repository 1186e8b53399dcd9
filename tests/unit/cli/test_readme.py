"""The README's commands, typed as they stand, print what it says, times apart.

``--write-golden`` puts what is printed now into the README.
"""

from __future__ import annotations

import re
import shlex
import subprocess
from pathlib import Path

import pytest

README = Path(__file__).parents[3] / "README.md"
TIMES = re.compile(r"(,| ) \d+\.\d+ s( \(solvers \d+\.\d+ s\))?$", re.MULTILINE)


def typed(installed: str, folder: Path, line: str) -> tuple[int, str]:
    """The exit code of a line that begins with ``$ verify``, and what it prints."""
    words = shlex.split(line.removeprefix("$ verify "))
    run = subprocess.run(
        [installed, *words, *(["--no-cache"] if words[0] == "all" else [])],
        cwd=folder, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL,
    )  # fmt: skip
    return run.returncode, TIMES.sub("", run.stdout).strip("\n") + "\n"


def follow(
    installed: str, folder: Path, heading: str, edits: dict[int, tuple[str, str]], golden: bool,
    first: tuple[str, ...] = (),
) -> list[int]:
    """Do what a section says; returns the exit codes of its commands.

    edits   what the section says in words: before which command, and what is replaced by what in all modules.
    first   the commands that it names in words, after its module.
    """
    readme = README.read_text(encoding="utf-8")
    section = new = readme.partition(f"## {heading}\n")[2].partition("\n## ")[0]
    codes: list[int] = []
    for kind, text in re.findall(r"```(\w*)\n(.*?)```", section, re.DOTALL):
        if kind == "tla":
            (folder / f"{text.split()[2]}.tla").write_text(text, encoding="utf-8")
            for command in first:
                assert typed(installed, folder, command)[0] == 0
            continue
        if len(codes) in edits:
            before, after = edits[len(codes)]
            (module,) = (file for file in folder.glob("*.tla") if not file.stem.endswith("Proof"))
            assert module.read_text(encoding="utf-8").count(before) == 1
            module.write_text(module.read_text(encoding="utf-8").replace(before, after), encoding="utf-8")
        command, _, shown = text.partition("\n")
        code, said = typed(installed, folder, command)
        codes.append(code)
        assert golden or said == shown
        new = new.replace(text, f"{command}\n{said}", 1)
    if golden:
        README.write_text(readme.replace(section, new), encoding="utf-8")
    return codes


@pytest.fixture
def write_golden(request: pytest.FixtureRequest) -> bool:
    return bool(request.config.getoption("--write-golden"))


def test_three_minutes_from_an_empty_folder(installed: str, tmp_path: Path, write_golden: bool) -> None:
    mended = {2: (r"\* /\ s \in free", r"/\ s \in free")}  # "take away the `\*`"
    assert follow(installed, tmp_path, "In three minutes", mended, write_golden) == [0, 10, 0, 0]


@pytest.mark.slow
def test_a_change_the_gate_and_the_repair(installed: str, tmp_path: Path, write_golden: bool) -> None:
    (tmp_path / "Lock.cfg").write_text("SPECIFICATION Spec\nCONSTANT Proc = {a, b}\nINVARIANT Mutex\n")
    edits = {
        0: ("Next == ", "Reset == free' = TRUE /\\ UNCHANGED inside\nNext == Reset \\/ "),
        1: ("UNCHANGED inside", "inside' = {}"),
    }
    first = ("infer . --write", "ledger update")
    heading = "A change, the gate, and the repair"
    assert follow(installed, tmp_path, heading, edits, write_golden, first) == [13, 0]


def test_a_proof_and_why_it_fails(installed: str, tmp_path: Path, write_golden: bool) -> None:
    mended = {2: ("count - 1", "count + 1")}  # "With count' = count + 1 the theorem is proved"
    heading = "A proof of your own, and why it fails"
    assert follow(installed, tmp_path, heading, mended, write_golden) == [10, 0, 0]


@pytest.mark.drill
def test_raft_from_its_specification(installed: str, tmp_path: Path, write_golden: bool) -> None:
    module = "specs/protocols/RaftLog.tla"
    (tmp_path / module).parent.mkdir(parents=True)
    (tmp_path / module).write_text((README.parent / module).read_text(encoding="utf-8"), encoding="utf-8")
    heading = "Raft, from its specification and one property"
    assert follow(installed, tmp_path, heading, {}, write_golden) == [0]
