"""Random walks through the states of an instance. A fixed seed makes them the same in each run."""

import random
from collections.abc import Callable, Sequence
from functools import cache
from itertools import islice
from typing import Final

from tlaverify.models.states.explore import State, is_huge
from tlaverify.models.states.instance import Instance

_WALK_STEPS: Final = 12
_MAX_SUCCESSORS: Final = 5_000
"""A walk ends in a state with so many.  If an action picks a subset of the messages, they keep doubling."""


def spread(
    instance: Instance, limit: int, keep: Callable[[State], bool], start: Sequence[State] = ()
) -> list[State]:
    """Sample states by short random walks, each starting from a state that is already known.

    Each step takes a random action, so that rare actions are not lost among frequent ones.  A walk ends
    before a huge state.

    start  the states to begin with; by default the initial ones.
    """
    choose = random.Random(1)
    order = list(dict.fromkeys(start or instance.initial()))
    seen = set(order)

    @cache
    def list_successors(state: State) -> list[list[State]]:
        found: dict[int, dict[State, None]] = {}
        steps = list(islice(instance.steps(state), _MAX_SUCCESSORS))
        for action, after in steps if len(steps) < _MAX_SUCCESSORS else ():
            if after != state and keep(after):
                found.setdefault(action, {})[after] = None
        return [list(states) for states in found.values()]

    for _ in range(limit):
        state = choose.choice(order)
        for _ in range(_WALK_STEPS):
            if not (by_action := list_successors(state)):
                break
            state = choose.choice(choose.choice(by_action))
            if state not in seen:
                if is_huge(state):
                    break
                seen.add(state)
                order.append(state)
        if len(order) >= limit:
            break
    return order
