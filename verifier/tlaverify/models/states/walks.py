"""Random walks through the states of an instance. A fixed seed makes them the same in each run."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator, Sequence
from functools import cache
from itertools import islice
from typing import Final

from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance

_WALK_STEPS: Final = 12
_MAX_SUCCESSORS: Final = 5_000
"""A walk avoids an action with so many.  If it picks a subset of the messages, they keep doubling."""


def random_walk(state: State, length: int, step: Callable[[State], State | None]) -> Iterator[State]:
    """Yield up to ``length`` states after ``state``. ``step`` picks a successor, or returns None."""
    for _ in range(length):
        if (after := step(state)) is None:
            return
        yield (state := after)


def spread(
    instance: Instance, limit: int, keep: Callable[[State], bool], start: Sequence[State] = ()
) -> list[State]:
    """Sample states by short random walks, each starting from a state that is already known.

    Each step takes a random action, so that rare actions are not lost among frequent ones.

    start  the states to begin with; by default the initial ones.
    """
    choose = random.Random(1)
    order = list(dict.fromkeys(start or instance.initial()))
    seen = set(order)
    actions = list(range(len(instance.system.actions)))

    @cache
    def list_successors(state: State, action: int) -> list[State]:
        found = [after for _, after in islice(instance.steps(state, only=action), _MAX_SUCCESSORS)]
        if len(found) == _MAX_SUCCESSORS:
            return []
        return [after for after in dict.fromkeys(found) if after != state and keep(after)]

    def step(state: State) -> State | None:
        # The first enabled action in a random order, so that the others need not be evaluated.
        choose.shuffle(actions)
        for action in actions:
            if successors := list_successors(state, action):
                return choose.choice(successors)
        return None

    for _ in range(limit):
        for state in random_walk(choose.choice(order), _WALK_STEPS, step):
            if state not in seen:
                seen.add(state)
                order.append(state)
        if len(order) >= limit:
            break
    return order
