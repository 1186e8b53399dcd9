"""Cheap answers come before long searches, and an interrupted search says where it stood."""

from pathlib import Path

import pytest
from interrupts import call_at, press_ctrl_c

from tlaverify.check.session.prove import Prover
from tlaverify.induction.question.subject import Question
from tlaverify.search.answers.answer import InferReport
from tlaverify.search.answers.options import Listener
from tlaverify.search.answers.run import answer_question
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

pytestmark = pytest.mark.slow

TIMER = r"""---- MODULE Timer ----
EXTENDS Naturals
CONSTANT Delays
VARIABLES left, a, b
Init == left \in Delays /\ a = FALSE /\ b = FALSE
Tick == left > 0 /\ left' = left - 1 /\ UNCHANGED <<a, b>>
Swap == a' = b /\ b' = a /\ left' = left
Spec == Init /\ [][Tick \/ Swap]_<<left, a, b>>
TypeOK == left \in Nat /\ a \in BOOLEAN /\ b \in BOOLEAN
Listed == left \in Delays
Off == ~a
Falls == [][left' <= left]_left
====
"""
ROOM = r"""---- MODULE Room ----
EXTENDS Naturals
CONSTANT P
VARIABLES inside, count
Enter(p) == p \notin inside /\ inside' = inside \cup {p} /\ count' = count + 1
Spec == inside = {} /\ count = 0 /\ [][\E p \in P : Enter(p)]_<<inside, count>>
Few == count < 5
====
"""


def answer_first(folder: Path, checks: str) -> InferReport:
    """Interrupt the run as soon as it has an answer."""
    (folder / "Timer.tla").write_text(TIMER, encoding="utf-8")
    configuration = f"SPECIFICATION Spec CONSTANT Delays = {{0, 1, 2}} {checks}"
    (folder / "Timer.cfg").write_text(configuration, encoding="utf-8")
    with WorkerPool(options := Options(jobs=1)) as pool:
        prover = Prover(options, pool=pool)
        listener = Listener(answered=call_at(1, press_ctrl_c))
        return answer_question(Question(folder / "Timer.tla"), prover, listener=listener)


def test_a_corner_case_refutes_a_single_invariant(tmp_path: Path) -> None:
    assert answer_first(tmp_path, "INVARIANT Listed").first_violation is not None


def test_a_property_of_steps_does_not_wait_for_lemmas(tmp_path: Path) -> None:
    report = answer_first(tmp_path, "INVARIANT Off PROPERTY Falls")
    assert report.interrupted and [*report.proofs] == ["Falls"]
    ((name, reason),) = report.unfinished
    assert name == "Off" and "Swap" in reason


def test_a_count_that_needs_many_processes_is_refuted(tmp_path: Path) -> None:
    (tmp_path / "Room.tla").write_text(ROOM, encoding="utf-8")
    configuration = "SPECIFICATION Spec CONSTANT P = {a, b} INVARIANT Few"
    (tmp_path / "Room.cfg").write_text(configuration, encoding="utf-8")
    with WorkerPool(options := Options(jobs=1)) as pool:
        report = answer_question(Question(tmp_path / "Room.tla"), Prover(options, pool=pool))
    assert report.first_violation is not None and not report.proofs


def test_no_cell_cites_a_unit_test(tmp_path: Path) -> None:
    """Cited with their definitions, such ASSUMEs have kept even Init from being proved."""
    tests = r"""
Twice(n) == n + n
ASSUME Sums == Twice(3) = 6
ASSUME Doubles == \A n \in 1..3 : Twice(n) = 2 * n
ASSUME Given == Delays \subseteq Nat
VARIABLES"""
    (tmp_path / "Timer.tla").write_text(TIMER.replace("\nVARIABLES", tests), encoding="utf-8")
    with WorkerPool(options := Options(jobs=1)) as pool:
        question = Question(tmp_path / "Timer.tla", properties=("TypeOK",))
        (proof,) = answer_question(question, Prover(options, pool=pool)).proofs.values()
    assert isinstance(proof.outcome, Synthesised)
    cited = [name for name in ("Sums", "Doubles", "Given") if name in proof.outcome.checked.text]
    assert cited == ["Doubles", "Given"]
