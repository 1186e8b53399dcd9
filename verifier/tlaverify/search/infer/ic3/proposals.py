"""Propose the cheapest cubes that a bad state satisfies, and no sample does.

A beam search finds ground cubes without an example in a small table of states.  Each is then quantified and
tested in all samples.  An example for other values joins the table, with its values renamed to those of the
ground cube, and the search begins again.  So the table learns the permutations of the samples that matter.
"""

from collections.abc import Container, Sequence
from contextlib import suppress
from itertools import islice
from random import Random
from typing import Final, NamedTuple

import numpy as np

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.search.infer.ic3.beam import MAX_COST, Beam
from tlaverify.search.infer.ic3.gates import ONES, WORD, Indices, Words, charge_words, pack_states, to_words
from tlaverify.search.infer.ic3.literals import Element, GroundLiterals
from tlaverify.search.infer.ic3.offer import Offer
from tlaverify.search.infer.ic3.samples import Example, SampledLatches
from tlaverify.search.infer.ic3.vocabulary import (
    PLAIN_COST,
    VARIABLE_COST,
    CubeLiteral,
    PredicateRole,
    QuantifiedCube,
    make_cube,
)

_FIRST_WORDS: Final = 32
_MAX_WORDS: Final = 128
_LANES_PER_EXAMPLE: Final = 16
_DEPTH: Final = 7
_MAX_RESTARTS: Final = 16
_REFUTED_PER_RESTART: Final = 4
_CUBES_PER_LENGTH: Final = 12


class Description(NamedTuple):
    """The offered literals that are true in a state, by their places in the offer.

    causes  those that are true in all states from which the same bad step can be taken.
    """

    causes: Indices
    others: Indices


class Proposer:
    """Makes the proposals for one instance.  All goals share what it has learned."""

    def __init__(self, literals: GroundLiterals, samples: SampledLatches, chance: Random) -> None:
        self._literals: Final = literals
        self._samples: Final = samples
        self._chance: Final = chance
        self.offer: Final = Offer(literals)
        self._table: Final = np.zeros((_MAX_WORDS, len(self.offer.ground)), np.uint64)
        """A row for each word of states."""
        self._signatures: Final = np.zeros(len(self.offer.ground), np.uint64)
        """A hash of each literal's column."""
        self._lanes = 0
        first = self.offer.evaluate(samples.shuffled[:, :_FIRST_WORDS]).T
        for number in range(_FIRST_WORDS):
            self._append(first[number % len(first)][self.offer.permute({}, chance)], WORD)
        self._noise: Final = self._make_noise()

    def _make_noise(self) -> dict[Lit, int]:
        """Random states, in which one latch of each group is true."""
        states = self._literals.states
        noise = {latch: self._chance.getrandbits(2 * WORD) for latch in states.latches}
        for group in filter(None, states.maker.groups):
            noise.update(dict.fromkeys(group, 0))
            for lane in range(2 * WORD):
                noise[self._chance.choice(group)] |= 1 << lane
        return noise

    def _append(self, bits: Words, lanes: int) -> None:
        """Once the table is full, the oldest examples give way."""
        word, shift = divmod(self._lanes, WORD)
        if word >= _MAX_WORDS:
            word = _FIRST_WORDS + (word - _MAX_WORDS) % (_MAX_WORDS - _FIRST_WORDS)
        if not shift:
            self._table[word] = 0
        self._table[word] |= bits << np.uint64(shift)
        self._lanes += lanes
        self._signatures[:] += (bits ^ bits >> np.uint64(WORD // 2)) * np.uint64(
            self._chance.getrandbits(WORD) | 1
        )

    def _learn(self, elements: Sequence[Element], example: Example) -> None:
        truth = self.offer.evaluate(pack_states(example.states[-_LANES_PER_EXAMPLE:]))[:, 0]
        renaming = self.offer.permute(dict(zip(elements, example.places, strict=True)), self._chance)
        self._append(truth[renaming] & np.uint64((1 << _LANES_PER_EXAMPLE) - 1), _LANES_PER_EXAMPLE)

    def describe(self, state: Sequence[Lit], causes: Sequence[Lit]) -> Description:
        """A literal counts as a cause if it stays true when the other latches get random values."""
        ones = (1 << 2 * WORD) - 1
        vectors = {abs(lit): self._noise[abs(lit)] & ~1 | (lit > 0) for lit in state}
        fixed = set(causes)
        for group in self._literals.states.maker.groups:
            if not fixed.isdisjoint(group):
                vectors.update(dict.fromkeys(group, 0))
        vectors.update((abs(lit), ones if lit > 0 else 0) for lit in causes)
        truth = self.offer.evaluate(to_words([*vectors.values()], 2 * WORD))
        is_cause = (truth[:, 0] & truth[:, 1]) == ONES
        return Description(
            np.flatnonzero(is_cause), np.flatnonzero((truth[:, 0] & np.uint64(1) != 0) & ~is_cause)
        )

    def propose(
        self, description: Description, rejected: Container[QuantifiedCube] = (), patience: int = 1
    ) -> QuantifiedCube | None:
        """The cheapest cube that is found to have no example.  ``patience`` multiplies the search for one."""
        found: dict[QuantifiedCube, int] = {}
        for count in range(1, patience * _MAX_RESTARTS + 1):
            if self._search(description, rejected, found) or (found and count >= _MAX_RESTARTS):
                break
        best = min(found, key=found.__getitem__, default=None)
        if best is None:
            return None
        general = self._split_variables(best)
        return next(cube for cube in (self._widen_labels(general), general, best) if cube not in rejected)

    def _widen_labels(self, cube: QuantifiedCube) -> QuantifiedCube:
        """Let each label grow to a region, as far as the samples allow.  Several labels take turns."""
        wider = self._literals.vocabulary.wider
        literals = list(cube.literals)
        todo = [place for place, literal in enumerate(literals) if literal.predicate in wider]
        for place in todo:  # grows during the iteration
            for predicate in wider.get(literals[place].predicate, ()):
                changed = [*literals]
                changed[place] = literals[place]._replace(predicate=predicate)
                with suppress(TooLarge):
                    if self._samples.find_example(QuantifiedCube(cube.sorts, tuple(changed))) is None:
                        literals = changed
                        todo.append(place)
                        break
        return make_cube(cube.sorts, literals) if todo else cube

    def _search(
        self, description: Description, rejected: Container[QuantifiedCube], found: dict[QuantifiedCube, int]
    ) -> bool:
        """Add cubes with their costs.  Returns False if the table has changed too much to go on."""
        vocabulary = self._literals.vocabulary
        refuted = 0
        limit = min(found.values(), default=MAX_COST)
        causes, others = self._drop_repeats(description)
        beam = Beam(self._table[: -(-self._lanes // WORD)], self.offer, causes, others)
        for _ in range(_DEPTH):
            for places, cost, surcharge in islice(beam.advance(limit), _CUBES_PER_LENGTH):
                if cost >= limit:
                    break
                cube, elements = self._literals.quantify(self.offer.ground[places].tolist())
                try:
                    example = self._samples.find_example(cube)
                except TooLarge:
                    continue
                if example is not None:
                    self._learn(elements, example)
                    refuted += 1
                    if refuted >= _REFUTED_PER_RESTART:
                        return False
                elif (cube := self._generalise(cube)) not in rejected:
                    found.setdefault(cube, vocabulary.compute_cost(cube) + surcharge)
                    limit = min(found.values())
        return not refuted

    def _drop_repeats(self, description: Description) -> Description:
        """Of the literals that no state of the table tells apart, keep the cheapest."""
        both = np.concatenate(description)
        is_other = np.arange(len(both)) >= len(description.causes)
        costs = self.offer.costs[both] + VARIABLE_COST * np.bitwise_count(self.offer.elements[both]).astype(
            np.intp
        )
        order = np.argsort(costs + PLAIN_COST * is_other, kind="stable")
        kept = order[np.sort(np.unique(self._signatures[both[order]], return_index=True)[1])]
        charge_words(60 * len(both), 3)
        return Description(both[kept[~is_other[kept]]], both[kept[is_other[kept]]])

    def _generalise(self, cube: QuantifiedCube) -> QuantifiedCube:
        """Let variables be equal where the samples allow it."""
        vocabulary = self._literals.vocabulary
        for literal in vocabulary.list_distinct(cube.sorts):
            others = tuple(one for one in cube.literals if one != literal)
            # The cube is known to have no example in which the two differ.
            equal = CubeLiteral(vocabulary.predicates[literal.predicate].opposite, literal.variables)
            with suppress(TooLarge):
                if self._samples.find_example(QuantifiedCube(cube.sorts, (*others, equal))) is None:
                    cube = QuantifiedCube(cube.sorts, others)
        return make_cube(*cube)

    def _split_variables(self, cube: QuantifiedCube) -> QuantifiedCube:
        """Give an argument its own variable where the samples allow it.  Two may be equal by accident."""
        predicates = self._literals.predicates
        literals = list(cube.literals)
        sorts = cube.sorts
        binding = [
            n
            for n, one in enumerate(literals)
            if predicates[one.predicate].role is not PredicateRole.DISTINCT
        ]
        for number in binding:
            for place, variable in enumerate(literals[number].variables):
                # With more variables than values, a cube can be false for lack of room.
                has_room = sorts.count(sorts[variable]) < len(self._literals.members[sorts[variable]])
                if not has_room or sum(literals[other].variables.count(variable) for other in binding) < 2:
                    continue
                predicate, old = literals[number]
                changed = [*literals]
                changed[number] = CubeLiteral(predicate, (*old[:place], len(sorts), *old[place + 1 :]))
                with suppress(TooLarge):
                    if (
                        self._samples.find_example(QuantifiedCube((*sorts, sorts[variable]), tuple(changed)))
                        is None
                    ):
                        literals = changed
                        sorts = (*sorts, sorts[variable])
        return make_cube(sorts, literals)
