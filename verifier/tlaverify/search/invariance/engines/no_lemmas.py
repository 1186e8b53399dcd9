"""The goal with its types alone, which suffices for a third of all properties."""

from typing import Final

from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.engine.turns import Cost, suspend_checkpoints
from tlaverify.induction.problem.choices import find_choices
from tlaverify.kernel.structs import replace
from tlaverify.search.infer.mining.finite_sets import list_finite_sets
from tlaverify.search.invariance.decide import finish_proof
from tlaverify.search.invariance.engine import Guess, Guesses, LemmaEngine
from tlaverify.search.invariance.engines.few_types import guess_with_domains, guess_with_own_types
from tlaverify.search.invariance.goal import OpenGoal


class NoLemmasEngine(LemmaEngine):
    def __init__(self, goal: OpenGoal) -> None:
        self._goal: Final = goal

    def search(self) -> Guesses[None]:
        goal = self._goal
        problem = goal.problem
        system = problem.system
        if goal.is_costly:
            return
        if not goal.has_open_types:
            rejection = yield Guess(problem, budget=Cost.PLAIN)
            if rejection.failed and rejection.failed.conjunct == rejection.proof.types.name:
                goal.types.doubted.add(problem.typing.formula)
                # In a large system, this takes many seconds, and most goals do better with fewer types.
                if not goal.is_large and find_choices((system.next,), system):
                    yield from self._guess_with_finite_types()
        if not goal.has_open_types or problem.searched == problem.typing.formula:
            return
        if problem.steps:  # for an invariant, mining does this
            yield from guess_with_own_types(goal)
        elif not goal.is_large and list_typed(system, problem.searched) and (mine := goal.find_mine()):
            yield from guess_with_domains(goal, mine, [], Cost.PLAIN)  # it may have better types than ours

    def _guess_with_finite_types(self) -> Guesses[None]:
        """A greatest element needs a finite set.  The searches would weaken the types instead."""
        goal = self._goal
        mine = goal.find_mine()
        if mine is None or not (finite := tuple(list_finite_sets(goal.problem, mine))):
            return
        problem = replace(goal.problem, typing=goal.problem.typing.with_facts(finite))
        types = replace(problem, goal=problem.typing.formula, plain=None, steps=())
        with suspend_checkpoints():
            result = finish_proof(goal.proved.propose(types), Cost.WRITTEN, locate=True)
        if result is None:
            return
        if result.checked.interrupted:
            raise KeyboardInterrupt
        goal.share(result)
        yield Guess(problem, budget=Cost.PLAIN)
