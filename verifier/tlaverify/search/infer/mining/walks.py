"""Random walks in instances whose constants differ from each other, and from those of the user's model."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from itertools import cycle, islice, product
from random import Random
from typing import Any, Final

from tlaverify.kernel.mentions import reached, symbols_in
from tlaverify.kernel.meter import METER, SECOND, Operation, charge
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.term import Apply, Bind, Binder, Num, Symbol, Term, conjunction, is_builtin
from tlaverify.models.evaluate.evaluate import Interpretation
from tlaverify.models.evaluate.evaluate import evaluate as evaluate_term
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import ORDER, Boolean, LazySet, Value
from tlaverify.models.states.assuming import conditions
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.explore import State, is_huge
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.trace import search_instance
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.samples.columns import UNDEFINED
from tlaverify.search.infer.samples.instances import Violated

FAILURES: Final = (*UNDEFINED, NotExplored, OutOfSteps, RecursionError)
"""What generated code may raise in a state that is not reachable."""

_STATES: Final = 700
_SECONDS: Final = 0.6
"""The walks in one instance end at this number of states or of nominal seconds.

There are several instances, and each candidate is evaluated in all their states.
"""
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
_EVALUATIONS_PER_VALUE: Final = 5
"""The meter's charge for building a state or a function, which copies several values."""
_REACH: Final = 5
"""A quantifier over Nat tries this many numbers.  Nested quantifiers multiply the cost."""
_SIZES: Final = (((3, 2, 4), (3, 2, 4)), ((2, 3, 3), (4, 5, 3)), ((4, 3, 2), (2, 3, 5)))
"""For each instance, the sizes that its sets get in turn, and the values that its numbers get in turn.

They differ, so that no lemma equates two sizes by chance.
"""
_LARGER: Final = ((2, 7), (5, 3), (12, 12))
"""Pairs (elements of each set, value of each number) with which bugs are sought that small models miss."""
_BRIEF_SHARE: Final = 0.1
"""Most bugs that depend on a size show in the first few walks."""
_NUMERALS: Final = range(13, 20_000)
"""``_LARGER`` covers smaller numerals, and no walk has the time to count up to a larger one."""
_ROUNDS: Final = 8
"""A walk takes this many steps for each unit of a numeral, because other actions come in between."""

_MANY_STATES: Final = 4 * _STATES
"""For walks that only test a few formulas, and so can afford more states."""


class Walks:
    """Reachable states of one instance, and the evaluation of terms in any of its states."""

    def __init__(self, instance: Instance, known: Sequence[State] = (), seed: int = 1) -> None:
        self.instance: Final = instance
        self.states: Final = list(known)
        self._known: Final = set(known)
        self._actions: Final = [instance.action(n) for n in range(len(instance.system.actions))]
        self._tests: Final[dict[Term, Callable[[State], bool]]] = {}
        self._members: Final[dict[tuple[Term, tuple[Symbol, ...]], Callable[..., Sequence[Value]]]] = {}
        self._chance: Final = Random(seed)

    def walk(self, states: int = _STATES, seconds: float = _SECONDS, depth: int = 0) -> None:
        """Add up to ``states`` new states.  Raises one of FAILURES if the initial states cannot be listed.

        depth  further steps for each walk.
        """
        self.instance.allow(_ITERATIONS * _MAX_INITIAL)
        initial = list(islice(self.instance.initial(), _MAX_INITIAL))
        goal, end = len(self.states) + states, METER.spent + seconds * SECOND
        # A small instance has few states, so the number of walks is limited too.
        for _ in range(states // 4 if initial else 0):
            if len(self.states) >= goal or METER.spent >= end:
                break
            self._walk_from(self._chance.choice(initial), end, depth)

    def walk_further(self, share: float) -> Walks:
        """Other walks in the same instance, with more states.  ``share`` multiplies the work."""
        walks = Walks(self.instance, seed=2)
        with suppress(*FAILURES):
            walks.walk(int(share * _MANY_STATES), share * _SECONDS)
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
            order = sorted(range(len(weights)), key=lambda n: self._chance.expovariate(weights[n]))
            steps = ([s for s in self.list_successors(state, n) or () if s != state] for n in order)
            following = next(filter(None, steps), None)
            if following is None or is_huge(state) or METER.spent >= end:
                return
            state = self._chance.choice(following)

    def list_successors(self, state: State, action: int) -> list[State] | None:
        """The successors under one action; None if it cannot be evaluated in this state."""
        self.instance.allow(_ITERATIONS, _ANSWERS)
        try:
            found = self._actions[action](state)
        except OutOfSteps:
            charge(
                Operation.EVALUATION, _EVALUATIONS_PER_VALUE * _ITERATIONS
            )  # such loops build a function in each round
            return None
        except FAILURES:
            return None
        charge(Operation.EVALUATION, _EVALUATIONS_PER_VALUE * len(found))
        return found

    def compile_term(self, term: Term, parameters: Sequence[Symbol]) -> Callable[..., Value | None]:
        """A function of a state and the parameters.  It returns None if the term has no explicit value."""
        instance = self.instance
        try:
            function = instance.function(term, parameters)
        except FAILURES:
            return lambda *_: None

        # Looking up a path takes less time than the loop of the caller, who pays for that.
        is_path = not any(
            isinstance(part, Bind)
            for whole in reached([term], instance.system.own)
            for part in subterms(whole)
        )

        def evaluate(*arguments: Any) -> Value | None:
            if not is_path:
                instance.count_calls(function)
                # A long loop mostly builds a value in each round, which costs about a step of the evaluator.
                instance.allow(_ITERATIONS, _ANSWERS, charged_as=Operation.EVALUATION)
            try:
                value = function(*arguments)
            except FAILURES:
                instance.allow(_ITERATIONS, _ANSWERS)
                return None
            return None if isinstance(value, LazySet) else value

        return evaluate

    def compile_members(self, domain: Term, parameters: tuple[Symbol, ...]) -> Callable[..., Sequence[Value]]:
        """Like ``compile_term``, for the elements of a set in order.  A set without a value has none."""
        if (domain, parameters) not in self._members:
            evaluate = self.compile_term(domain, parameters)

            def list_elements(*arguments: Any) -> Sequence[Value]:
                value = evaluate(*arguments)
                return ORDER.sorted(value) if isinstance(value, frozenset) else ()

            self._members[domain, parameters] = list_elements
        return self._members[domain, parameters]

    def test(self, formula: Term) -> Callable[[State], bool]:
        """A function that tells whether the formula is true; without a value it is not."""
        if formula not in self._tests:
            evaluate, read = self.compile_term(formula, ()), self.instance.reads(formula).now
            places = [i for i, variable in enumerate(self.instance.system.variables) if variable in read]
            known: dict[tuple[Value, ...], bool] = {}

            def holds(state: State) -> bool:
                values = tuple([state[i] for i in places])
                if values not in known:
                    self.instance.allow(_ITERATIONS, _ANSWERS)
                    value = evaluate(state)
                    known[values] = isinstance(value, Boolean) and value.value
                return known[values]

            self._tests[formula] = holds
        return self._tests[formula]

    def find_counterexample(self, formula: Term) -> State | None:
        """The first reachable state in which the formula is not true."""
        holds = self.test(formula)
        return next((state for state in self.states if not holds(state)), None)

    def check(self, goal: Term) -> None:
        """Raise Violated if a walk reaches a state that violates the goal."""
        if self.find_counterexample(goal) is not None:
            # An ordinary search through the known states confirms the violation, and finds a short trace.
            known = self._known
            trace = search_instance(goal, self.instance, len(known) + 1, known.__contains__).trace
            if trace is not None:
                raise Violated(trace)


def gather_evidence(problem: Problem, share: float = 1.0) -> list[Walks]:
    """Walks in the user's model and in two or three other instances, as far as they can be explored.

    share  multiplies the number of states, and the work.
    """
    states, seconds = int(share * _STATES), share * _SECONDS
    system, found = problem.system, []
    if (model := problem.model) is not None:
        with suppress(*FAILURES):
            known = [tuple(state[v] for v in system.variables) for state in model.states]
            found.append(Walks(make_instance(problem, model.constants), known[:: len(known) // states + 1]))
            found[-1].walk(states, seconds)
    for switch, (sets, numbers) in enumerate(_SIZES, 1):
        if switch > 2 and sum(len(walks.states) for walks in found) > 2 * states:
            break
        with suppress(*FAILURES):
            instance = _resize_instance(problem, cycle(sets), cycle(numbers), switch)
            if all(instance.constants != other.instance.constants for other in found):
                found.append(Walks(instance))
                found[-1].walk(states, seconds)
    return [walks for walks in found if walks.states]


def walk_larger_instances(problem: Problem, briefly: bool = False) -> Iterator[Walks]:
    """Walks with constants that are larger than those of most models.  ``briefly``: only the largest."""
    share = _BRIEF_SHARE if briefly else 1.0
    with suppress(*FAILURES):
        constants = small_instances(problem.system, 2)[0].constants.values()
        has_families = any(isinstance(c, frozenset) and not _is_flat(c) for c in constants)
        # A set of twelve elements has too many quorums.
        sizes = _LARGER[:-1] if has_families else _LARGER
        for sets, numbers in sizes[-1:] if briefly else sizes:
            with suppress(*FAILURES):
                walks = Walks(_resize_instance(problem, cycle([sets]), cycle([numbers]), 0))
                walks.walk(int(share * _MANY_STATES), share * 2 * _SECONDS)
                yield walks


def walk_corner_cases(problem: Problem) -> Iterator[Walks]:
    """Short walks in which one number of the model is 1, or one set of numbers lacks its least element."""
    constants = problem.model.constants if problem.model else {}
    used = symbols_in(
        conjunction([problem.system.specification, *problem.related]), problem.system.definitions
    )
    for constant in (constant for constant in constants if constant in used):
        value = constants[constant]
        corner: Value = 1
        if isinstance(value, frozenset) and len(value) > 1 and all(isinstance(e, int) for e in value):
            corner = frozenset(ORDER.sorted(value)[1:])
        elif not isinstance(value, int) or value <= 1:
            continue
        with suppress(*FAILURES):
            instance = make_instance(problem, {**constants, constant: corner})
            conditions(instance)  # raises NotExplored if an ASSUME is false
            walks = Walks(instance)
            walks.walk(_STATES, _BRIEF_SHARE * _SECONDS)
            yield walks


def list_numerals(texts: Sequence[Term], system: TransitionSystem) -> list[int]:
    """The numerals and powers in the texts and their definitions, in ascending order."""
    terms = (term for whole in reached(texts, system.own) for term in subterms(whole))
    meaning = Interpretation(definitions=system.definitions)
    values = (evaluate_term(t, meaning) for t in terms if isinstance(t, Num) or is_builtin(t, "^"))
    return sorted({value for value in values if isinstance(value, int) and value < _NUMERALS.stop})


def walk_to_numerals(problem: Problem) -> Iterator[Walks]:
    """Deep walks in which the numbers reach a large numeral of the module, as in ``counter % 256``."""
    system = problem.system
    texts = [system.init, system.next, problem.goal, *problem.related]
    numerals = [numeral for numeral in list_numerals(texts, system) if numeral in _NUMERALS]
    if not numerals:
        return
    with suppress(*FAILURES):
        small = small_instances(system, 2)[0].constants
        numbers = [constant for constant, value in small.items() if isinstance(value, int)]
        # One at a time comes first, because another number may be that of the processes.
        groups = dict.fromkeys([*((constant,) for constant in numbers), tuple(numbers)] if numbers else [])
        for numeral, group, beyond in product(numerals, groups, (0, 1)):
            if numeral ** _count_dimensions(system, group) >= _NUMERALS.stop:
                continue  # no budget can interrupt the building of a single value
            with suppress(*FAILURES):
                instance = make_instance(problem, {**small, **dict.fromkeys(group, numeral + beyond)})
                conditions(instance)  # raises NotExplored if an ASSUME is false
                walks = Walks(instance)
                walks.walk(_STATES + _ROUNDS * numeral, _SECONDS / 2, depth=_ROUNDS * numeral)
                yield walks


def _count_dimensions(system: TransitionSystem, constants: Sequence[Symbol]) -> int:
    """How deeply the constructors of functions and sets nest whose domains depend on these constants."""

    @cache
    def measure_depth(term: Term) -> int:
        parts, own = [*children(term)], 0
        if isinstance(term, Apply) and term.op in system.own and not system.own[term.op].recursive:
            parts.append(system.own[term.op].body)
        if isinstance(term, Bind) and term.binder in (Binder.FUNCTION, Binder.MAP):
            domains = (symbols_in(bound.domain, system.own) for bound in term.bounds if bound.domain)
            own = sum(not set(used).isdisjoint(constants) for used in domains)
        return own + max(map(measure_depth, parts), default=0)

    return max(measure_depth(system.init), measure_depth(system.next))


def _resize_instance(problem: Problem, sets: Iterator[int], numbers: Iterator[int], switch: int) -> Instance:
    """An instance with these sizes for its sets and numbers.  ``switch`` selects Booleans and strings."""
    sizes = {}
    for constant, value in small_instances(problem.system, 2)[0].constants.items():
        if isinstance(value, Boolean | str):
            sizes[constant] = switch
        elif isinstance(value, int):
            sizes[constant] = next(numbers)
        elif isinstance(value, frozenset) and _is_flat(value):
            sizes[constant] = next(sets)
    return make_instance(problem, small_instances(problem.system, 2, sizes=sizes)[0].constants)


def make_instance(problem: Problem, constants: Mapping[Symbol, Value]) -> Instance:
    """The instance for walks with these constants."""
    return Instance(problem.system, constants, reach=Reach(range(_REACH), 2), in_order=True)


def _is_flat(elements: frozenset[Value]) -> bool:
    return not any(isinstance(element, frozenset) for element in elements)
