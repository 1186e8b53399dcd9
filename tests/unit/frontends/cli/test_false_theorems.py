"""The gate and ``--confirm`` test proved theorems.  A solver that proves everything is the planted fault."""

import json
import os
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(5)

COUNT = r"""---- MODULE Count ----
EXTENDS Integers, TLAPS
VARIABLE x
Spec == x = 0 /\ [][x' = (x + 1) % 5]_x
Small == x < LIMIT
THEOREM Safe == Spec => []Small
<1>1. x = 0 => Small BY DEF Small
<1>2. Small /\ [x' = (x + 1) % 5]_x => Small' BY DEF Small
<1> QED BY <1>1, <1>2, PTL DEF Spec
THEOREM Hidden == <<1>>[2] = <<1>>[2] OBVIOUS
====
"""
LIAR = {
    "liar.toml": (
        "name = 'liar'\nengine = 'command'\nunits_per_second = 10\n"
        "command = ['{python}', '-c', 'import sys; sys.stdin.read(); print(\"unsat\")']\n"
    ),
    "passes.toml": (
        "total = 1.0\n[[pass]]\nname = 'ptl'\nkind = 'ptl'\n"
        "[[pass]]\nname = 'all'\nencoding = 'typed-def'\nsolver = 'liar.toml'\n"
    ),
}


def verify(loaded: str, folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    kept = {k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")}
    if (folder / "liar.toml").exists():
        kept |= {"TLAVERIFY_PORTFOLIO": "passes.toml", "TLAVERIFY_SOLVER": "liar.toml"}
    return subprocess.run(
        [loaded, *words, "-j", "1"],
        cwd=folder,
        env=kept,
        capture_output=True,
        text=True,
        check=False,
        stdin=subprocess.DEVNULL,
    )


def write_count(folder: Path, limit: int) -> None:
    for name, text in {**LIAR, "Count.tla": COUNT.replace("LIMIT", str(limit))}.items():
        (folder / name).write_text(text, encoding="utf-8")


@pytest.mark.parametrize("command", ["ledger update", "ledger check", "all --confirm"])
def test_a_proved_and_false_theorem_is_an_internal_error(command: str, loaded: str, tmp_path: Path) -> None:
    write_count(tmp_path, 3)
    said = verify(loaded, tmp_path, *command.split())
    output = said.stdout + said.stderr
    assert said.returncode == 3
    assert output.count("Count!Safe was proved, but it is false") == 1
    assert "state 4: x = 3" in output
    assert not list(tmp_path.rglob("Count.json"))


def test_the_gate_says_how_many_theorems_were_tested(loaded: str, tmp_path: Path) -> None:
    write_count(tmp_path, 5)
    updated = verify(loaded, tmp_path, "ledger", "update")
    assert updated.returncode == 0
    assert "1 of 2 proved theorems tested in small interpretations" in updated.stdout
    checked = verify(loaded, tmp_path, "ledger", "check", "--json")
    assert checked.returncode == 0
    figures = json.loads(checked.stdout)["summary"]["tested"]
    assert figures == {"proved": 2, "tested": 1, "untested": ["Count!Hidden"]}


def test_a_theorem_that_rests_on_a_false_lemma_is_no_internal_error(loaded: str, tmp_path: Path) -> None:
    text = "---- MODULE M ----\nCONSTANT c\nLEMMA Guess == c = 0\n"
    (tmp_path / "M.tla").write_text(f"{text}THEOREM c = 0 BY Guess\n====\n", encoding="utf-8")
    assert verify(loaded, tmp_path, "all", "--confirm").returncode == 11
