"""Cheap answers come before long searches, and an interrupted search says where it stood."""

from __future__ import annotations

from pathlib import Path

import pytest

from tlaverify.check.session.prove import Prover
from tlaverify.induction.question.subject import Question
from tlaverify.search.answers.answer import InferReport
from tlaverify.search.answers.run import Listener, answer_question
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


def answer_without_learner(folder: Path, checks: str, stage: str = "own predicates") -> InferReport:
    """Interrupt the run when it begins to search for lemmas."""

    def on_status(line: str) -> None:
        if stage in line:
            raise KeyboardInterrupt

    (folder / "Timer.tla").write_text(TIMER, encoding="utf-8")
    configuration = f"SPECIFICATION Spec CONSTANT Delays = {{0, 1, 2}} {checks}"
    (folder / "Timer.cfg").write_text(configuration, encoding="utf-8")
    with WorkerPool(options := Options(jobs=1)) as pool:
        prover, listener = Prover(options, pool=pool), Listener(status=on_status)
        return answer_question(Question(folder / "Timer.tla"), prover, listener=listener)


def test_a_corner_case_refutes_a_single_invariant(tmp_path: Path) -> None:
    assert answer_without_learner(tmp_path, "INVARIANT Listed").first_violation is not None


def test_a_property_of_steps_does_not_wait_for_lemmas(tmp_path: Path) -> None:
    report = answer_without_learner(tmp_path, "INVARIANT Off PROPERTY Falls", "choosing lemmas")
    assert report.interrupted and [*report.proofs] == ["Falls"]
    ((name, reason),) = report.unfinished
    assert name == "Off" and "Swap" in reason
