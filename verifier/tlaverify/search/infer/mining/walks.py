"""Random walks with unusual constants, which reveal the bugs that a small model misses."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from itertools import cycle, product
from typing import Final

from tlaverify.check.session.prove import Prover
from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.instances import is_flat, make_instance, resize_instance
from tlaverify.induction.finite.problem import FixedSystem
from tlaverify.induction.finite.unroll import ShortestViolation, UnrollTask, unroll
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Binder, Num, Symbol, Term, conjunction, is_builtin
from tlaverify.models.evaluate.evaluate import Interpretation
from tlaverify.models.evaluate.evaluate import evaluate as evaluate_term
from tlaverify.models.evaluate.values import ORDER, Boolean, Model, Value, boolean
from tlaverify.models.states.assuming import conditions
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.walks import FAILURES, MANY_STATES, WALK_SECONDS, WALK_STATES, Walks
from tlaverify.solvers.schedule.calls import WorkerCall
from tlaverify.solvers.schedule.run import run_calls

LARGEST: Final = 12, 12
_MANY_PROCESSES: Final = 5, 3
"""The size of each set and the value of each number, for finding the bugs that small models miss."""
_MAX_WITH_FAMILIES: Final = 5
"""A larger set has too many quorums."""
BRIEF_SHARE: Final = 0.1
"""Most bugs that depend on a size show in the first few walks."""
_NUMERALS: Final = range(13, 20_000)
"""``LARGEST`` covers smaller numerals, and no walk has the time to count up to a larger one."""
_NUMERAL_SECONDS: Final = 2.0
"""All goals of a model wait for the walks to its numerals, and most models have no such bug."""
_STRETCH: Final = 3
"""A number grows by this factor, so that even a logarithm of it grows."""
_ROUNDS: Final = 8
"""A walk takes this many steps for each unit of a numeral, because other actions come in between."""
_EXPLORED_STATES: Final = 40_000
_EXPLORED_SECONDS: Final = 1.5
"""Most open goals are true, so the search in a larger instance gets only one turn."""
_SYMBOLIC_DEPTH: Final = 10
_SYMBOLIC_MEMORY: Final = 50
_SYMBOLIC_BUDGET: Final = 0.002
"""With these limits on the circuit and the solver, the symbolic search takes about a second."""


def walk_larger_instance(problem: Problem, sets: int, numbers: int, share: float) -> Iterator[Walks]:
    """Walks with these sizes, if they can be explored.  ``share`` multiplies their states and their work."""
    with suppress(*FAILURES):
        constants = small_instances(problem.system, 2)[0].constants.values()
        if any(isinstance(c, frozenset) and not is_flat(c) for c in constants):
            sets = min(sets, _MAX_WITH_FAMILIES)
        walks = Walks(resize_instance(problem, cycle([sets]), cycle([numbers]), 0))
        walks.walk(int(share * MANY_STATES), share * 2 * WALK_SECONDS)
        yield walks


def walk_corner_cases(problem: Problem) -> Iterator[Walks]:
    """Short walks in which one constant of the model is as small as can be, or a switch flips."""
    for constant, value in _select_used_constants(problem).items():
        if isinstance(value, Boolean):
            yield from _walk_changed_model(problem, {constant: boolean(not value.value)})
        elif isinstance(value, int):
            for small in range(min(value - 1, 1), -2, -1):  # the assumptions usually exclude 0 and -1
                yield from _walk_changed_model(problem, {constant: small})
        elif isinstance(value, frozenset) and value and is_flat(value):
            least, *others = ORDER.sorted(value)  # a set of numbers often needs its 0 or 1
            fewer = frozenset(others if isinstance(least, int) else [least])
            for smaller in dict.fromkeys([fewer, frozenset[Value]()]):
                if smaller != value:
                    yield from _walk_changed_model(problem, {constant: smaller})


def walk_uneven_instances(problem: Problem) -> Iterator[Walks]:
    """Short walks with many processes, and with one large number while all others are 1."""
    yield from walk_larger_instance(problem, *_MANY_PROCESSES, 3 * BRIEF_SHARE)
    numbers = {
        c: n
        for c, n in _select_used_constants(problem).items()
        if isinstance(n, int) and 0 < n < _NUMERALS.start
    }
    for constant, value in numbers.items():
        yield from _walk_changed_model(problem, {**dict.fromkeys(numbers, 1), constant: _STRETCH * value})


def _select_used_constants(problem: Problem) -> dict[Symbol, Value]:
    constants, system = problem.model.constants if problem.model else {}, problem.system
    used = symbols_in(conjunction([system.specification, *problem.related]), system.definitions)
    return {constant: value for constant, value in constants.items() if constant in used}


def _walk_changed_model(problem: Problem, changes: Mapping[Symbol, Value]) -> Iterator[Walks]:
    constants = problem.model.constants if problem.model else {}
    with suppress(*FAILURES):
        walks = Walks(_make_allowed_instance(problem, {**constants, **changes}))
        walks.walk(WALK_STATES, BRIEF_SHARE * WALK_SECONDS)
        yield walks


def walk_like(problem: Problem, counterexample: Counterexample) -> Iterator[Walks]:
    """Short walks with the constants of a counterexample to a cell, if they reach a state."""
    given = {c: value for c, value in counterexample.constants.items() if c in problem.system.constants}
    with suppress(*FAILURES):
        constants = small_instances(problem.system, 2, given, explores=False)[0].constants
        yield from (walks for walks in _walk_changed_model(problem, constants) if walks.states)


def _make_allowed_instance(problem: Problem, constants: Mapping[Symbol, Value]) -> Instance:
    """Raises NotExplored if an ASSUME is false."""
    instance = make_instance(problem, constants)
    conditions(instance)
    return instance


def explore_one_more_process(problem: Problem) -> Iterator[Walks]:
    """A breadth-first search with one more model value in each set of two.  Walks miss a narrow path."""
    constants = dict(problem.model.constants) if problem.model else {}
    larger = {
        constant: value | {Model(f"{constant.name}3")}
        for constant, value in constants.items()
        if isinstance(value, frozenset) and len(value) == 2 and all(isinstance(e, Model) for e in value)
    }
    # Smaller numbers make up for some of the further states.
    smaller = {c: value - 1 for c, value in constants.items() if isinstance(value, int) and value > 1}
    end = get_seconds_spent() + _EXPLORED_SECONDS
    for numbers in [smaller, {}] if smaller else [{}]:
        if not larger or get_seconds_spent() > end:
            return
        with suppress(*FAILURES):
            instance = _make_allowed_instance(problem, constants | larger | numbers)
            yield Walks(
                instance, instance.explore(_EXPLORED_STATES, None, lambda _: get_seconds_spent() > end).states
            )


def search_symbolically(problem: Problem, instance: Instance, prover: Prover) -> Iterator[Walks]:
    """The states of short behaviours that violate a goal.  A solver finds a rare choice among many."""
    system, goals = problem.system, problem.related or (problem.goal,)
    fixed = FixedSystem.of(instance, [system.init, system.next, *goals], prover.options)
    fixed = replace(fixed, memory=_SYMBOLIC_MEMORY, budget=_SYMBOLIC_BUDGET)
    invariants = {str(number): fixed.rename(goal) for number, goal in enumerate(goals)}
    task = UnrollTask(
        fixed, fixed.rename(system.init), fixed.rename(system.next), invariants, _SYMBOLIC_DEPTH
    )
    events: list[object] = []
    run_calls([WorkerCall(unroll, task)], prover.pool, lambda _, event: events.append(event))
    for event in events:
        if isinstance(event, ShortestViolation):
            yield Walks(instance, [tuple(state[v] for v in system.variables) for state in event.states])


def list_numerals(texts: Sequence[Term], system: TransitionSystem) -> list[int]:
    """The numerals and powers in the texts and their definitions, in ascending order."""
    terms = reached_subterms(texts, system.own)
    meaning = Interpretation(definitions=system.definitions)
    values = (evaluate_term(t, meaning) for t in terms if isinstance(t, Num) or is_builtin(t, "^"))
    return sorted({value for value in values if isinstance(value, int) and value < _NUMERALS.stop})


def walk_to_numerals(problem: Problem, budget: float) -> Iterator[Walks]:
    """Deep walks in which the numbers reach a large numeral of the module, as in ``counter % 256``."""
    system = problem.system
    texts = [system.init, system.next, problem.goal, *problem.related]
    numerals = [numeral for numeral in list_numerals(texts, system) if numeral in _NUMERALS]
    if not numerals:
        return
    end = get_seconds_spent() + budget * _NUMERAL_SECONDS
    with suppress(*FAILURES):
        small = small_instances(system, 2)[0].constants
        numbers = [constant for constant, value in small.items() if isinstance(value, int)]
        # One at a time comes first, because another number may be that of the processes.
        groups = dict.fromkeys([*((constant,) for constant in numbers), tuple(numbers)] if numbers else [])
        for numeral, group, beyond in product(numerals, groups, (0, 1)):
            if get_seconds_spent() > end:
                return
            if numeral ** _count_dimensions(system, group) >= _NUMERALS.stop:
                continue  # no budget can interrupt the building of a single value
            with suppress(*FAILURES):
                walks = Walks(
                    _make_allowed_instance(problem, {**small, **dict.fromkeys(group, numeral + beyond)})
                )
                walks.walk(WALK_STATES + _ROUNDS * numeral, WALK_SECONDS / 2, depth=_ROUNDS * numeral)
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
