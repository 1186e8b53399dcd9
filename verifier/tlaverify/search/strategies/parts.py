"""Split a goal by its outermost operator: move assumptions into SUFFICES, then prove each conjunct."""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.kernel.term import Apply, Bind, Binder, Level, builtin, is_builtin
from tlaverify.search.divide import is_divisible
from tlaverify.search.draft import Steps
from tlaverify.search.problem import Problem, closed
from tlaverify.search.shapes import exposed, peeled
from tlaverify.semantics.levels import level_of
from tlaverify.systems.opened import opened


def conjuncts_of_step(problem: Problem) -> Iterator[Steps]:
    """``parts`` for a conjunction about the next state: it comes before all that adds facts to the goal."""
    goal, definitions = problem.obligation.goal, problem.obligation.definitions
    if level_of(goal, definitions) is Level.ACTION and is_divisible(problem.obligation):
        yield from parts(problem)


def parts(problem: Problem) -> Iterator[Steps]:
    """SUFFICES for an implication or universal formula; otherwise a step for each conjunct or direction.

    ``A \\cup B \\subseteq C`` counts as a conjunction, and ``{F(x) : x \\in S} \\subseteq C`` as universal.
    """
    obligation = problem.obligation
    goal, definitions = obligation.goal, obligation.definitions
    if level_of(goal, definitions) is Level.TEMPORAL:
        return
    sequent = peeled(goal, definitions, problem.taken)
    if sequent.context:
        yield closed(problem.step("", sequent, keyword="SUFFICES"))
        return
    shown = exposed(goal, definitions)
    if not isinstance(shown, Apply):
        return
    goals = shown.args if is_builtin(shown, "/\\") else ()
    if is_builtin(shown, "\\subseteq"):
        part, whole = opened(shown.args[0], definitions), shown.args[1]
        if isinstance(part, Bind) and part.binder is Binder.MAP:
            each = Bind(Binder.FORALL, part.bounds, builtin("\\in", part.body, whole))
            element = peeled(each, definitions, problem.taken)
            yield closed(problem.step("", element, keyword="SUFFICES"))
            return
        if is_builtin(part, "\\cup"):
            goals = tuple(builtin("\\subseteq", one, whole) for one in part.args)
    if is_builtin(shown, "<=>"):
        a, b = shown.args
        goals = (builtin("=>", a, b), builtin("=>", b, a))
    if len(goals) > 1:
        yield closed(*(problem.step(n, g) for n, g in enumerate(goals, 1)))
