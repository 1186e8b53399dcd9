"""Random walks through the states of an instance. A fixed seed makes them the same in each run."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator, Sequence
from itertools import islice
from typing import Final

from tlaverify.models.states.explore import Reached, State
from tlaverify.models.states.instance import Instance

_LONG_WALK_STEPS: Final = 60
_SHORT_WALK_STEPS: Final = 12
_UNVISITED_STRIDE: Final = 12
"""A walk also keeps one in this many of the successors that it computes but does not visit."""
_MAX_SUCCESSORS: Final = 5_000
"""A walk ends in a state with so many.  If an action picks a subset of the messages, they keep doubling."""


def random_walk(state: State, length: int, step: Callable[[State], State | None]) -> Iterator[State]:
    """Yield up to ``length`` states after ``state``. ``step`` picks a successor, or returns None."""
    for _ in range(length):
        if (after := step(state)) is None:
            return
        yield (state := after)


def walks(instance: Instance, reached: Reached, limit: int, keep: Callable[[State], bool]) -> list[State]:
    """Sample states: an even selection from ``reached``, plus states on random walks with a fixed seed."""
    choose = random.Random(1)
    initial = [s for s, parent in zip(reached.states, reached.parents, strict=True) if parent < 0]
    stride = max(1, 4 * len(reached.states) // limit)
    seen = dict.fromkeys(reached.states[::stride])
    known: dict[State, list[State]] = {}

    def step(state: State) -> State | None:
        seen[state] = None
        if (after := known.get(state)) is None:
            every = list(islice(instance.successors(state), _MAX_SUCCESSORS))
            if len(every) == _MAX_SUCCESSORS:
                every = []
            after = known[state] = [s for s in dict.fromkeys(every) if s != state and keep(s)]
            seen.update(dict.fromkeys(choose.sample(after, min(len(after), len(every) // _UNVISITED_STRIDE))))
        return choose.choice(after) if after else None

    for _ in range(limit // 8):
        list(random_walk(choose.choice(initial), _LONG_WALK_STEPS, step))
        if len(seen) >= limit:
            break
    return list(seen)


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
    known: dict[State, list[list[State]]] = {}

    def step(state: State) -> State | None:
        if state not in known:
            found: dict[int, dict[State, None]] = {}
            for action, after in instance.steps(state):
                if after != state and keep(after):
                    found.setdefault(action, {})[after] = None
            known[state] = [list(states) for states in found.values()]
        return choose.choice(choose.choice(known[state])) if known[state] else None

    for _ in range(limit):
        for state in random_walk(choose.choice(order), _SHORT_WALK_STEPS, step):
            if state not in seen:
                seen.add(state)
                order.append(state)
        if len(order) >= limit:
            break
    return order
