"""The predicates in one instance.  A *ground literal* is a number for a predicate with values as arguments.

A value is given by its place in its sort.  A literal counts as true where it is undefined, and so does its
negation.  So a lemma that excludes a cube is true however the prover reads the undefined parts.
"""

from bisect import bisect_right
from collections.abc import Iterable, Sequence
from itertools import accumulate, product
from math import prod
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tlaverify.encodings.finite.circuit import TRUE, Lit
from tlaverify.encodings.finite.symbolic import UNDEFINED, TooLarge
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.kernel.term import Term
from tlaverify.search.infer.ic3.gates import Indices, charge_words
from tlaverify.search.infer.ic3.states import LatchSpace
from tlaverify.search.infer.ic3.vocabulary import CubeLiteral, Predicate, PredicateRole, QuantifiedCube

_MAX_ROWS: Final = 100_000
"""The instances of one cube.  Each is a clause for the solver."""
_STEPS_PER_ATOM: Final = 20_000
"""An atom whose instance takes more formulas to ground is left undefined."""

type Element = tuple[Term, int]
"""A sort, and a place in it."""


class GroundLiterals:
    """Grounds each literal when it is first needed.

    shapes   for each predicate, the sizes of its parameters' sorts.
    offsets  for each predicate, its first ground literal.
    """

    def __init__(self, states: LatchSpace) -> None:
        self.states: Final = states
        self.vocabulary: Final = states.blueprint.vocabulary
        self.predicates: Final = self.vocabulary.predicates
        self.members: Final = {sort: states.sized.list_members(sort) for sort in self.vocabulary.sorts.used}
        self.shapes: Final = [tuple(len(self.members[sort]) for sort in p.sorts) for p in self.predicates]
        self.offsets: Final = [0, *accumulate(map(prod, self.shapes))]
        self._nodes: Final[dict[int, Lit]] = {}
        self._truths: Final[dict[int, NDArray[np.bool_]]] = {}
        self._undefined: Final[set[int]] = set()

    def split(self, literal: int) -> tuple[int, list[int]]:
        """The predicate of a ground literal, and its arguments."""
        number = bisect_right(self.offsets, literal) - 1
        rest = literal - self.offsets[number]
        places = []
        for size in reversed(self.shapes[number]):
            rest, place = divmod(rest, size)
            places.append(place)
        return number, places[::-1]

    def _join(self, number: int, places: Iterable[int]) -> int:
        index = 0
        for size, place in zip(self.shapes[number], places, strict=True):
            index = index * size + place
        return self.offsets[number] + index

    def locate(self, literal: CubeLiteral, rows: Indices) -> Indices:
        """For each row of values of the variables, the place of the literal among its predicate's."""
        index = np.zeros(len(rows), np.intp)
        for size, variable in zip(self.shapes[literal.predicate], literal.variables, strict=True):
            index = index * size + rows[:, variable]
        return index

    def get_node(self, literal: int) -> Lit:
        """The literal of the circuit that says that it may be true in the current state."""
        if literal not in self._nodes:
            number, places = self.split(literal)
            if self.predicates[number].term is None:
                self._nodes[literal] = self._ground_clause(self.predicates[number], places)
            else:
                self._ground_atom(number, places)
        return self._nodes[literal]

    def list_nodes(self, number: int) -> list[Lit]:
        return list(map(self.get_node, range(self.offsets[number], self.offsets[number + 1])))

    def _ground_clause(self, predicate: Predicate, places: Sequence[int]) -> Lit:
        circuit = self.states.circuit
        parts = []
        for hidden in product(*(range(len(self.members[sort])) for sort in predicate.hidden)):
            row = (*places, *hidden)
            literals = [
                self._join(number, [row[v] for v in variables]) for number, variables in predicate.clause
            ]
            parts.append(circuit.or_(map(self.get_node, literals)))
        return circuit.and_(parts)

    def _ground_atom(self, number: int, places: Sequence[int]) -> None:
        predicate = self.predicates[number]
        assert predicate.term is not None
        states = self.states
        values = (self.members[sort][place] for sort, place in zip(predicate.sorts, places, strict=True))
        truth = UNDEFINED
        if number not in self._undefined:
            count = len(states.circuit.inputs)
            states.grounder.allow(_STEPS_PER_ATOM)
            try:
                truth = states.ground(predicate.term, dict(zip(predicate.parameters, values, strict=True)))
            except TOO_LARGE:
                self._undefined.update((number, predicate.opposite))
            states.grounder.allow(states.sized.steps)
            if len(states.circuit.inputs) > count:  # it has a witness, and so is no function of the state
                self._undefined.update((number, predicate.opposite))
                truth = UNDEFINED
        self._nodes[self._join(number, places)] = -truth.fails
        self._nodes[self._join(predicate.opposite, places)] = -truth.holds

    def test_side(self, literal: CubeLiteral, rows: Indices) -> NDArray[np.bool_]:
        """For each row, whether a side condition is true."""
        number = literal.predicate
        if number not in self._truths:
            self._truths[number] = np.array([node == TRUE for node in self.list_nodes(number)], np.bool_)
        return self._truths[number][self.locate(literal, rows)]

    def extend_rows(
        self, cube: QuantifiedCube, rows: Indices, bound: set[int], variable: int
    ) -> tuple[Indices, Indices]:
        """Give one more variable each value that the side conditions allow.  Raises TooLarge.

        Returns the new rows, and for each the index of its old row.  The variable is added to ``bound``.
        """
        size = len(self.members[cube.sorts[variable]])
        if len(rows) * size > _MAX_ROWS:
            raise TooLarge
        origins, places = np.divmod(np.arange(len(rows) * size), max(1, size))
        rows = rows[origins]
        rows[:, variable] = places
        bound.add(variable)
        for literal in cube.literals:
            is_due = variable in literal.variables and bound.issuperset(literal.variables)
            if is_due and self.predicates[literal.predicate].is_side:
                kept = self.test_side(literal, rows)
                rows = rows[kept]
                origins = origins[kept]
        charge_words(4 * rows.size, 2)
        return rows, origins

    def begin_rows(self, cube: QuantifiedCube) -> Indices:
        """One row without values, unless a side condition without variables is false."""
        rows = np.zeros((1, len(cube.sorts)), np.intp)
        for literal in cube.literals:
            if not literal.variables and self.predicates[literal.predicate].is_side:
                rows = rows[self.test_side(literal, rows)]
        return rows

    def list_instances(self, cube: QuantifiedCube, one_of_each_orbit: bool = False) -> Indices:
        """A row of ground literals for each instance, without the side conditions.  Raises TooLarge."""
        rows = self.begin_rows(cube)
        bound: set[int] = set()
        for variable in range(len(cube.sorts)):
            rows, _ = self.extend_rows(cube, rows, bound, variable)
            if one_of_each_orbit:
                rows = rows[self._select_first(cube.sorts[: variable + 1], rows)]
        literals = (one for one in cube.literals if not self.predicates[one.predicate].is_side)
        columns = [self.offsets[one.predicate] + self.locate(one, rows) for one in literals]
        if not columns:
            return np.zeros((min(1, len(rows)), 0), np.intp)
        return np.unique(np.sort(np.stack(columns, axis=1), axis=1), axis=0)

    def _select_first(self, sorts: Sequence[Term], rows: Indices) -> NDArray[np.bool_]:
        """``is_first_of_orbit`` for rows that have passed it without their last variable."""
        ranks = [
            np.array([self.states.ranks.get(v, (-1, 0)) for v in self.members[sort]], np.intp).reshape(-1, 2)[
                column
            ]
            for sort, column in zip(sorts, rows.T, strict=False)
        ]
        group, place = ranks.pop().T
        allowed = place == 0
        for earlier in ranks:
            allowed |= (earlier[:, 0] == group) & (earlier[:, 1] + 1 >= place)
        return np.asarray(allowed)

    def quantify(
        self, literals: Iterable[int], with_sides: bool = False
    ) -> tuple[QuantifiedCube, list[Element]]:
        """The cube with a variable for each value in the literals, and these values.  The variables differ.

        with_sides  whether to add all side conditions that the values satisfy.
        """
        elements: dict[Element, int] = {}
        own = []
        for number, places in map(self.split, sorted(literals)):
            pairs = zip(self.predicates[number].sorts, places, strict=True)
            own.append(CubeLiteral(number, tuple(elements.setdefault(pair, len(elements)) for pair in pairs)))
        sorts = tuple(sort for sort, _ in elements)
        own += self.vocabulary.list_distinct(sorts)
        if with_sides:
            own += self._list_true_sides([*elements])
        return QuantifiedCube(sorts, tuple(dict.fromkeys(own))), [*elements]

    def _list_true_sides(self, elements: Sequence[Element]) -> list[CubeLiteral]:
        row = np.array([[place for _, place in elements]], np.intp)
        found = []
        for number, predicate in enumerate(self.predicates):
            is_pin = predicate.role is PredicateRole.PIN and number < predicate.opposite
            if not predicate.sorts or not (is_pin or predicate.role is PredicateRole.SIDE):
                continue
            columns = ([v for v, (own, _) in enumerate(elements) if own == sort] for sort in predicate.sorts)
            for literal in (CubeLiteral(number, variables) for variables in product(*columns)):
                if self.test_side(literal, row)[0] and not self._truths[number].all():
                    found.append(literal)
        return found
