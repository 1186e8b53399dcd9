"""Test formulas in the states that random walks reach."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from itertools import islice, takewhile
from math import inf
from random import Random
from typing import Any, Final

from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.meter import METER, SECOND, Operation, charge
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Let, Symbol, Term, is_builtin
from tlaverify.models.evaluate.values import ORDER, TRUE, LazySet, Value
from tlaverify.models.states.explore import State, is_huge
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import UNDEFINED, OutOfSteps
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.trace import Violated, search_instance

FAILURES: Final = (*UNDEFINED, OutOfSteps)
"""What generated code may raise in a state that is not reachable."""
WALK_STATES: Final = 700
WALK_SECONDS: Final = 0.6
"""The walks in one instance end at this number of states or of nominal seconds.

There are several instances, and each candidate is evaluated in all their states.
"""
MANY_STATES: Final = 4 * WALK_STATES
"""For walks that only test a few formulas, and so can afford more states."""
_LEAST_CHECK_SECONDS: Final = 0.15
"""Even after the shortest walks, a brief check gets this long."""
_WALK_STEPS: Final = (20, 40, 80, 120)
"""Short walks find the corner cases of small values, and long ones reach late phases."""
_BIASES: Final = (1, 2, 3, 7)
"""Each walk draws one.  A strong bias among the actions reaches states that even odds would miss."""
_MAX_INITIAL: Final = 200
"""Each walk takes one initial state, so more would not be used."""
_ITERATIONS: Final = 20_000
_ANSWERS: Final = 20
"""The limits for one evaluation: iterations of generated code, and questions to the slow evaluator.

One costly term must not stall all walks.
"""
_CONSTANT_ITERATIONS: Final = 200_000
"""For the constant terms, which the compiler evaluates once."""
_EVALUATIONS_PER_VALUE: Final = 5
"""The meter's charge for building a state or a function, which copies several values."""


def _may_loop(term: Term, definitions: Definitions) -> bool:
    """Whether the term has a binder or a recursion."""
    for part in reached_subterms([term], definitions):
        if isinstance(part, Bind) or (isinstance(part, Let) and any(d.recursive for d in part.defs)):
            return True
        if isinstance(part, Apply) and part.op in definitions and definitions[part.op].recursive:
            return True
    return False


class Walks:
    """Reachable states of one instance, and the evaluation of terms in any of its states."""

    def __init__(self, instance: Instance, known: Sequence[State] = (), seed: int = 1) -> None:
        self.instance: Final = instance
        self.states: Final = list(known)
        self._known: Final = set(known)
        with instance.allowing(_CONSTANT_ITERATIONS):
            self._actions: Final = [instance.action(n) for n in range(len(instance.system.actions))]
        self.test: Final = cache(self._compile_test)
        self.compile_members: Final = cache(self._compile_members)
        self._chance: Final = Random(seed)
        self._work = inf
        """What the meter has charged for walking; no limit for states that were only given."""
        self.taken: Final[set[int]] = set()
        """The actions that have changed a state."""

    def walk(self, states: int = WALK_STATES, seconds: float = WALK_SECONDS, depth: int = 0) -> None:
        """Add up to ``states`` new states.  Raises one of FAILURES if the initial states cannot be listed.

        depth  further steps for each walk.
        """
        with self.instance.allowing(_ITERATIONS * _MAX_INITIAL):
            initial = list(islice(self.instance.initial(), _MAX_INITIAL))
        began = METER.spent
        goal, end = len(self.states) + states, began + seconds * SECOND
        # A small instance has few states, so the number of walks is limited too.
        for _ in range(states // 4 if initial else 0):
            if len(self.states) >= goal or METER.spent >= end:
                break
            self._walk_from(self._chance.choice(initial), end, depth)
        self._work = max(METER.spent - began, _LEAST_CHECK_SECONDS * SECOND)

    def walk_further(self, share: float) -> Walks:
        """Other walks in the same instance, with more states.  ``share`` multiplies the work."""
        walks = Walks(self.instance, seed=2)
        with suppress(*FAILURES):
            walks.walk(int(share * MANY_STATES), share * WALK_SECONDS)
        return walks

    def _walk_from(self, state: State, end: float, depth: int) -> None:
        # Each walk has its own favourite actions, so that some get deep into each part of the specification
        # (Groce et al., "Swarm testing", 2012).
        bias = self._chance.choice(_BIASES)
        weights = [self._chance.choice((1, 1, bias, bias * bias)) for _ in self._actions]

        for _ in range(self._chance.choice(_WALK_STEPS) + depth):
            if state not in self._known:
                self._known.add(state)
                self.states.append(state)
            following = self._take_an_action(state, weights)
            if not following or is_huge(state) or METER.spent >= end:
                return
            state = self._chance.choice(following)

    def _take_an_action(self, state: State, weights: Sequence[int]) -> list[State]:
        """The successors under a random one of the actions that change the state."""
        for action in sorted(range(len(weights)), key=lambda n: self._chance.expovariate(weights[n])):
            if following := [s for s in self.list_successors(state, action) or () if s != state]:
                self.taken.add(action)
                return following
        return []

    def list_successors(self, state: State, action: int) -> list[State] | None:
        """The successors under one action; None if it cannot be evaluated in this state."""
        try:
            with self.instance.allowing(_ITERATIONS, _ANSWERS):
                found = self._actions[action](state)
        except OutOfSteps:
            # Such loops build a function in each round.
            charge(Operation.EVALUATION, _EVALUATIONS_PER_VALUE * _ITERATIONS)
            return None
        except FAILURES:
            return None
        charge(Operation.EVALUATION, _EVALUATIONS_PER_VALUE * len(found))
        return found

    def compile_term(self, term: Term, parameters: Sequence[Symbol]) -> Callable[..., Value | None]:
        """A function of a state and the parameters.  It returns None if the term has no explicit value."""
        instance = self.instance
        try:
            with instance.allowing(_CONSTANT_ITERATIONS):
                function = instance.function(term, parameters)
        except FAILURES:
            return lambda *_: None

        # Looking up a path takes less time than the loop of the caller, who pays for that.
        is_path = not _may_loop(term, instance.system.own)

        def evaluate(*arguments: Any) -> Value | None:
            try:
                if is_path:
                    value = function(*arguments)
                else:
                    instance.count_calls(function)
                    # A long loop mostly builds a value in each round, which costs a step of the evaluator.
                    with instance.allowing(_ITERATIONS, _ANSWERS, charged_as=Operation.EVALUATION):
                        value = function(*arguments)
            except FAILURES:
                return None
            return None if isinstance(value, LazySet) else value

        return evaluate

    def _compile_members(
        self, domain: Term, parameters: tuple[Symbol, ...]
    ) -> Callable[..., Sequence[Value]]:
        """Like ``compile_term``, for the elements of a set in order.  A set without a value has none."""
        evaluate = self.compile_term(domain, parameters)

        def list_elements(*arguments: Any) -> Sequence[Value]:
            value = evaluate(*arguments)
            return ORDER.sorted(value) if isinstance(value, frozenset) else ()

        return list_elements

    def _compile_test(self, formula: Term) -> Callable[[State], bool]:
        """A function that tells whether the formula is true; without a value it is not."""
        whole = unfold_head(formula, self.instance.system.own)
        if is_builtin(whole, "/\\"):  # a conjunct reads fewer variables, so their values recur more often
            tests = [self.test(part) for part in whole.args]
            return lambda state: all(test(state) for test in tests)
        evaluate = self.compile_term(formula, ())
        return self.instance.remembering(formula, lambda state: evaluate(state) is TRUE)

    def find_counterexample(self, formula: Term) -> State | None:
        """The first reachable state in which the formula is not true.  It tests as ``check`` does briefly."""
        holds = self.test(formula)
        return next((state for state in self._list_briefly() if not holds(state)), None)

    def _list_briefly(self) -> Iterator[State]:
        """The states, until the caller has spent as much on them as the walks have."""
        end = METER.spent + self._work
        return takewhile(lambda _: METER.spent < end, self.states)

    def check(self, goal: Term, briefly: bool = False) -> None:
        """Raise Violated if a walk reaches a state that violates the goal.

        briefly  whether to stop when the tests have cost as much as the walks.  A goal about all pairs in a
                 long log can cost a hundred times as much.
        """
        if not all(map(self.test(goal), self._list_briefly() if briefly else self.states)):
            # An ordinary search through the known states confirms the violation, and finds a short trace.
            known = self._known
            trace = search_instance(goal, self.instance, len(known) + 1, known.__contains__).trace
            if trace is not None:
                raise Violated(trace)
