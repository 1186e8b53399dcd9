"""Try to refute a lemma by a best-first search from the sampled states.

Random walks miss rare states, so a lemma can be true of a sample by chance.
Source: S. Edelkamp et al., "Directed explicit-state model checking in the validation of communication
protocols", 2004 (the distance is the number of literals that are false).
"""

from __future__ import annotations

import heapq
from itertools import count
from random import Random
from typing import Final

from tlaverify.models.states.explore import State
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.samples.sample import Sample, list_ones

_TARGETS: Final = 4
"""The number of ground instances of the lemma that are aimed at.

Each needs a search, and most are symmetric.
"""
_STATES: Final = 150
"""The search for one ground instance stops once it has seen this many states.

For a true lemma, it would never end.
"""


def find_violating_state(lemma: Lemma, sample: Sample) -> State | None:
    """A reachable state in which the lemma is false, if one is found; the same in each run."""
    choose, ground = Random(1), lemma.list_instances(sample)
    for true, false in choose.sample(ground, min(len(ground), _TARGETS)):
        wanted = dict.fromkeys(list_ones(true), True) | dict.fromkeys(list_ones(false), False)
        found = _search_best_first(wanted, _pick_nearest(wanted, sample, choose), sample)
        if found is not None:
            return found
    return None


def _pick_nearest(wanted: dict[int, bool], sample: Sample, choose: Random) -> list[State]:
    """For each literal, pick a sampled state that satisfies all the other literals."""
    out = []
    for missing in wanted:
        states = sample.all
        for bit, value in wanted.items():
            if bit != missing:
                states &= sample.columns[bit] if value else ~sample.columns[bit]
        if states:
            shift = choose.randrange(states.bit_length())
            out.append(sample.states[shift + next(iter(list_ones(states >> shift)))])
    return out


def _search_best_first(wanted: dict[int, bool], start: list[State], sample: Sample) -> State | None:
    """A state with the wanted values of atoms.  Of equally close states, the newest is expanded first."""
    age, seen = count(0, -1), set(start)
    queue = [(0, next(age), state) for state in start]
    heapq.heapify(queue)
    while queue and len(seen) < _STATES:
        for state in sample.list_successors(heapq.heappop(queue)[2]):
            if state not in seen:
                seen.add(state)
                distance = sum(sample.holds(bit, state) != value for bit, value in wanted.items())
                if not distance:
                    return state
                heapq.heappush(queue, (distance, next(age), state))
    return None
