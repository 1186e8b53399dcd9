"""``verify infer --write`` loses no theorem, and says what each one assumes."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.search.answers.answer import ProvedAttempt

pytestmark = pytest.mark.slow

BLINKER = r"""---- MODULE M ----
EXTENDS Integers
CONSTANTS N, On
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x' = 1 - x /\ y' = N
Spec == Init /\ [][Next]_<<x, y>> /\ WF_<<x, y>>(Next)
A == x \in 0..1
B == y \in Nat
C == On \/ x = 0
Live == x = 0 ~> x = 1
AHolds == TRUE
====
"""
PROOF = Path("MProof.tla")


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("M.tla").write_text(BLINKER, encoding="utf-8")


def written(checks: str, *flags: str, code: int = 0) -> str:
    model = f"SPECIFICATION Spec CONSTANTS N = 2 On = TRUE {checks} CHECK_DEADLOCK FALSE"
    Path("M.cfg").write_text(model, encoding="utf-8")
    assert run(["infer", "M.tla", "--jobs", "1", *flags, "--write"]) == code
    return PROOF.read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_theorem_is_added_although_one_of_its_local_names_is_taken() -> None:
    PROOF.write_text(written("INVARIANT A").replace("THEOREM", "Pending == 1\nTHEOREM"), encoding="utf-8")
    assert "THEOREM LiveHolds" in written("INVARIANT A PROPERTY Live")


def test_a_theorem_that_cannot_be_added_fails_the_run(monkeypatch: pytest.MonkeyPatch) -> None:
    before = written("INVARIANT A")
    monkeypatch.setattr("tlaverify.frontends.cli.infer.write.generate_module", lambda *_: None)
    assert written("INVARIANTS A B", "--property", "B", code=11) == before


@pytest.mark.parametrize(("checks", "is_joined"), [("A PROPERTY Live", True), ("A C", False)])
def test_the_names_in_searched_steps_stay(
    monkeypatch: pytest.MonkeyPatch, checks: str, is_joined: bool
) -> None:
    """C needs an induction of its own, so two proofs mean different things by IndInv."""

    def list_definitions(attempt: ProvedAttempt) -> set[str]:
        return {unit.identifier for unit in attempt.checked.source.units if not unit.keyword}

    monkeypatch.setattr("tlaverify.search.answers.collect.find_fixed_names", list_definitions)
    text = written(f"INVARIANTS {checks}")
    assert f"THEOREM {checks.rpartition(' ')[2]}Holds" in text and ("<1>0." not in text) == is_joined
    assert run(["check", str(PROOF), "--jobs", "1"]) == 0


def test_a_theorem_with_a_numbered_name_is_kept() -> None:
    assert "THEOREM AHolds2" in written("INVARIANTS A B")
    assert "THEOREM AHolds2" in written("INVARIANTS A B", "--property", "B")


def test_an_assumption_from_another_proof_is_named(capsys: pytest.CaptureFixture[str]) -> None:
    written("INVARIANTS A B")
    said = capsys.readouterr().out
    assert (
        said.count(r"proved for all constants with N \in Nat, assuming (1)") == 2 and r"(1) N \in Nat" in said
    )
    assert "also assumes" not in said


def test_a_switch_restricts_no_other_theorem() -> None:
    assert "IndInv2" in written("INVARIANTS A C")
