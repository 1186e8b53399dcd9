r"""The predicates of which lemmas are made, and the lemmas themselves.  Both are the same for all sizes.

A *cube* is a conjunction of literals over sorted variables.  As a lemma, it says that no values satisfy it.
A side condition such as ``i <= j`` or ``n \in Q`` is a literal like any other, so no sort must be symmetric.

Costs are in hundredths of a plain atom.
"""

from collections.abc import Iterable, Sequence
from enum import Enum, auto
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.kernel.binders import free_variables, placeholder
from tlaverify.kernel.rewrite import canonical, substitute
from tlaverify.kernel.term import Symbol, Term, builtin, is_builtin, negation, ref
from tlaverify.search.infer.ic3.sorts import RangeSorts

PLAIN_COST: Final = 100
COMPARISON_COST: Final = 110
PART_COST: Final = 30
"""For each further comparison or operation inside an atom.  A long formula often fits by chance."""
SIDE_COST: Final = 50
"""A condition on the constants narrows a lemma, but says nothing about the state."""
VARIABLE_COST: Final = 20
"""Each variable is a quantifier for the prover.  That two variables differ costs as much."""
_MAX_PARAMETERS: Final = 6
"""The instances of an atom are exponential in this."""


class PredicateRole(Enum):
    LATCH = auto()
    """These describe a state completely."""
    STATE = auto()
    REGION = auto()
    """Several labels in a row.  A cube gets it only in place of one of them."""
    SIDE = auto()
    """It has one value in each instance."""
    DISTINCT = auto()
    """The side condition ``x # y``."""
    PIN = auto()
    """A side condition such as ``i = 3``, for a number that the specification does not name."""


class CubeLiteral(NamedTuple):
    """A predicate by its index, with the indices of its arguments among the variables."""

    predicate: int
    variables: tuple[int, ...]


class QuantifiedCube(NamedTuple):
    sorts: tuple[Term, ...]
    literals: tuple[CubeLiteral, ...]


class Predicate(Struct, frozen=True):
    """An atom or its negation, or else a universally quantified clause of such predicates.

    sorts     those of the parameters.
    term      None for a clause.
    opposite  the index of the negation of the term.
    hidden    the sorts of the clause's quantified variables, whose indices follow those of the parameters.
    """

    sorts: tuple[Term, ...]
    cost: int
    role: PredicateRole
    term: Term | None = None
    parameters: tuple[Symbol, ...] = ()
    opposite: int = -1
    hidden: tuple[Term, ...] = ()
    clause: tuple[CubeLiteral, ...] = ()

    @property
    def is_side(self) -> bool:
        return self.role not in (PredicateRole.LATCH, PredicateRole.STATE, PredicateRole.REGION)

    def apply(self, arguments: Sequence[Term]) -> Term:
        assert self.term is not None
        return substitute(self.term, dict(zip(self.parameters, arguments, strict=True)))


class PredicateVocabulary:
    """Equal predicates are listed once, with the cost of the first.

    wider  for a test of labels, those with one more label.
    """

    def __init__(self, sorts: RangeSorts) -> None:
        self.sorts: Final = sorts
        self.predicates: Final[list[Predicate]] = []
        self.wider: Final[dict[int, Sequence[int]]] = {}
        self._numbers: Final[dict[object, int]] = {}
        self._distinct: Final[dict[Term, int]] = {}

    def add_atom(self, term: Term, cost: int, role: PredicateRole | None = None) -> int | None:
        """Add the formula and its negation.  Returns the index of the formula; None if it cannot be one."""
        if is_builtin(term, "~"):
            number = self.add_atom(term.args[0], cost, role)
            return None if number is None else self.predicates[number].opposite
        term = term if role is not None else self.sorts.require_entries(term)
        parameters = free_variables(term)
        if len(parameters) > _MAX_PARAMETERS or not all(p in self.sorts.of for p in parameters):
            return None
        sorts = tuple(self.sorts.of[parameter] for parameter in parameters)
        numbered = {parameter: ref(placeholder(f"p{n}")) for n, parameter in enumerate(parameters)}
        key = canonical(substitute(term, numbered)), sorts
        if key not in self._numbers:
            number = self._numbers[key] = len(self.predicates)
            role = role or (PredicateRole.STATE if self.sorts.reads_state(term) else PredicateRole.SIDE)
            self.predicates.append(Predicate(sorts, cost, role, term, parameters, opposite=number + 1))
            # Of two literals with the same meaning, the one without a negation reads better.
            self.predicates.append(
                Predicate(sorts, cost + 1, role, negation(term), parameters, opposite=number)
            )
        return self._numbers[key]

    def add_clause(self, cube: QuantifiedCube, hidden: Sequence[int], cost: int) -> None:
        """Add the predicate that no values of the hidden variables satisfy the cube."""
        order = [*(v for v in range(len(cube.sorts)) if v not in hidden), *hidden]
        clause = tuple(
            CubeLiteral(self.predicates[predicate].opposite, tuple(map(order.index, variables)))
            for predicate, variables in cube.literals
        )
        sorts = tuple(cube.sorts[variable] for variable in order)
        count = len(order) - len(hidden)
        key = sorts, count, frozenset(clause)
        if key not in self._numbers and count <= _MAX_PARAMETERS:
            self._numbers[key] = len(self.predicates)
            self.predicates.append(
                Predicate(sorts[:count], cost, PredicateRole.STATE, hidden=sorts[count:], clause=clause)
            )

    def add_distinct(self, sort: Term) -> None:
        """This must precede the atoms of the text, which may compare two variables, too."""
        equal = builtin("=", self.sorts.make_variable(sort), self.sorts.make_variable(sort))
        number = self.add_atom(negation(equal), VARIABLE_COST, PredicateRole.DISTINCT)
        assert number is not None
        self._distinct[sort] = number

    def list_distinct(self, sorts: Sequence[Term]) -> list[CubeLiteral]:
        """That all variables with these sorts differ."""
        return [
            CubeLiteral(self._distinct[sort], (first, second))
            for second, sort in enumerate(sorts)
            for first in range(second)
            if sorts[first] == sort
        ]

    def drop(self, cube: QuantifiedCube, gone: CubeLiteral | None) -> QuantifiedCube:
        """The cube without a literal, and without the variables that only have to differ from others."""
        kept = [literal for literal in cube.literals if literal != gone]
        binding = (one for one in kept if self.predicates[one.predicate].role is not PredicateRole.DISTINCT)
        used = {variable for literal in binding for variable in literal.variables}
        return make_cube(cube.sorts, (literal for literal in kept if used.issuperset(literal.variables)))

    def has_pin(self, cube: QuantifiedCube) -> bool:
        """Whether it names a number that the specification does not.  It then mostly holds by accident."""
        return any(self.predicates[literal.predicate].role is PredicateRole.PIN for literal in cube.literals)

    def compute_cost(self, cube: QuantifiedCube) -> int:
        literals = sum(self.predicates[literal.predicate].cost for literal in cube.literals)
        return literals + VARIABLE_COST * len(cube.sorts)


def make_cube(sorts: Sequence[Term], literals: Iterable[CubeLiteral]) -> QuantifiedCube:
    """Sort the literals, and number the variables by their first use, so that most equal cubes are one."""
    ordered = sorted(literals, key=lambda literal: (-literal.predicate, literal.variables))
    used = list(dict.fromkeys(variable for literal in ordered for variable in literal.variables))
    renamed = (CubeLiteral(predicate, tuple(map(used.index, variables))) for predicate, variables in ordered)
    return QuantifiedCube(tuple(sorts[variable] for variable in used), tuple(renamed))
