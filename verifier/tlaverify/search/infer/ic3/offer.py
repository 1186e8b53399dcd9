"""The ground literals from which proposals are made, and what renaming their arguments does to them."""

from math import prod
from random import Random
from typing import Final

import numpy as np

from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.search.infer.ic3.gates import WORD, Indices, Layers, charge_words
from tlaverify.search.infer.ic3.literals import Element, GroundLiterals
from tlaverify.search.infer.ic3.vocabulary import PredicateRole

_MAX_ATOMS: Final = 16_000
_MAX_CLAUSES: Final = 24_000
"""The ground literals on offer, the cheapest first.  Each atom takes a tenth of a millisecond to ground."""


class Offer:
    """The ground literals from which proposals are made.

    ground    the number of each.
    elements  for each, a bit for each value among its arguments.
    """

    def __init__(self, literals: GroundLiterals) -> None:
        self._literals: Final = literals
        numbers = select_predicates(literals)
        self._sorts: Final = list(literals.members)
        sizes = [len(literals.members[sort]) for sort in self._sorts]
        self._first: Final = dict(zip(self._sorts, np.cumsum([0, *sizes]).tolist(), strict=False))
        self._count: Final = sum(sizes)
        counts = [prod(literals.shapes[number]) for number in numbers]
        self.ground: Final = np.concatenate([np.arange(*literals.offsets[n : n + 2]) for n in numbers])
        self.costs: Final = np.repeat([literals.predicates[number].cost for number in numbers], counts)
        self.is_latch: Final = np.repeat(
            [literals.predicates[n].role is PredicateRole.LATCH for n in numbers], counts
        )
        self._bases: Final = np.repeat(np.cumsum([0, *counts[:-1]]), counts)
        width = max(len(literals.shapes[number]) for number in numbers)
        self._arguments: Final = np.full((width, len(self.ground)), self._count, np.intp)
        self._strides: Final = np.zeros((width, len(self.ground)), np.intp)
        start = 0
        for number, count in zip(numbers, counts, strict=True):
            shape = literals.shapes[number]
            for place, sort in enumerate(literals.predicates[number].sorts):
                stride = prod(shape[place + 1 :])
                own = np.arange(count) // stride % shape[place]
                self._arguments[place, start : start + count] = self._first[sort] + own
                self._strides[place, start : start + count] = stride
            start += count
        bits = np.array([*(1 << element % WORD for element in range(self._count)), 0], np.uint64)
        self.elements: Final = np.bitwise_or.reduce(bits[self._arguments], axis=0)
        nodes = [node for number in numbers for node in literals.list_nodes(number)]
        self.evaluate: Final = Layers(literals.states.circuit, literals.states.latches, nodes).run

    def permute(self, given: dict[Element, int], chance: Random) -> Indices:
        """For each literal, the one with renamed arguments.  The renaming is random but for ``given``."""
        places: list[int] = []
        for sort in self._sorts:
            size = len(self._literals.members[sort])
            taken = {place for (own, _), place in given.items() if own == sort}
            free = [place for place in chance.sample(range(size), size) if place not in taken]
            places += (given[sort, place] if (sort, place) in given else free.pop() for place in range(size))
        charge_words(2 * self._strides.size, 4)
        return np.asarray(self._bases + (np.array([*places, 0])[self._arguments] * self._strides).sum(axis=0))


def select_predicates(literals: GroundLiterals) -> list[int]:
    """The numbers of those that are on offer."""
    predicates = literals.predicates
    chosen = []
    room = {True: _MAX_ATOMS, False: _MAX_CLAUSES}
    for number in sorted(
        range(len(predicates)),
        key=lambda n: (predicates[n].role is not PredicateRole.LATCH, predicates[n].cost),
    ):
        predicate = predicates[number]
        count = prod(literals.shapes[number])
        is_atom = predicate.term is not None
        is_offered = predicate.role in (PredicateRole.STATE, PredicateRole.SIDE) and count <= room[is_atom]
        if count and (is_offered or predicate.role is PredicateRole.LATCH):
            chosen.append(number)
            room[is_atom] -= count
    if not chosen:
        raise TooLarge
    return chosen
