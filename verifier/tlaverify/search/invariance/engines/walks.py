"""Engines that guess no lemma.  They reach states for other constants, once for all goals."""

from collections.abc import Callable, Iterable, Iterator
from typing import Final

from tlaverify.induction.engine.turns import Cost
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.mining import walks
from tlaverify.search.invariance.engine import Guesses, LemmaEngine, Paused
from tlaverify.search.invariance.goal import OpenGoal


class CornerCasesEngine(LemmaEngine):
    def __init__(self, goal: OpenGoal) -> None:
        self._goal: Final = goal

    def search(self) -> Guesses[None]:
        yield from ()
        _check_walks(self._goal, lambda goal: walks.walk_corner_cases(goal.problem), "corner cases")


class OtherConstantsEngine(LemmaEngine):
    def __init__(self, goal: OpenGoal) -> None:
        self._goal: Final = goal

    def search(self) -> Guesses[None]:
        goal = self._goal
        if goal.problem.steps:  # walks keep only states
            return
        yield Paused()
        _check_walks(goal, lambda goal: walks.walk_to_numerals(goal.problem, goal.budget), "numerals")
        yield Paused(Cost.PROOF, delay=Cost.SEARCH)
        _check_walks(goal, _walk_larger_instances, "larger")
        if not goal.is_large:
            yield Paused(Cost.PROOF, delay=Cost.SEARCH)
            _check_walks(goal, lambda goal: walks.explore_one_more_process(goal.problem), "one more")


def _check_walks(goal: OpenGoal, walk: Callable[[OpenGoal], Iterable[Walks]], name: str) -> None:
    """Raises Violated."""
    goal.evidence.add_walks(name, lambda: walk(goal))
    goal.evidence.check(goal.problem.goal)


def _walk_larger_instances(goal: OpenGoal) -> Iterator[Walks]:
    problem = goal.problem
    if mine := goal.find_mine():
        yield from mine.evidence
    larger = [*walks.walk_large_instances(problem), *walks.walk_uneven_numbers(problem)]
    yield from larger
    if larger and problem.model:
        yield from walks.search_symbolically(problem, larger[0].instance, goal.context.trials.prover)
