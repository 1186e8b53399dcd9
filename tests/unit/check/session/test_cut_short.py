"""A search for contradictory assumptions that has used up its budget is not reported as complete."""

from pathlib import Path

import pytest

from tlaverify.check.session.vacuity.consistency import ask_quickly, check_consistency
from tlaverify.frontends.cli.start import run
from tlaverify.kernel.verdict import Answer, Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.mostly_slow(2)

MODULE = r"""---- MODULE Endless ----
CONSTANTS S, R(_, _)
THEOREM ASSUME NEW a \in S, \A s \in S : \E m, n \in S : R(s, m) /\ ~R(s, n) /\ m # s /\ n # s PROVE FALSE
OBVIOUS
====
"""


def test_endless_instances_are_no_model_of_the_context(tmp_path: Path) -> None:
    (tmp_path / "Endless.tla").write_text(MODULE, encoding="utf-8")
    program = load_module(tmp_path / "Endless.tla")
    contexts = [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]
    (result,) = ask_quickly(contexts, Options(jobs=1), None).values()
    assert isinstance(result.verdict, Unknown) and "counterexample" not in result.verdict.reason
    (grounds,) = check_consistency(contexts, Options(jobs=1), None).values()
    assert "budget" in grounds.cut_short


NUMBERS = r"""---- MODULE Numbers ----
EXTENDS Integers
CONSTANTS Node, N, link
THEOREM ASSUME N \in Node, NEW m \in Int, \E k \in Int : \A j \in 0..m : j <= k,
               \A x \in Node : \E y, z \in Node : <<x, y>> \in link /\ <<x, z>> \notin link /\ x \notin {y, z}
        PROVE  FALSE
OBVIOUS
====
"""


def test_a_model_of_the_numeric_part_is_no_model_of_the_context(tmp_path: Path) -> None:
    (tmp_path / "Numbers.tla").write_text(NUMBERS, encoding="utf-8")
    program = load_module(tmp_path / "Numbers.tla")
    contexts = [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]
    (result,) = ask_quickly(contexts, Options(jobs=1), None).values()
    satisfied = [a.encoding for a in result.attempts if a.outcome and a.outcome.answer is Answer.SAT]
    assert any(encoding.startswith("numeric") for encoding in satisfied)
    (grounds,) = check_consistency(contexts, Options(jobs=1), None).values()
    assert "budget" in grounds.cut_short


THREE_ELEMENTS = r"""---- MODULE Three ----
EXTENDS Integers, FiniteSets, FiniteSetTheorems
THEOREM ASSUME NEW z, NEW S, IsFiniteSet(S), NEW a \in S, NEW b \in S, NEW c \in S,
               a # b, b # c, a # c, Cardinality(S \ {a}) < 2
        PROVE  z = 7
BY FS_Subset, FS_CardinalityType, FS_Union, FS_AddElement, FS_EmptySet, FS_Difference
====
"""


@pytest.mark.slow
def test_a_contradiction_that_needs_most_of_the_last_pass_is_found(tmp_path: Path) -> None:
    (tmp_path / "Three.tla").write_text(THREE_ELEMENTS, encoding="utf-8")
    assert run(["check", str(tmp_path / "Three.tla"), "--jobs", "1", "--no-cache"]) == 10
