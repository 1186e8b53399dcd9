"""Find small sets of literals that hold together in one state, but in no reachable state.

In each reachable state, one of the literals must be false.  This is a set cover problem: a literal covers the
reachable states in which it is false.

The search branches on an uncovered state that differs from the given state in few atoms, because this leaves
few literals to choose from.
"""

import random
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.search.infer.samples.sample import Sample, list_ones

type Refute = Callable[[tuple[int, ...]], int | None]
"""Looks for an uncovered state outside the sample.  Returns the atoms in which it agrees with the given
state; None if there is no such state."""

_LOOKED_AT: Final = 10
"""The number of uncovered states that are compared to find a close one.

Comparing all would cost more than the better choice saves.
"""
_MAX_NODES: Final = 40_000
"""The largest number of nodes in one search tree.  Without a solution, the tree is exponential."""
_MAX_COVERS: Final = 300
"""Each set becomes a clause that is built and ranked, and the learner tests only the first few."""


class NoMoreCovers(Exception):
    """Raised by a ``Refute`` that would refute all further sets."""


class CoverSearch:
    """One search for sets of atoms whose values in ``row`` do not occur together in any state of the sample.

    row       the atoms that are true in the state to exclude.
    elements  the largest number of different elements that the atoms of a set may mention.
    refute    finds more states that must be covered.
    limit     the largest number of sets.
    """

    def __init__(
        self, sample: Sample, row: int, elements: int, refute: Refute, limit: int = _MAX_COVERS
    ) -> None:
        self._found: Final[dict[tuple[int, ...], None]] = {}
        self._rows, self._columns, self._named = sample.rows, sample.columns, sample.named
        self._all = sample.all
        self._row, self._elements, self._limit, self._refute = row, elements, limit, refute
        self._steps = _MAX_NODES
        self._random = random.Random(1)

    def run(self, allowed: int, most: int) -> list[tuple[int, ...]]:
        """The sets of ``allowed`` atoms that have no more than ``most`` members."""
        with suppress(NoMoreCovers):
            self._cover(self._all, (), frozenset(), allowed, most)
        return list(self._found)

    def _cover(
        self, left: int, chosen: tuple[int, ...], named: frozenset[object], allowed: int, size: int
    ) -> None:
        """Cover the states ``left`` with at most ``size`` more atoms."""
        alike = 0 if left else self._refute(chosen)
        if alike is None:
            self._found[tuple(sorted(chosen))] = None
            return
        if not size or len(self._found) >= self._limit or self._steps <= 0:
            return
        self._steps -= 1
        if not left:
            choices = allowed & ~alike
        else:
            choices = self._find_closest(left, allowed) if size > 1 else self._find_common(left, allowed)
        charge(Operation.LEARNER_NODE, 1 + choices.bit_count() // 8)  # a leaf takes an eighth of the time
        for bit in list_ones(choices) if size > 1 else self._list_last_atoms(left, choices):
            more = named | self._named[bit]
            if len(more) <= self._elements:
                self._cover(self._find_uncovered(left, bit), (*chosen, bit), more, allowed, size - 1)
            allowed &= ~(1 << bit)

    def _list_last_atoms(self, left: int, choices: int) -> Iterator[int]:
        """The choices that cover all of ``left``.  A state that one of them misses rules out many others."""
        while choices:
            bit = (choices & -choices).bit_length() - 1
            if missed := self._find_uncovered(left, bit):
                choices &= self._rows[missed.bit_length() - 1] ^ self._row
            else:
                yield bit
            choices &= ~(1 << bit)

    def _find_uncovered(self, left: int, bit: int) -> int:
        true = left & self._columns[bit]
        return true if self._row >> bit & 1 else left ^ true  # ``~`` would copy the long column twice

    def _find_closest(self, left: int, allowed: int) -> int:
        """The atoms in which an uncovered state differs from the given state.  A state with few of them is
        preferred."""
        best, fewest = 0, -1
        rest = left
        for _ in range(_LOOKED_AT):
            differs = (self._rows[(rest & -rest).bit_length() - 1] ^ self._row) & allowed
            count = differs.bit_count()
            if fewest < 0 or count < fewest:
                best, fewest = differs, count
            if count <= 1:
                break
            shift = self._random.randrange(len(self._rows))
            rest = left >> shift << shift or left
        return best

    def _find_common(self, left: int, allowed: int) -> int:
        """The candidates for the last atom: those in which several uncovered states differ from the state."""
        rest = left
        for _ in range(_LOOKED_AT):
            allowed &= self._rows[rest.bit_length() - 1] ^ self._row
            if not allowed or not (rest := self._find_uncovered(left, allowed.bit_length() - 1)):
                break
        return allowed
