"""``tools/against_tlc.py`` compares what is said about the model itself."""

from pathlib import Path

import pytest
from against_tlc import Verdict, answer, compared, verdict_about_model

from tlaverify.check.session.prove import Prover
from tlaverify.induction.question.subject import Question
from tlaverify.search.answers.options import Listener
from tlaverify.search.answers.run import answer_question
from tlaverify.solvers.schedule.options import Options

MODULE = r"""---- MODULE M ----
EXTENDS Naturals
CONSTANT N
ASSUME N \in Nat
VARIABLE x
Spec == x = N /\ [][UNCHANGED x]_x
Round == x % 5 = 0
Natural == x \in Nat
Unprovable == N < 1000
Ones == {1}
====
"""


def write_model(folder: Path, configuration: str) -> Path:
    (folder / "M.tla").write_text(MODULE, encoding="utf-8")
    (folder / "M.cfg").write_text(f"SPECIFICATION Spec CONSTANT N = 5 {configuration}", encoding="utf-8")
    return folder / "M.cfg"


def test_a_violation_with_other_constants_is_counted_apart(tmp_path: Path) -> None:
    own = answer(write_model(tmp_path, "INVARIANT Round"), prove=True)
    assert compared(Verdict("ok", 1), own) == "same, but violated elsewhere"
    assert compared(Verdict("violated"), own) == "OPPOSITE"


@pytest.mark.slow
def test_a_small_instance_does_not_stand_for_the_model(tmp_path: Path) -> None:
    own = answer(write_model(tmp_path, "INVARIANT Unprovable SYMMETRY Ones CHECK_DEADLOCK FALSE"), prove=True)
    assert own.answer == "none"
    assert "SYMMETRY" in own.detail


def test_a_proof_does_not_count_before_the_exploration_has_ended(tmp_path: Path) -> None:
    def interrupt(_: object) -> None:
        raise KeyboardInterrupt

    configuration = write_model(tmp_path, "INVARIANT Natural CHECK_DEADLOCK FALSE")
    (tmp_path / "M.tla").write_text(MODULE.replace("UNCHANGED x", "x' = x + 1"), encoding="utf-8")
    with Prover(Options(jobs=1)) as prover:
        question = Question(tmp_path / "M.tla", configuration=configuration)
        report = answer_question(question, prover, listener=Listener(answered=interrupt))
    assert report.interrupted and report.answers[0].holds
    assert verdict_about_model(report).answer == "none"
