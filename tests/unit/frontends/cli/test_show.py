"""``verify explain --show`` calls everything what it is called where the step stands."""

import subprocess
from pathlib import Path

import pytest

SIGNAL = """---- MODULE Signal ----
EXTENDS Integers
CONSTANT least
VARIABLE x
Sig == x > least
LOCAL Twice(n) == n + n
LEMMA Even == \\A i \\in Int : Twice(i) % 2 = 0 OMITTED
====
"""
TOWER = """---- MODULE Tower ----
CONSTANT Sig
VARIABLE v
I == INSTANCE Signal WITH x <- v, least <- Sig
J(least) == INSTANCE Signal WITH x <- v
THEOREM T == ASSUME NEW i PROVE I!Sig => J(i)!Sig
  BY I!Even DEF I!Sig, J!Sig
====
"""


@pytest.fixture
def tower(tmp_path: Path) -> Path:
    (tmp_path / "Signal.tla").write_text(SIGNAL, encoding="utf-8")
    (tmp_path / "Tower.tla").write_text(TOWER, encoding="utf-8")
    return tmp_path


def test_operators_of_instances_have_their_instances_names(loaded: str, tower: Path) -> None:
    said = subprocess.run(
        [loaded, "explain", "--show", "Tower!T"], cwd=tower, capture_output=True, text=True, check=False
    )
    assert said.returncode == 0
    assert said.stdout.splitlines() == [
        "\\* Tower!T/goal  (Tower.tla:6:14)",
        "CONSTANT Sig",
        "VARIABLE v",
        "CONSTANT i",
        # neither Twice nor the operators of Integers have a name in Tower, and i has another meaning
        "LET Twice(n) == I!+(n, n) IN \\A i_1 \\in I!Int : I!%(Twice(i_1), 2) = 0  \\* I!Even",
        "DEF I!Sig, J!Sig",
        "-" * 60,
        "I!Sig => J(i)!Sig",
    ]


@pytest.mark.parametrize("command", ["explain --show", "explain"])
def test_a_name_is_looked_for_in_the_file_beside_it(
    loaded: str, tower: Path, tmp_path_factory: pytest.TempPathFactory, command: str
) -> None:
    lines = ["---- MODULE Two ----", "LEMMA First == 1 = 1 OBVIOUS", "LEMMA Second == 2 = 2 OBVIOUS", "===="]
    (tower / "Two.tla").write_text("\n".join(lines), encoding="utf-8")

    def said(name: str) -> tuple[int, str, str]:
        done = subprocess.run(
            [loaded, *command.split(), name, str(tower / "Two.tla")],
            cwd=tmp_path_factory.mktemp("elsewhere"), capture_output=True, text=True, check=False,
        )  # fmt: skip
        return done.returncode, done.stdout, done.stderr

    for name in ("Second", "Two!Second", "Two!Second/goal"):
        code, shown, wrong = said(name)
        assert (code, wrong) == (0, "")
        assert "Two!Second/goal" in shown and "First" not in shown
    code, shown, wrong = said("Secnd")
    assert code != 0 and shown == ""
    assert "nothing matches 'Secnd'" in wrong and "Second" in wrong
