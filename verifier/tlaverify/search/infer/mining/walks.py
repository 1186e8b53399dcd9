"""Random walks with unusual constants, which reveal the bugs that a small model misses."""

from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from itertools import product
from typing import Final

from tlaverify.check.session.prove import Prover
from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.instances import is_flat, make_instance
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
from tlaverify.search.infer.sizes import (
    LARGEST,
    SizeChange,
    SizeKind,
    SizeKinds,
    Sizes,
    select_constants,
    vary_sizes,
)
from tlaverify.solvers.schedule.calls import WorkerCall
from tlaverify.solvers.schedule.run import run_calls

_MAX_WITH_FAMILIES: Final = 5
"""A larger set has too many quorums."""
_BRIEF_SHARE: Final = 0.1
"""Most bugs that depend on a size show in the first few walks."""
_NUMERALS: Final = range(LARGEST + 1, 20_000)
"""``LARGEST`` covers smaller numerals, and no walk has the time to count up to a larger one."""
_NUMERAL_SECONDS: Final = 2.0
"""All goals of a model wait for the walks to its numerals, and most models have no such bug."""
_ROUNDS: Final = 8
"""A walk takes this many steps for each unit of a numeral, because other actions come in between."""
_EXPLORED_STATES: Final = 40_000
_EXPLORED_SECONDS: Final = 1.5
"""Most open goals are true, so the search in a larger instance gets only one turn."""
_SYMBOLIC_DEPTH: Final = 10
_SYMBOLIC_MEMORY: Final = 50
_SYMBOLIC_BUDGET: Final = 0.002
"""With these limits on the circuit and the solver, the symbolic search takes about a second."""


def walk_corner_cases(problem: Problem) -> Iterator[Walks]:
    """Short walks in which one constant of the model is as small as can be, or a switch flips."""
    changes = SizeChange.ZERO, SizeChange.EMPTY, SizeChange.SINGLE, SizeChange.MODE
    for constants in _vary_model(_select_used_constants(problem), changes):
        yield from _walk_changed_model(problem, constants)


def walk_large_instances(problem: Problem) -> Iterator[Walks]:
    """Short walks with many processes, and with the largest sets and numbers."""
    with suppress(*FAILURES):
        small = small_instances(problem.system, 2)[0].constants
        has_families = any(isinstance(value, frozenset) and not is_flat(value) for value in small.values())
        base, kinds = _measure(small)
        # The first one is cheap enough for more steps.
        larger = vary_sizes(base, kinds, [SizeChange.LARGE]) or [base]
        for sizes, share in zip(larger, (3, 1), strict=False):
            capped = select_constants(kinds, SizeKind.SET) if has_families else ()
            wanted = dict(sizes.change(capped, lambda size: min(size, _MAX_WITH_FAMILIES)).constants)
            with suppress(*FAILURES):
                constants = small_instances(problem.system, 2, sizes=wanted)[0].constants
                walks = Walks(make_instance(problem, constants))
                walks.walk(int(share * _BRIEF_SHARE * MANY_STATES), 2 * share * _BRIEF_SHARE * WALK_SECONDS)
                yield walks


def walk_uneven_numbers(problem: Problem) -> Iterator[Walks]:
    """Short walks in which one number of the model is large, and all others are 1."""
    used = _select_used_constants(problem).items()
    numbers = {constant: value for constant, value in used if isinstance(value, int) and 0 < value <= LARGEST}
    for constants in _vary_model(numbers, [SizeChange.UNEVEN]):
        yield from _walk_changed_model(problem, constants)


def explore_one_more_process(problem: Problem) -> Iterator[Walks]:
    """A breadth-first search with one more model value in each set of two.  Walks miss a narrow path."""
    constants = dict(problem.model.constants) if problem.model else {}
    pairs = {
        constant: value
        for constant, value in constants.items()
        if isinstance(value, frozenset) and len(value) == 2 and all(isinstance(e, Model) for e in value)
    }
    larger = next(_vary_model(pairs, [SizeChange.ALL_MORE]), None)
    # Smaller numbers make up for some of the further states.
    smaller = {c: value - 1 for c, value in constants.items() if isinstance(value, int) and value > 1}
    end = get_seconds_spent() + _EXPLORED_SECONDS
    for numbers in [smaller, {}] if smaller else [{}]:
        if larger is None or get_seconds_spent() > end:
            return
        with suppress(*FAILURES):
            instance = _make_allowed_instance(problem, constants | larger | numbers)
            yield Walks(
                instance, instance.explore(_EXPLORED_STATES, None, lambda _: get_seconds_spent() > end).states
            )


def _measure(constants: Mapping[Symbol, Value]) -> tuple[Sizes, SizeKinds]:
    sizes = {}
    kinds = {}
    for constant, value in constants.items():
        if isinstance(value, Boolean):
            sizes[constant] = int(value.value)
            kinds[constant] = SizeKind.SWITCH
        elif isinstance(value, int):
            sizes[constant] = value
            kinds[constant] = SizeKind.NUMBER
        elif isinstance(value, frozenset) and is_flat(value):
            sizes[constant] = len(value)
            kinds[constant] = SizeKind.SET
    return Sizes(tuple(sizes.items())), kinds


def _vary_model(
    constants: Mapping[Symbol, Value], changes: Container[SizeChange]
) -> Iterator[dict[Symbol, Value]]:
    """For each other size of these constants, the values that change.  Sets keep the user's elements."""
    base, kinds = _measure(constants)
    for sizes in vary_sizes(base, kinds, changes):
        changed = (pair for pair in sizes.constants if pair not in base.constants)
        yield {constant: _resize_value(constant, constants[constant], size) for constant, size in changed}


def _resize_value(constant: Symbol, value: Value, size: int) -> Value:
    if isinstance(value, Boolean):
        return boolean(bool(size % 2))
    if not isinstance(value, frozenset):
        return size
    elements = ORDER.sorted(value)
    if elements and isinstance(elements[0], int):  # a set of numbers often needs its 0 or 1
        return frozenset(elements[max(0, len(elements) - size) :])
    further = (Model(f"{constant.name}{number + 1}") for number in range(len(elements), size))
    return frozenset([*elements[:size], *further])


def _select_used_constants(problem: Problem) -> dict[Symbol, Value]:
    system = problem.system
    constants = problem.model.constants if problem.model else {}
    used = symbols_in(conjunction([system.specification, *problem.related]), system.definitions)
    return {constant: value for constant, value in constants.items() if constant in used}


def _walk_changed_model(problem: Problem, changes: Mapping[Symbol, Value]) -> Iterator[Walks]:
    constants = problem.model.constants if problem.model else {}
    with suppress(*FAILURES):
        walks = Walks(_make_allowed_instance(problem, {**constants, **changes}))
        walks.walk(WALK_STATES, _BRIEF_SHARE * WALK_SECONDS)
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
