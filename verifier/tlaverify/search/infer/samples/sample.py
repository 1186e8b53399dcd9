"""Reachable states of a small instance, with bit vectors for the atoms that hold in them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from itertools import product
from math import prod
from operator import itemgetter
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


class _Group:
    """Atoms over the same variables. They are evaluated once for each combination of values."""

    def __init__(self, instance: Instance, used: Sequence[int]) -> None:
        self._instance: Final = instance
        self._values: Final[Callable[[State], Any]] = itemgetter(*used) if used else lambda _: None
        self._atoms: Final[list[tuple[int, Atom, list[tuple[Any, ...]]]]] = []
        self._tests: Final[list[Callable[..., bool]]] = []
        self._known: Final[dict[Any, int]] = {}

    def add(self, first: int, atom: Atom, elements: Iterable[tuple[Any, ...]]) -> None:
        """Add the ground instances of an atom; their bits begin at ``first``."""
        self._atoms.append((first, atom, list(elements)))
        self._known.clear()

    def compute_row(self, state: State) -> int:
        """The bits of the group's atoms that hold in the state."""
        key = self._values(state)
        found = self._known.get(key)
        if found is None:
            for _, atom, _ in self._atoms[len(self._tests) :]:
                self._tests.append(self._instance.predicate(atom.term, atom.parameters))
            found = self._known[key] = sum(
                1 << first + i
                for test, (first, _, rows) in zip(self._tests, self._atoms, strict=True)
                for i, elements in enumerate(rows)
                if _holds(test, state, elements)
            )
        return found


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
        self._atoms: Final[dict[int, frozenset[Symbol]]] = {}
        self._elements: Final[dict[Term, tuple[Any, ...]]] = {}
        self._found = Columns(instance, self.states, self.list_elements)
        self._groups: Final[dict[tuple[int, ...], _Group]] = {}

    def add(self, *states: State) -> None:
        """Add states that all lemmas must admit."""
        new = Sample(self.instance, states, False, self.bounds, self.longest)
        new.extend(dict.fromkeys(atom for atom, _ in self.ground))
        self._rows = [*self.rows, *new.rows]
        self.columns[:] = (a | b << len(self.states) for a, b in zip(self.columns, new.columns, strict=True))
        self.states.extend(states)
        self.all = (1 << len(self.states)) - 1
        self._found = Columns(self.instance, self.states, self.list_elements)

    def list_elements(self, sort: Term) -> tuple[Any, ...]:
        """The elements of a constant set; for Nat and Int, the numbers in ``bounds.wider``."""
        found = self._elements.get(sort)
        if found is None:
            members = self.instance.members(sort)
            found = self._elements[sort] = tuple(self.instance.call(members, ()))
        return found

    @property
    def sorts(self) -> tuple[Term, ...]:
        """The sorts of all atoms."""
        return tuple(dict.fromkeys(s for atom, _ in self.ground for s in atom.sorts))

    def count(self, sorts: Iterable[Term]) -> int:
        """The number of tuples of elements of these sorts."""
        return prod(len(self.list_elements(sort)) for sort in sorts)

    def extend(self, atoms: Iterable[Atom]) -> None:
        """Evaluate the atoms in all states, unless they are known."""
        places = {v: i for i, v in enumerate(self.instance.system.variables)}
        for atom in atoms:
            if atom.index in self._atoms:
                continue
            self._atoms[atom.index] = frozenset(variables_in(atom.term, self.instance.system.definitions))
            self.columns.extend(self._compute_columns(atom))
            used = sorted(places[v] for v in self._atoms[atom.index])
            if not used:
                self.relations.append(atom)
            group = self._groups.setdefault(tuple(used), _Group(self.instance, used))
            group.add(len(self.ground), atom, self._list_arguments(atom))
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
        is_wanted = cache(is_wanted)
        return sum(1 << bit for bit, (atom, _) in enumerate(self.ground) if is_wanted(atom))

    def collect_elements(self, bits: Iterable[int]) -> frozenset[object]:
        """The elements that these ground atoms mention."""
        return frozenset().union(*(self.named[bit] for bit in bits))

    def get_variables(self, atom: Atom) -> frozenset[Symbol]:
        """The variables that a known atom mentions."""
        return self._atoms[atom.index]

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
        return sum(group.compute_row(state) for group in self._groups.values())
