"""A type such as ``[Node -> Node \\cup {Nil}]`` causes no matching loop."""

from pathlib import Path

import pytest

from tlaverify.encodings import smt
from tlaverify.encodings.loops import loop_triggers
from tlaverify.kernel.verdict import Cause
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_or_raise

VOTES = r"""---- MODULE Votes ----
EXTENDS Naturals
CONSTANTS Node, Nil, Last
THEOREM ASSUME NEW n \in Node, Last \in Nat,
               NEW vote \in [Node -> Node \cup {Nil}], NEW kept \in [Node -> Node \cup {Nil}],
               NEW past \in [Node -> [0..Last -> Node \cup {Nil}]]
        PROVE  GOAL
OBVIOUS
====
"""


@pytest.mark.parametrize(("known", "cause"), [(r"Node \cup {Nil}", Cause.NONE), ("Node", Cause.INCOMPLETE)])
def test_a_false_goal_ends_without_spending_the_budget(tmp_path: Path, known: str, cause: Cause) -> None:
    goal = rf"vote[n] # Nil /\ kept[n] # Nil => past[vote[n]][0] \in {known}"
    (tmp_path / "Votes.tla").write_text(VOTES.replace("GOAL", goal), encoding="utf-8")
    program = load_module(tmp_path / "Votes.tla")
    (theorem,) = obligations_of(program.main, program)
    (result,) = run_or_raise(theorem.obligations, Options(jobs=1, portfolio="first"))
    assert result.proved == (cause is Cause.NONE)
    assert result.attempts[0].outcome.cause is cause


def test_shared_parts_are_visited_once() -> None:
    doubled = element = smt.app("a", (), smt.U)
    for _ in range(60):
        doubled = smt.app("f", (doubled, doubled), smt.U)
    guard, conclusion = (smt.app("p", (term,), smt.BOOL) for term in (element, doubled))
    assert loop_triggers((), [guard], [conclusion]) == ()
