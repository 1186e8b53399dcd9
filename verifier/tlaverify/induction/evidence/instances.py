"""Random walks in instances whose constants differ from each other, and from those of the user's model."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import count, cycle
from typing import Final

from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Boolean, Value
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.traces.walks import FAILURES, WALK_SECONDS, WALK_STATES, Walks

_REACH: Final = 5
"""A quantifier over Nat tries this many numbers.  Nested quantifiers multiply the cost."""
_SIZES: Final = (((3, 2, 4), (3, 2, 4)), ((2, 3, 3), (4, 5, 3)), ((4, 3, 2), (2, 3, 5)))
"""For each instance, the sizes that its sets get in turn, and the values that its numbers get in turn.

They differ, so that no lemma equates two sizes by chance.
"""
_GUARD_NUMERALS: Final = range(5, 33)
"""The numbers of ``_SIZES`` exceed the smaller ones, and a short walk does not reach twice a larger one."""


def gather_evidence(problem: Problem, share: float = 1.0) -> list[Walks]:
    """Walks in the user's model and in two or three other instances, as far as they can be explored.

    share  multiplies the number of states, and the work.
    """
    states, seconds = int(share * WALK_STATES), share * WALK_SECONDS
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
            instance = resize_instance(problem, cycle(sets), cycle(numbers), switch)
            if all(instance.constants != other.instance.constants for other in found):
                found.append(Walks(instance))
                found[-1].walk(states, seconds)
    found += _walk_to_idle_actions(problem, found, states, seconds)
    return [walks for walks in found if walks.states]


def _walk_to_idle_actions(problem: Problem, found: list[Walks], states: int, seconds: float) -> list[Walks]:
    """A guard such as ``days >= 7`` is false in all small instances, so every lemma behind it seems true."""
    system, taken = problem.system, {action for walks in found for action in walks.taken}
    numerals = [n.value for n in numerals_in(system, [system.next]) if n.value in _GUARD_NUMERALS]
    if not numerals or len(taken) == len(system.actions):
        return []
    with suppress(*FAILURES):
        walks = Walks(resize_instance(problem, cycle([2]), count(2 * max(numerals) + 1), 0))
        walks.walk(states, seconds)
        if not walks.taken <= taken:
            return [walks]
    return []


def resize_instance(problem: Problem, sets: Iterator[int], numbers: Iterator[int], switch: int) -> Instance:
    """An instance with these sizes for its sets and numbers.  ``switch`` selects Booleans and strings."""
    sizes = {}
    for constant, value in small_instances(problem.system, 2)[0].constants.items():
        if isinstance(value, Boolean | str):
            sizes[constant] = switch
        elif isinstance(value, int):
            sizes[constant] = next(numbers)
        elif isinstance(value, frozenset) and is_flat(value):
            sizes[constant] = next(sets)
    return make_instance(problem, small_instances(problem.system, 2, sizes=sizes)[0].constants)


def make_instance(problem: Problem, constants: Mapping[Symbol, Value]) -> Instance:
    """The instance for walks with these constants."""
    return Instance(problem.system, constants, reach=Reach(range(_REACH), 2, samples=True), in_order=True)


def is_flat(elements: frozenset[Value]) -> bool:
    return not any(isinstance(element, frozenset) for element in elements)
