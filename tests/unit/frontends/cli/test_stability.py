"""``verify check --stability`` proves each obligation with several seeds."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

MODULE = r"""---- MODULE Sums ----
EXTENDS Naturals
THEOREM Grows == \A n \in Nat : n + 1 > n OBVIOUS
THEOREM Shrinks == \A n \in Nat : n + 1 < n OBVIOUS
THEOREM Open == 1 = 2
THEOREM Borrowed == 2 = 1 BY Open
====
"""
FICKLE = """name = 'fickle'
engine = 'command'
command = ['{python}', '-c', 'import sys; sys.stdin.read(); print("unknown" if {seed} % 2 else "unsat")']
"""
PASSES = 'total = 30\n[[pass]]\nname = "only"\nencoding = "untyped"\nsolver = "fickle.toml"\nbudget = 20\n'


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("TLAVERIFY_JOBS", "1")
    Path("Sums.tla").write_text(MODULE, encoding="utf-8")


@pytest.mark.parametrize(
    ("theorem", "code"), [("Grows", 0), ("Shrinks", 10), ("Open", 11), ("Borrowed", 11), ("Absent", 12)]
)
def test_the_exit_codes_are_those_of_a_check(theorem: str, code: int) -> None:
    assert run(["check", "--stability", f"Sums!{theorem}", "--seeds", "1"]) == code


def test_a_proof_that_needs_a_lucky_seed_fails(monkeypatch: pytest.MonkeyPatch, capsys) -> None:
    Path("fickle.toml").write_text(FICKLE, encoding="utf-8")
    Path("passes.toml").write_text(PASSES, encoding="utf-8")
    monkeypatch.setenv("TLAVERIFY_PORTFOLIO", "passes.toml")
    monkeypatch.setenv("TLAVERIFY_SOLVER", "fickle.toml")
    assert run(["check", "--stability", "Sums!Grows", "--seeds", "4"]) == 11
    assert "unstable: not proved with seed 1, 3" in capsys.readouterr().out
    assert run(["check", "--stability", "Sums!Grows", "--fail-fast"]) == 11
    assert "seed 2:" not in capsys.readouterr().err


def test_modules_with_one_name_do_not_share_results() -> None:
    for folder, claim in (("a", "n + 1 > n"), ("b", "n + 2 > n")):
        Path(folder).mkdir()
        Path(folder, "Sums.tla").write_text(MODULE.replace("n + 1 > n", claim), encoding="utf-8")
    assert run(["check", "--stability", "a", "b", "-k", "Grows", "--seeds", "1"]) == 0
