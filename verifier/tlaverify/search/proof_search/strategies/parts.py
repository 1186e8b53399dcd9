"""Split a goal by its outermost operator: move assumptions into SUFFICES, then prove each conjunct."""

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.binders import map_body
from tlaverify.kernel.shapes import is_image
from tlaverify.kernel.term import Binder, builtin, is_builtin
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import expose_head, is_divisible, open_goal


def split_primed_conjunction(problem: Subgoal) -> Iterator[StepsProof]:
    """Apply ``split_into_parts`` to a primed conjunction. This strategy runs before those that add facts."""
    if is_divisible(problem.obligation):
        yield from split_into_parts(problem)


def split_into_parts(problem: Subgoal) -> Iterator[StepsProof]:
    """SUFFICES for an implication or universal formula; otherwise a step for each conjunct or direction.

    ``A \\cup B \\subseteq C`` counts as a conjunction, and ``{F(x) : x \\in S} \\subseteq C`` as universal.
    """
    goal, definitions = problem.goal, problem.definitions
    sequent = open_goal(goal, definitions, problem.is_taken)
    if sequent.context:
        yield problem.reduce_to(sequent)
        return
    shown = expose_head(goal, definitions)
    goals = shown.args if is_builtin(shown, "/\\") else ()
    if is_builtin(shown, "\\subseteq"):
        part, whole = unfold_head(shown.args[0], definitions), shown.args[1]
        if is_image(part):
            each = map_body(part, lambda value: builtin("\\in", value, whole), Binder.FORALL)
            yield problem.reduce_to(open_goal(each, definitions, problem.is_taken))
            return
        if is_builtin(part, "\\cup"):
            goals = tuple(builtin("\\subseteq", one, whole) for one in part.args)
    if is_builtin(shown, "<=>"):
        a, b = shown.args
        goals = (builtin("=>", a, b), builtin("=>", b, a))
    if len(goals) > 1:
        yield add_qed(*problem.write_steps(goals))
