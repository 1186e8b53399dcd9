"""Sample the reachable states if there are too many: some near the initial states, others on random walks."""

from __future__ import annotations

import random
from collections.abc import Callable, Sequence
from typing import Final

from tlaverify.states.explore import Reached, State
from tlaverify.states.instance import Instance

_LONGEST: Final = 60
_SHORT: Final = 12
_WASTED: Final = 12
"""Of so many successors that a walk computes, one is kept even if the walk does not go there."""


def walks(instance: Instance, reached: Reached, limit: int, keep: Callable[[State], bool]) -> list[State]:
    """A quarter of the states ``reached``, and states on random walks.  The result is the same in each
    run."""
    choose = random.Random(1)
    initial = [s for s, parent in zip(reached.states, reached.parents, strict=True) if parent < 0]
    step = max(1, 4 * len(reached.states) // limit)
    seen = dict.fromkeys(reached.states[::step])
    known: dict[State, list[State]] = {}
    for _ in range(limit // 8):
        state = choose.choice(initial)
        for _ in range(_LONGEST):
            seen[state] = None
            after = known.get(state)
            if after is None:
                every = list(instance.successors(state))
                after = known[state] = [s for s in dict.fromkeys(every) if s != state and keep(s)]
                seen.update(dict.fromkeys(choose.sample(after, min(len(after), len(every) // _WASTED))))
            if not after:
                break
            state = choose.choice(after)
        if len(seen) >= limit:
            break
    return list(seen)


def spread(
    instance: Instance, limit: int, keep: Callable[[State], bool], start: Sequence[State] = ()
) -> list[State]:
    """States on short random walks, each from a state of an earlier one.

    Each step takes a random action, so that rare actions are not lost among frequent ones.

    start  the states to begin with; by default the initial ones.
    """
    choose = random.Random(1)
    order = list(dict.fromkeys(start or instance.initial()))
    seen = set(order)
    known: dict[State, list[list[State]]] = {}
    for _ in range(limit):
        state = choose.choice(order)
        for _ in range(_SHORT):
            if state not in known:
                found: dict[int, dict[State, None]] = {}
                for action, after in instance.steps(state):
                    if after != state and keep(after):
                        found.setdefault(action, {})[after] = None
                known[state] = [list(states) for states in found.values()]
            if not known[state]:
                break
            state = choose.choice(choose.choice(known[state]))
            if state not in seen:
                seen.add(state)
                order.append(state)
        if len(order) >= limit:
            break
    return order
