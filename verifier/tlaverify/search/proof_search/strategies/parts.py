"""Split a goal by its outermost operator: move assumptions into SUFFICES, then prove each conjunct."""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.binders import map_body
from tlaverify.kernel.term import Apply, Bind, Binder, Level, builtin, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.divide import is_divisible
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import (
    build_implication,
    claim_of,
    expose_head,
    list_assumed_terms,
    open_goal,
)


def split_primed_conjunction(problem: Subgoal) -> Iterator[StepsProof]:
    """Apply ``split_into_parts`` to a primed conjunction. This strategy runs before those that add facts."""
    goal, definitions = problem.obligation.goal, problem.obligation.definitions
    if level_of(goal, definitions) is Level.ACTION and is_divisible(problem.obligation):
        yield from split_into_parts(problem)


def split_properties(problem: Subgoal) -> Iterator[StepsProof]:
    """A step for each liveness property, if the goal says that a specification has several."""
    obligation, definitions = problem.obligation, problem.obligation.definitions
    if level_of(obligation.goal, definitions) is Level.TEMPORAL:
        claim = claim_of(obligation.goal, list_assumed_terms(obligation), definitions)
        if not claim.always and len(claim.other) > 1:
            goals = (build_implication(claim.assumed, later) for later in claim.other)
            yield add_qed(*(problem.write_step(n, goal) for n, goal in enumerate(goals, 1)))


def split_into_parts(problem: Subgoal) -> Iterator[StepsProof]:
    """SUFFICES for an implication or universal formula; otherwise a step for each conjunct or direction.

    ``A \\cup B \\subseteq C`` counts as a conjunction, and ``{F(x) : x \\in S} \\subseteq C`` as universal.
    """
    obligation = problem.obligation
    goal, definitions = obligation.goal, obligation.definitions
    if level_of(goal, definitions) is Level.TEMPORAL:
        return
    sequent = open_goal(goal, definitions, problem.is_taken)
    if sequent.context:
        yield add_qed(problem.write_step("", sequent, keyword="SUFFICES"))
        return
    shown = expose_head(goal, definitions)
    if not isinstance(shown, Apply):
        return
    goals = shown.args if is_builtin(shown, "/\\") else ()
    if is_builtin(shown, "\\subseteq"):
        part, whole = unfold_head(shown.args[0], definitions), shown.args[1]
        if isinstance(part, Bind) and part.binder is Binder.MAP:
            each = map_body(part, lambda value: builtin("\\in", value, whole), Binder.FORALL)
            element = open_goal(each, definitions, problem.is_taken)
            yield add_qed(problem.write_step("", element, keyword="SUFFICES"))
            return
        if is_builtin(part, "\\cup"):
            goals = tuple(builtin("\\subseteq", one, whole) for one in part.args)
    if is_builtin(shown, "<=>"):
        a, b = shown.args
        goals = (builtin("=>", a, b), builtin("=>", b, a))
    if len(goals) > 1:
        yield add_qed(*(problem.write_step(n, g) for n, g in enumerate(goals, 1)))
