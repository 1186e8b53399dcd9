"""The lemmas that the user has written: the hints, and the predicates that the module defines for a proof."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import Final

from tlaverify.induction.engine.turns import Cost
from tlaverify.induction.problem.problem import NotSearched, Problem
from tlaverify.induction.problem.types import Typing, extract_typing
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, Symbol, Term, conjunction
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.invariance.engine import Guess, Guesses, LemmaEngine, Paused
from tlaverify.search.invariance.engines.learning import SharedSpaces, guess_learned
from tlaverify.search.invariance.goal import OpenGoal

_FEW_GOALS: Final = 2
"""A property and its types.  A model with more leaves out some invariants to save time, not for a proof."""


class HintsEngine(LemmaEngine):
    """The searches get the hints, too.  But circuits cannot express all of them, and may misjudge others."""

    def __init__(self, goal: OpenGoal) -> None:
        self._goal: Final = goal

    def search(self) -> Guesses[None]:
        goal = self._goal
        if goal.has_open_types and goal.has_slow_cells:  # each goal would fail at the types
            return
        if hints := goal.problem.additions.hints:
            yield Paused()
            goal.show_status("trying the hints")
            yield from _select_predicates(goal.problem, hints)


class PredicatesEngine(LemmaEngine):
    """A true state predicate that nothing uses, not even as a constraint, is a hint that is not named."""

    def __init__(self, goal: OpenGoal, spaces: SharedSpaces) -> None:
        self._goal: Final = goal
        self._spaces: Final = spaces

    def search(self) -> Guesses[None]:
        goal = self._goal
        if goal.problem.steps:  # it often finds its lemmas among the model's invariants
            yield Paused(delay=Cost.LONG_SEARCH)
        if not (unused := self._list_unused()):
            return
        yield Paused()
        problem = goal.problem
        space = self._spaces.get_small(problem)
        predicates = []
        with suppress(NotExplored):
            predicates = list_true_definitions(space.get_instances(problem))
        if not any(term.op in unused for term in predicates):
            return
        goal.show_status("trying the module's own predicates")
        own = next(filter(None, (extract_typing(problem.system, p, "") for p in predicates)), None)
        if own is not None and not problem.typing.name and _is_partial(own, predicates, problem):
            # The predicates state the other types in other words, so there is no circuit.
            yield Paused(Cost.FALLBACK)
            yield from _select_predicates(replace(problem, typing=own), predicates)
        elif problem.typing.missing is None:
            with suppress(NotExplored, NotSearched):
                synthesis = Synthesis(problem, space.strategy, space=space, proved=goal.proved.lemmas)
                yield from guess_learned(goal, synthesis)

    def _list_unused(self) -> set[Symbol]:
        problem = self._goal.problem
        system = problem.system
        if len(problem.related) > _FEW_GOALS and not problem.steps:
            return set()
        texts = conjunction([system.specification, problem.goal, *problem.related])
        used = symbols_in(texts, system.definitions)
        model = self._goal.context.subject.model
        constraints = model.configuration.named("constraints") if model else ()
        predicates = (symbol for symbol in system.own if not symbol.arity and symbol.level is Level.STATE)
        return {symbol for symbol in predicates if symbol not in used and symbol.name not in constraints}


def _select_predicates(problem: Problem, predicates: Iterable[Term]) -> Guesses[None]:
    """Guess that these state predicates are the lemmas, and leave out those that fail."""
    kept = list(dict.fromkeys(predicates))
    while kept:
        rejection = yield Guess(problem, kept, Cost.FALLBACK, may_imply=True, locate=True)
        if not rejection.blamed:  # if the goal has failed, fewer premises would not help it
            return
        kept = [predicate for predicate in kept if predicate not in rejection.blamed]


def _is_partial(own: Typing, predicates: Sequence[Term], problem: Problem) -> bool:
    """Whether the types are only a part of a predicate, and only for some of the variables."""
    return own.formula not in predicates and 0 < len(own.types) < len(problem.system.variables)
