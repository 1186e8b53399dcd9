"""Reachable states of a small instance, with bit vectors for the atoms that hold in them."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, partial
from itertools import product
from math import prod
from typing import Any, Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Symbol, Term, is_builtin_of
from tlaverify.models.states.bounds import StateBounds
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import UNDEFINED
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.infer.samples.columns import Columns, append_columns

Ground = tuple[Atom, tuple[Any, ...]]
"""An atom with elements as arguments."""
_SOME: Final = 50
_FEW: Final = 4
"""The numbers of states in which a predicate is tried first.  Most false predicates fail at once."""


def list_ones(bits: int) -> Iterable[int]:
    """The positions of the bits that are set."""
    while bits:
        low = bits & -bits
        yield low.bit_length() - 1
        bits ^= low


def _holds(test: Callable[..., Any], state: State, elements: tuple[Any, ...]) -> bool:
    """Whether an atom holds.  It is false if it has no value, like ``pc[1]`` if there is no process 1."""
    try:
        return bool(test(state, *elements))
    except UNDEFINED:
        return False


class Sample:
    """Reachable states of an instance.

    complete  whether these are all reachable states.
    longest   the largest length of sequences; 0 if the system has none.
    atoms     the evaluated atoms, each with the variables that it mentions.
    ground    the atoms with all possible arguments; the position is the number of the bit.
    named     for each ground atom, its elements with their sorts.
    columns   for each ground atom, the bits of the states in which it holds.
    relations  the atoms about constants and elements only, which are the same in all states.
    """

    def __init__(
        self,
        instance: Instance,
        states: Sequence[State],
        complete: bool,
        bounds: StateBounds,
        longest: int = 0,
    ) -> None:
        self.instance: Final = instance
        self.bounds: Final = bounds
        self.longest: Final = longest
        self.states: Final = list(states)
        self.complete: Final = complete
        self.ground: Final[list[Ground]] = []
        self.named: Final[list[frozenset[object]]] = []
        self.index: Final[dict[tuple[int, tuple[Any, ...]], int]] = {}
        self._rows: list[int] = [0] * len(states)
        self._in_rows = 0
        self.columns: Final[list[int]] = []
        self.all = (1 << len(states)) - 1
        self.relations: Final[list[Atom]] = []
        self.atoms: Final[dict[Atom, frozenset[Symbol]]] = {}
        self.list_elements: Final = cache(self._find_elements)
        self._found = self.make_columns(self.states)
        self._row_parts: Final[list[Callable[[State], int]]] = []

    def add(self, *states: State) -> None:
        """Add states that all lemmas must admit."""
        new = Sample(self.instance, states, False, self.bounds, self.longest)
        new.extend(self.atoms)
        self._rows = [*self.rows, *new.rows]
        self.columns[:] = (a | b << len(self.states) for a, b in zip(self.columns, new.columns, strict=True))
        self.states.extend(states)
        self.all = (1 << len(self.states)) - 1
        self._found = self.make_columns(self.states)

    def make_columns(self, states: Sequence[State]) -> Columns:
        return Columns(self.instance, states, self.list_elements)

    def _find_elements(self, sort: Term) -> tuple[Any, ...]:
        """The elements of a constant set; for Nat and Int, the numbers in ``bounds.wider``."""
        return tuple(self.instance.call(self.instance.members(sort), ()))

    def count(self, sorts: Iterable[Term]) -> int:
        """The number of tuples of elements of these sorts."""
        return prod(len(self.list_elements(sort)) for sort in sorts)

    def extend(self, atoms: Iterable[Atom]) -> None:
        """Evaluate the atoms in all states, unless they are known."""
        for atom in atoms:
            if atom in self.atoms:
                continue
            self.atoms[atom] = frozenset(variables_in(atom.term, self.instance.system.definitions))
            self.columns.extend(self._compute_columns(atom))
            if not self.atoms[atom]:
                self.relations.append(atom)
            compute = partial(self._compute_bits, atom, len(self.ground))
            self._row_parts.append(self.instance.remembering(atom.term, compute))
            for elements in self._list_arguments(atom):
                self.index[atom.index, elements] = len(self.ground)
                self.ground.append((atom, elements))
                self.named.append(frozenset(zip(atom.sorts, elements, strict=True)))

    @property
    def rows(self) -> list[int]:
        """For each state, the bits of the atoms that hold in it.

        Most samples only ever need their columns.
        """
        if self._in_rows < len(self.columns):
            self._rows = append_columns(self._rows, self.columns[self._in_rows :], self._in_rows)
            self._in_rows = len(self.columns)
        return self._rows

    def _compute_columns(self, atom: Atom) -> list[int]:
        """The columns of the atom's ground instances."""
        try:
            return self._found.compute(atom)
        except UNDEFINED:
            test = self.instance.predicate(atom.term, atom.parameters)
            return [
                sum(1 << n for n, state in enumerate(self.states) if _holds(test, state, elements))
                for elements in self._list_arguments(atom)
            ]

    def _list_arguments(self, atom: Atom) -> Iterator[tuple[Any, ...]]:
        return product(*map(self.list_elements, atom.sorts))

    def select_bits(self, is_wanted: Callable[[Atom], bool]) -> int:
        """The ground instances of the wanted atoms."""
        wanted = set(filter(is_wanted, self.atoms))
        return sum(1 << bit for bit, (atom, _) in enumerate(self.ground) if atom in wanted)

    def collect_elements(self, bits: Iterable[int]) -> frozenset[object]:
        """The elements that these ground atoms mention."""
        return frozenset().union(*(self.named[bit] for bit in bits))

    def holds_always(self, predicate: Term) -> bool:
        """Whether a state predicate holds in all states. An undefined value counts as false."""
        test = self.instance.predicate(predicate)
        # The evaluator decides a quantifier over Nat exactly, but far more slowly than the columns.
        is_slow = any(is_builtin_of(t, ("Nat", "Int")) for t in subterms(predicate))
        some = self.states[:: len(self.states) // (_FEW if is_slow else _SOME) + 1]
        lone = Atom(-1, predicate, (), (), 0)  # it is not part of the vocabulary
        return all(_holds(test, s, ()) for s in some) and self._compute_columns(lone) == [self.all]

    def varies(self, atom: Atom) -> bool:
        """Whether some ground instance of the atom is true in some states and false in others."""
        rows = self._list_arguments(atom)
        return any(self.columns[self.index[atom.index, row]] not in (0, self.all) for row in rows)

    def compute_row(self, state: State) -> int:
        """The bits of all ground atoms that hold in a state, which may be unreachable."""
        return sum(part(state) for part in self._row_parts)

    def _compute_bits(self, atom: Atom, first: int, state: State) -> int:
        """The ground instances of the atom that hold in the state.  Their bits begin at ``first``."""
        test = self.instance.predicate(atom.term, atom.parameters)
        arguments = enumerate(self._list_arguments(atom), first)
        return sum(1 << bit for bit, elements in arguments if _holds(test, state, elements))
