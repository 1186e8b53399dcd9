"""Written proofs state the user's own specification, whatever its shape and its names."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.solvers import sat

pytestmark = pytest.mark.slow

COUNTERS = r"""---- MODULE M ----
EXTENDS Integers
VARIABLES firstCounter, secondCounter
vars == <<firstCounter, secondCounter>>
Init == firstCounter = 0 /\ secondCounter = 0
Next == firstCounter' = firstCounter + 1 /\ UNCHANGED secondCounter
%s
Ok == firstCounter >= 0
====
"""
SHAPES = {
    "long initial predicate": r"""Spec == /\ firstCounter = 0
        /\ \E someRatherLongStartValue \in 0..1 :
             secondCounter = someRatherLongStartValue /\ firstCounter <= someRatherLongStartValue
        /\ [][Next]_vars""",
    "no names": r"""Spec == firstCounter = 1 /\ secondCounter = 0
  /\ [][firstCounter' = (3 * firstCounter) % 7 /\ secondCounter' = 0]_<<firstCounter, secondCounter>>""",
    "fairness": "Safety == Init /\\ [][Next]_vars\nFair == \\A n \\in 1..2 : WF_vars(Next /\\ n > 0)\n"
    "Spec == Safety /\\ Fair",
    "two boxes": r"Spec == Init /\ [][Next]_vars /\ [][secondCounter' = 0]_secondCounter",
}
LEASE = r"""---- MODULE M ----
EXTENDS Naturals
VARIABLES token, stored
vars == <<token, stored>>
Init == token = 0 /\ stored = 0
Next == (token' = token + 1 /\ UNCHANGED stored) \/ (stored' = token /\ UNCHANGED token)
Restart == token' = 0 /\ UNCHANGED stored
Spec == Init /\ [][Next]_vars
Ok == stored <= token
====
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def infer(text: str, *flags: str) -> int:
    Path("M.tla").write_text(text, encoding="utf-8")
    return run(["infer", "M.tla", "-p", "Ok", "--verbose", "--jobs", "1", "--write", "Proof.tla", *flags])


@pytest.mark.parametrize("shape", SHAPES)
def test_the_theorem_names_the_specification(shape: str) -> None:
    assert infer(COUNTERS % SHAPES[shape], "--spec", "Spec") == 0
    assert "THEOREM OkHolds == Spec => []Ok\n" in Path("Proof.tla").read_text(encoding="utf-8")
    assert run(["all", "Proof.tla", "--jobs", "1", "--no-cache"]) == 0


def test_the_gate_notices_a_change_of_the_specification() -> None:
    assert infer(LEASE) == 0
    Path("tlaverify.toml").write_text('paths = ["Proof.tla"]\nledgers = "ledgers"\n', encoding="utf-8")
    assert run(["ledger", "update", "--jobs", "1"]) == 0
    assert run(["ledger", "check", "--strict", "--jobs", "1"]) == 0
    Path("M.tla").write_text(LEASE.replace("[][Next]_vars", r"[][Next \/ Restart]_vars"), encoding="utf-8")
    assert run(["ledger", "check", "--strict", "--jobs", "1"]) != 0


@pytest.mark.slow
def test_steps_keep_their_citations_if_the_name_of_their_theorem_is_taken() -> None:
    parking = r"""---- MODULE M ----
EXTENDS Integers, FiniteSets
CONSTANTS Car, Bays
ASSUME Lot == IsFiniteSet(Car) /\ Bays \in Nat
VARIABLES inside, vacant
Init == inside = {} /\ vacant = Bays
Enter(c) == c \notin inside /\ vacant > 0 /\ inside' = inside \cup {c} /\ vacant' = vacant - 1
Spec == Init /\ [][\E c \in Car : Enter(c)]_<<inside, vacant>>
Ok == Cardinality(inside) <= Bays
====
"""
    assert infer(parking) == 0
    plain = Path("Proof.tla").read_text(encoding="utf-8").partition("====")[0]
    assert infer(parking.replace("====", "Inductive == TRUE\n====")) == 0
    assert Path("Proof.tla").read_text(encoding="utf-8").replace("Inductive2", "Inductive").startswith(plain)


@pytest.mark.parametrize("answers", [True, False])
def test_only_an_answer_of_the_sat_solver_shows_induction(
    answers: bool, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    if not answers:
        monkeypatch.setattr(sat, "_MAX_CALLS", 0)  # every query exceeds its budget
    text = "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nIrrational == \\A a \\in 1..x : "
    text += "x * x # 2 * a * a\nInit == x = 0\nNext == x' = x + 1\nOk == Irrational\n====\n"
    without = [] if answers else ["--without", "ic3"]  # its own solver would still answer
    assert infer(text, "--budget", "0.02", "--max-states", "500", *without) != 0
    said = " ".join(capsys.readouterr().out.split())
    assert ("Ok is inductive in all instances" in said) == answers
    assert ("the SAT solver could not decide whether Ok is inductive" in said) != answers
