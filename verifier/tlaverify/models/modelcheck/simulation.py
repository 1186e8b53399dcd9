"""The random choices of a simulation.  Each walk has its own seed, so any process can take any walk."""

from collections.abc import Callable, Iterable
from random import Random


def start_walk(seed: int, number: int, roots: int) -> tuple[Random, int]:
    """The source of a walk's choices, and the index of its initial state among so many."""
    chance = Random(f"{seed} {number}")
    return chance, chance.randrange(roots)


def draw_step(
    key: int, steps: Iterable[tuple[int, int]], chance: Random, accepts: Callable[[int, int], bool]
) -> tuple[int, int] | None:
    """As in TLC, draw an action, and then one of its accepted steps.  Returns it, and the next key."""
    by_action: dict[int, dict[int, None]] = {}
    for action, change in steps:
        by_action.setdefault(action, {})[key ^ change] = None
    for action in chance.sample([*by_action], len(by_action)):
        if following := [after for after in by_action[action] if accepts(key, after)]:
            return action, chance.choice(following)
    return None
