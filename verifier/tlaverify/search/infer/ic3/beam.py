"""A beam search for cheap conjunctions of given literals that are false in all states of a table."""

from collections.abc import Iterator
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tlaverify.search.infer.ic3.gates import ONES, Indices, Words, charge_words
from tlaverify.search.infer.ic3.offer import Offer
from tlaverify.search.infer.ic3.vocabulary import PLAIN_COST, VARIABLE_COST

MAX_COST: Final = 12 * PLAIN_COST
_WIDTH: Final = 32
_INCIDENTAL_COST: Final = PLAIN_COST
"""For a literal that is true in the bad state, but is not among the causes of its bad step.

Such a literal often reads a dead variable, which then needs lemmas of its own.
"""
_WEIGHTS: Final = np.array([int(16 * 8 ** (cost / PLAIN_COST)) for cost in range(MAX_COST)], np.int64)
"""A plain atom must divide the examples by eight to be worth its cost."""


class Beam:
    """Ground cubes of growing length that still have examples.  A literal is given by its place in the offer.

    table   a row for each word of states, and a column for each literal.
    causes  the literals from which cubes are built.
    others  those that may only come last.
    """

    def __init__(self, table: Words, offer: Offer, causes: Indices, others: Indices) -> None:
        self._table: Final = table
        self._offer: Final = offer
        self._causes: Final = causes
        self._others: Final = others
        self._of_causes: Final = np.ascontiguousarray(table[:, causes])
        self._of_others: Final = np.ascontiguousarray(table[:, others])
        self._cubes = np.zeros((1, 0), np.intp)
        self._hits = np.full((1, len(table)), ONES)
        self._done: Final[list[frozenset[int]]] = []
        charge_words(2 * (self._of_causes.size + self._of_others.size))

    def _add_costs(self, cubes: Indices, literals: Indices) -> NDArray[np.int64]:
        """The costs of the cubes with these indices and one more literal.  The two arrays are broadcast."""
        offer = self._offer
        own = offer.costs[self._cubes].sum(axis=1)[cubes]
        elements = np.bitwise_or.reduce(offer.elements[self._cubes], axis=1)[cubes] | offer.elements[literals]
        return np.asarray(
            own + offer.costs[literals] + VARIABLE_COST * np.bitwise_count(elements).astype(np.int64)
        )

    def _count_examples(self) -> NDArray[np.int64]:
        """For each cube and each cause."""
        counts = np.zeros((len(self._hits), len(self._causes)), np.int64)
        for row, hits in zip(counts, self._hits, strict=True):
            words = hits.nonzero()[0]
            both = self._of_causes[words]
            both &= hits[words, None]
            row[:] = np.add.reduce(np.bitwise_count(both), axis=0, dtype=np.uint16)
            charge_words(both.size)
        return counts

    def _find_closing(self) -> tuple[Indices, Indices]:
        """The pairs of a cube and one of the other literals that have no example."""
        fullest = np.argsort(-np.bitwise_count(self._hits).astype(np.intp), axis=1, kind="stable")[:, :4]
        masks = np.take_along_axis(self._hits, fullest, axis=1)
        cubes, places = np.nonzero(~(self._of_others[fullest] & masks[:, :, None]).any(axis=1))
        is_closing = ~(self._of_others[:, places].T & self._hits[cubes]).any(axis=1)
        charge_words(fullest.size * len(self._others) + 2 * len(cubes) * len(self._table), 4)
        return cubes[is_closing], self._others[places[is_closing]]

    def advance(self, limit: int) -> Iterator[tuple[list[int], int, int]]:
        """Add a literal, and keep the cubes that can still end below this cost.

        Returns the cubes that have no example now, the cheapest first: each with its cost, and the part of
        that which is a surcharge.
        """
        if not len(self._cubes):
            return iter(())
        counts = self._count_examples()
        costs = self._add_costs(np.arange(len(counts))[:, None], self._causes)
        cubes, places = np.nonzero((counts == 0) & (costs < limit))
        more, others = self._find_closing()
        surcharges = np.repeat([0, _INCIDENTAL_COST], [len(cubes), len(more)])
        prices = np.concatenate([costs[cubes, places], self._add_costs(more, others)]) + surcharges
        last = np.concatenate([self._causes[places], others])
        done = np.column_stack([self._cubes[np.concatenate([cubes, more])], last])
        before = np.bitwise_count(self._hits).sum(axis=1, dtype=np.int64)[:, None]
        self._keep_best(counts, costs, (counts > 0) & (counts < before) & (costs < limit - PLAIN_COST // 2))
        charge_words(12 * counts.size, 12)
        order = np.argsort(prices, kind="stable")
        found = ((self._reduce(done[n].tolist()), int(prices[n]), int(surcharges[n])) for n in order)
        return (one for one in found if self._is_new(frozenset(one[0])))

    def _keep_best(
        self, counts: NDArray[np.int64], costs: NDArray[np.int64], is_gain: NDArray[np.bool_]
    ) -> None:
        cubes, places = np.nonzero(is_gain)
        scores = counts[cubes, places] * _WEIGHTS[costs[cubes, places]]
        best = np.arange(len(scores))
        if len(scores) > 4 * _WIDTH:  # a cube comes in several orders
            best = np.flatnonzero(scores <= np.partition(scores, 4 * _WIDTH)[4 * _WIDTH])
        best = best[np.argsort(scores[best], kind="stable")][: 4 * _WIDTH]
        longer = np.column_stack([self._cubes[cubes[best]], self._causes[places[best]]])
        first = {frozenset(cube): number for number, cube in reversed(list(enumerate(longer.tolist())))}
        kept = sorted(first.values())[:_WIDTH]
        self._cubes = longer[kept]
        self._hits = self._hits[cubes[best[kept]]] & self._of_causes[:, places[best[kept]]].T

    def _reduce(self, cube: list[int]) -> list[int]:
        """Drop the literals that the later ones have made needless."""
        for literal in cube[:-1]:
            rest = [other for other in cube if other != literal]
            if not np.bitwise_and.reduce(self._table[:, rest], axis=1).any():
                cube = rest
        charge_words(0, len(cube))
        return cube

    def _is_new(self, cube: frozenset[int]) -> bool:
        is_new = not any(own <= cube for own in self._done)
        if is_new:
            self._done.append(cube)
        return is_new
