"""Explore the reachable states of an instance by breadth-first search, which finds shortest paths."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.meter import Operation, charge
from tlaverify.models.evaluate.values import Function
from tlaverify.models.states.problems import OutOfSteps
lazy from tlaverify.models.states.instance import Instance

STEPS_PER_STATE: Final = 200
"""The iteration budget of a search, per state of its state limit."""
_MAX_STATE_SIZE: Final = 20_000
"""A search ends at a state with more parts.  Values that double in each step would soon fill the memory."""
_STEPS_BETWEEN_MEASURES: Final = 4
"""Measuring takes time, so only every fourth state of a path is measured."""

type State = tuple[Any, ...]
"""The values of a system's variables, in their order."""


class Reached(Struct, frozen=True, eq=False):
    """States in the order in which they were found.

    parents   for each state, the index of its predecessor on a shortest path; -1 for an initial state.
    actions   for each state, the index in the system's actions of the action that led to it; -1 for an
              initial state.
    complete  whether the search found no more states, instead of stopping at a limit or by ``until``.
    cut       whether infinite sets were searched only in part (``Reach``), so that states may be missing.
    """

    states: Sequence[State]
    parents: Sequence[int]
    actions: Sequence[int]
    complete: bool
    cut: bool

    def path_to(self, number: int) -> list[int]:
        """The indices of the states on a shortest path from an initial state."""
        out = []
        while number >= 0:
            out.append(number)
            number = self.parents[number]
        return out[::-1]


def is_huge(state: State, most: int = _MAX_STATE_SIZE) -> bool:
    """Whether the state has too many parts: elements at any depth, characters, and bytes of numbers."""
    size, todo = 0, list(state)
    while todo and size <= most:
        value = todo.pop()
        if isinstance(value, int):
            size += value.bit_length() // 8
        elif isinstance(value, str):
            size += len(value)
        elif isinstance(value, (frozenset, tuple, Function)):
            size += len(value)
            todo += value.values() if isinstance(value, Function) else value
    return size > most


def explore(
    instance: Instance,
    limit: int,
    keep: Callable[[State], bool] | None = None,
    until: Callable[[State], bool] | None = None,
    allow: Callable[[State, State], bool] | None = None,
    *,
    starts: Iterable[State] | None = None,
    answers: int | None = None,
) -> Reached:
    """The reachable states, at most ``limit``.

    keep   states for which it is False are discarded, as by TLC's CONSTRAINT, unless ``until`` is True for
           them.
    allow  steps for which it is False are not taken, as by TLC's ACTION_CONSTRAINT.
    until  the search ends with the first state for which it is True; this state is then the last one.
    starts  the states to begin with, instead of all initial states.
    answers  as in ``Instance.allow``.

    The search also stops after about ``STEPS * limit`` iterations, and at a huge state.  Raises NotExplored.
    """
    instance.allow(STEPS_PER_STATE * (limit + 100), answers)
    seen: dict[State, None] = {}
    states: list[State] = []
    parents: list[int] = []
    actions: list[int] = []
    depths: list[int] = []

    def found(after: State, parent: int, action: int) -> bool:
        """Record a state; returns whether the search is over."""
        if after in seen:
            return False
        if len(states) >= limit:
            return True
        if keep is not None and not keep(after) and (until is None or not until(after)):
            if len(seen) < 2 * limit:  # many steps lead to the same state just outside the bounds
                seen[after] = None
            return False
        seen[after] = None
        states.append(after)
        parents.append(parent)
        actions.append(action)
        depths.append(depth := 0 if parent < 0 else depths[parent] + 1)
        if depth and not depth % _STEPS_BETWEEN_MEASURES and is_huge(after):
            return True
        return until is not None and until(after)

    try:
        complete = not any(found(s, -1, -1) for s in (instance.initial() if starts is None else starts))
        number = 0
        while complete and number < len(states):
            state = states[number]
            for action, after in instance.steps(state):
                if (allow is None or allow(state, after)) and found(after, number, action):
                    complete = False
                    break
            number += 1
            charge(Operation.TRANSITION, len(instance.system.actions))
    except OutOfSteps:
        complete = False
    finally:
        instance.allow(None)
    return Reached(states, parents, actions, complete, instance.reach.cut)
