"""Reachable states of one instance, and the test whether one of them satisfies a cube."""

from collections.abc import Sequence
from random import Random
from typing import Final, NamedTuple

import numpy as np

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.search.infer.ic3.gates import (
    ONES,
    WORD,
    Layers,
    Words,
    charge_words,
    pack_states,
    unpack_states,
)
from tlaverify.search.infer.ic3.literals import GroundLiterals
from tlaverify.search.infer.ic3.vocabulary import QuantifiedCube
from tlaverify.search.infer.ic3.walks import Bits, Walker

_FIRST_STATES: Final = 32 * WORD
"""Most false cubes have an example among so many states, which are tested first."""
_WORDS_AT_ONCE: Final = 1 << 19
"""A join is split if it has more."""


class Example(NamedTuple):
    """Values for the variables of a cube, and some states in which they satisfy it."""

    places: list[int]
    states: Bits


class _Block:
    """Some of the states.  It evaluates each predicate when a cube first has it."""

    def __init__(self, literals: GroundLiterals, latches: Words, programs: dict[int, Layers]) -> None:
        self._literals: Final = literals
        self.latches: Final = latches
        self._programs: Final = programs
        self._columns: Final[dict[int, Words]] = {}

    def _get_columns(self, predicate: int) -> Words:
        if predicate not in self._columns:
            if predicate not in self._programs:
                states = self._literals.states
                nodes = self._literals.list_nodes(predicate)
                self._programs[predicate] = Layers(states.circuit, states.latches, nodes)
            self._columns[predicate] = self._programs[predicate].run(self.latches)
        return self._columns[predicate]

    def find_example(self, cube: QuantifiedCube, words: slice) -> Example | None:
        """Join the literals one by one, and drop the values for which no state is left."""
        literals = self._literals
        rows = literals.begin_rows(cube)
        hits = np.full((len(rows), self.latches[:, words].shape[1]), ONES)
        bound: set[int] = set()
        todo = [one for one in cube.literals if not literals.predicates[one.predicate].is_side]
        while todo and len(rows):
            literal = min(todo, key=lambda one: len({*one.variables} - bound))
            todo.remove(literal)
            origins = np.arange(len(rows))
            for variable in literal.variables:
                if variable not in bound:
                    rows, kept = literals.extend_rows(cube, rows, bound, variable)
                    origins = origins[kept]
            hits = hits[origins] & self._get_columns(literal.predicate)[literals.locate(literal, rows), words]
            charge_words(2 * hits.size, 2)
            is_left = hits.any(axis=1)
            rows = rows[is_left]
            hits = hits[is_left]
        origins = np.arange(len(rows))
        for variable in range(len(cube.sorts)):
            if variable not in bound:
                rows, kept = literals.extend_rows(cube, rows, bound, variable)
                origins = origins[kept]
        if not len(rows):
            return None
        own = hits[origins[0]]
        used = np.flatnonzero(own)[-WORD // 4 :]
        states = unpack_states(self.latches[:, words][:, used])
        return Example(rows[0].tolist(), states[unpack_states(own[used]).astype(np.bool_)])


class SampledLatches:
    """The states of the walks, and those that the search has found to be reachable since."""

    def __init__(self, literals: GroundLiterals, walker: Walker, states: Bits, chance: Random) -> None:
        self._literals: Final = literals
        self._walker: Final = walker
        self._programs: Final[dict[int, Layers]] = {}
        self.shuffled: Final = pack_states(states[chance.sample(range(len(states)), len(states))])
        """A row of words for each latch."""
        self._blocks: Final = [_Block(literals, self.shuffled, self._programs)]
        self._tested: Final[dict[QuantifiedCube, int]] = {}
        """The number of blocks in which a cube has no example."""

    def find_example(self, cube: QuantifiedCube) -> Example | None:
        """Raises TooLarge for a cube with too many instances."""
        for number in range(self._tested.get(cube, 0), len(self._blocks)):
            block = self._blocks[number]
            instances = 1
            for sort in cube.sorts:
                instances *= len(self._literals.members[sort])
            first = _FIRST_STATES // WORD
            step = max(first, _WORDS_AT_ONCE // max(1, instances))
            starts = [0, *range(first, block.latches.shape[1], step)]
            for start, end in zip(starts, [*starts[1:], None], strict=True):
                if example := block.find_example(cube, slice(start, end)):
                    return example
            self._tested[cube] = number + 1
        return None

    def add(self, state: Sequence[Lit]) -> None:
        """Add a reachable state that the walks have missed, and some that follow it."""
        start = pack_states(np.array([[lit > 0 for lit in state]], np.uint8))
        found = np.hstack([start, *self._walker.walk(self._walker.begin(start), [])])
        if len(self._blocks) > 1:
            found = np.hstack([self._blocks.pop().latches, found])
            self._tested.update(dict.fromkeys(self._tested, 1))
        self._blocks.append(_Block(self._literals, found, self._programs))
