"""Search for a behaviour that violates a goal, guided by the first state of a counterexample to induction.

That state is seldom reachable, but it shows what a violation needs: certain messages, a third ballot.  The
search prefers the states that have most of its *features*, whichever processes and values they mention.
Among those, it prefers a state with a feature that no other has had.  It finds no shortest behaviour.

Source: N. Lipovetzky and H. Geffner, "Best-first width search", AAAI 2017.
"""

import heapq
from collections import Counter
from collections.abc import Hashable, Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from itertools import islice
from typing import Final

from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Function, Model, Value
from tlaverify.models.states.constants import SIZES, small_instances
from tlaverify.models.states.explore import Reached, State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.trace import TraceSearch, read_trace

_MAX_NUMBER: Final = 4
"""Each further ballot or round multiplies the successors."""
_MAX_STATES: Final = 2_000
"""The number of states whose successors each search computes.  That takes a second or two."""
_INITIAL_STATES: Final = 20
_ITERATIONS: Final = 5_000
"""The work of generated code for each state, on average."""
_ANSWERS: Final = 20
"""Of the evaluator, in each search.  One about all numbers can take a twentieth of a second."""


def search_towards(
    system: TransitionSystem, goal: Term, constants: Mapping[Symbol, Value], target: Mapping[Symbol, Value]
) -> Iterator[TraceSearch]:
    """One search with the counterexample's constants, and one with small ones and its numbers."""
    wanted = _count_shapes(frozenset(_list_features(tuple(target.get(v, 0) for v in system.variables))))
    numbers = [n for n in _list_numbers(tuple(target.values())) if n <= _MAX_NUMBER]
    size = max(SIZES[0], max(numbers, default=0) + 1)
    choices = (
        [{c: constants[c] for c in system.constants}] if constants.keys() >= set(system.constants) else []
    )
    with suppress(NotExplored):
        choices += (i.constants for i in small_instances(system, SIZES[-1], explores=False))
    for own in choices:
        instance = Instance(system, own, reach=Reach(range(size), size, samples=True), in_order=True)
        allowed = instance.allowing(_ITERATIONS * _MAX_STATES, _ANSWERS)
        with suppress(NotExplored, OutOfSteps, RecursionError), allowed:
            yield _search(instance, goal, wanted)


def _search(instance: Instance, goal: Term, wanted: Counter[Hashable]) -> TraceSearch:
    holds = instance.predicate(goal)
    numbers: dict[State, int] = {}
    states: list[State] = []
    parents: list[int] = []
    actions: list[int] = []
    queue: list[tuple[bool, int, int]] = []
    seen: dict[int, set[Hashable]] = {}

    def add(state: State, parent: int, action: int) -> None:
        if numbers.setdefault(state, len(states)) == len(states):
            features = frozenset(_list_features(state))
            missing = (wanted - _count_shapes(features)).total()
            known = seen.setdefault(missing, set())
            heapq.heappush(queue, (features <= known, missing, len(states)))
            known |= features
            states.append(state)
            parents.append(parent)
            actions.append(action)

    for state in islice(instance.initial(), _INITIAL_STATES):
        add(state, -1, -1)
    visited: list[State] = []
    while queue and len(visited) < _MAX_STATES:
        number = heapq.heappop(queue)[-1]
        visited.append(states[number])
        if not instance.call(holds, states[number]):
            return read_trace(goal, instance, Reached(states, parents, actions, False, True), number)
        for action, after in instance.steps(states[number]):
            add(after, number, action)
    return TraceSearch(instance, reached=Reached(visited, (), (), not queue, instance.reach.cut))


def _list_features(value: Value, path: tuple[Value, ...] = ()) -> Iterator[tuple[Value, ...]]:
    """Each element of a set, and each other entry of a function, with the keys that lead to it."""
    if isinstance(value, frozenset):
        yield from ((*path, element) for element in value)
    elif isinstance(value, tuple | Function):
        for key, entry in enumerate(value) if isinstance(value, tuple) else value.items():
            yield from _list_features(entry, (*path, key))
    else:
        yield *path, value


def _count_shapes(features: frozenset[tuple[Value, ...]]) -> Counter[Hashable]:
    """Each feature counts as it is, and once more without its atoms."""
    return Counter([*features, *((None, _erase_atoms(feature)) for feature in features)])


@lru_cache(4096)
def _erase_atoms(value: Value) -> Hashable:
    if isinstance(value, Function):
        return frozenset(map(_erase_atoms, value.items()))
    if isinstance(value, tuple | frozenset):
        parts = map(_erase_atoms, value)
        return tuple(parts) if isinstance(value, tuple) else frozenset(parts)
    return None if isinstance(value, Model) else value


def _list_numbers(value: Value) -> Iterator[int]:
    if isinstance(value, int):
        yield value
    elif isinstance(value, tuple | frozenset | Function):
        for part in value.items() if isinstance(value, Function) else value:
            yield from _list_numbers(part)
