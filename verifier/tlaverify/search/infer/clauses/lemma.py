"""Lemmas: universally quantified clauses over atoms."""

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from itertools import groupby, permutations, product
from typing import Any, Final, NamedTuple

from msgspec import Struct

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.term import Symbol, Term, builtin, ref
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.infer.samples.columns import make_tuple_getter
from tlaverify.search.infer.samples.sample import Sample

_SURCHARGE: Final = 0.5
"""A guard, a quantifier or an atom of a later tier makes a lemma harder, but less than a literal does."""


class Literal(Struct, frozen=True):
    """An atom applied to variables of the lemma, or its negation."""

    atom: Atom
    variables: tuple[int, ...]
    positive: bool


class Guard(Struct, frozen=True):
    r"""A relation between two variables of the lemma: ``#``, ``<``, ``\in`` or ``\notin``.

    The elements of a set may be numbers in one instance and model values in another; ``<`` is false of these.
    """

    relation: str
    left: int
    right: int

    def holds(self, elements: Sequence[Any]) -> bool:
        a, b = elements[self.left], elements[self.right]
        match self.relation:
            case "#":
                return bool(a != b)
            case "<":
                return isinstance(a, int) and isinstance(b, int) and a < b
            case "\\in":
                return a in b
        return a not in b


class _Level(NamedTuple):
    """A literal, with the variables and the guards that no earlier level has."""

    literal: Literal
    arguments: Callable[[Sequence[Any]], tuple[Any, ...]]
    new: list[int]
    guards: list[Guard]


class Lemma:
    r"""``\A variables : ~(guards /\ literals)``, which holds in all samples.

    sorts  the sets that the variables range over.
    key    equal for lemmas that differ only in the order and names of their variables and literals.
    """

    def __init__(self, sorts: Sequence[Term], guards: Sequence[Guard], literals: Sequence[Literal]) -> None:
        in_literals = {variable for literal in literals for variable in literal.variables}
        in_guards = {variable for guard in guards for variable in (guard.left, guard.right)}
        used = sorted(in_literals | in_guards)
        place = {v: i for i, v in enumerate(used)}
        self.sorts: Final = tuple(sorts[v] for v in used)
        self.guards: Final = tuple(Guard(g.relation, place[g.left], place[g.right]) for g in guards)
        self.literals: Final = tuple(
            Literal(x.atom, tuple(place[v] for v in x.variables), x.positive) for x in literals
        )
        self.key: Final = self._compute_key()
        charge(Operation.LEARNER_NODE, 2 * len(literals))
        self._hash: Final = hash(self.key)
        self._instances: Final[dict[Sample, list[tuple[int, int]]]] = {}

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Lemma) and self.key == other.key

    def __lt__(self, other: Lemma) -> bool:
        return self.weight < other.weight

    def _compute_key(self) -> tuple[Any, ...]:
        uses = [(v, (x.atom.index, i, x.positive)) for x in self.literals for i, v in enumerate(x.variables)]
        # only variables that stand in the same places can be exchanged
        names = [f"{s!r} {sorted(p for v, p in uses if v == n)}" for n, s in enumerate(self.sorts)]
        order = sorted(range(len(names)), key=names.__getitem__)
        blocks = [list(block) for _, block in groupby(order, names.__getitem__)]

        def rename(arrangement: tuple[tuple[int, ...], ...]) -> tuple[Any, ...]:
            to = {old: new for new, old in enumerate(v for block in arrangement for v in block)}
            literals = ((x.atom.index, tuple(to[v] for v in x.variables), x.positive) for x in self.literals)
            sides = ((g.relation, [to[g.left], to[g.right]]) for g in self.guards)
            guards = ((relation, *(sorted(both) if relation == "#" else both)) for relation, both in sides)
            return tuple(sorted(literals)), tuple(sorted(guards))

        best = min(map(rename, product(*map(permutations, blocks))))
        return (tuple(repr(self.sorts[i]) for i in order), *best)

    @cached_property
    def weight(self) -> tuple[float, int, str]:
        """A measure of complexity; simpler lemmas have a smaller weight."""
        literals = 0.0
        for literal in self.literals:
            literals += 1.0 + _SURCHARGE if literal.atom.tier > 0 else 1.0
            literals += _SURCHARGE if literal.atom.quantified else 0.0
        return (literals + _SURCHARGE * len(self.guards), len(self.sorts), repr(self.key))

    def list_instances(self, sample: Sample) -> list[tuple[int, int]]:
        """The ground cubes that the lemma denies, as bit vectors (true atoms, false atoms)."""
        found = self._instances.get(sample)
        if found is None:
            found = self._instances[sample] = list(dict.fromkeys(self._ground(sample)))
            charge(Operation.LEARNER_NODE, len(found))
        return found

    def _ground(self, sample: Sample) -> Iterator[tuple[int, int]]:
        literals = [(x, make_tuple_getter(x.variables)) for x in self.literals]
        for elements in product(*(sample.list_elements(s) for s in self.sorts)):
            if self.guards and not all(g.holds(elements) for g in self.guards):
                continue
            true = false = 0
            for x, arguments in literals:
                bit = 1 << sample.index[x.atom.index, arguments(elements)]
                if x.positive:
                    true |= bit
                else:
                    false |= bit
            if not true & false:
                yield true, false

    def excludes(self, sample: Sample, row: int) -> bool:
        """Whether the lemma is false in a state. ``row`` has the bits of the state's true atoms."""
        return any(row & true == true and not row & false for true, false in self.list_instances(sample))

    def find_violation(self, sample: Sample) -> tuple[tuple[Any, ...], int] | None:
        """Find a counterexample: (values of the variables, index of a sampled state).

        Each variable must occur in a literal.
        """
        values: list[Any] = [None] * len(self.sorts)
        levels, columns, index = self._levels, sample.columns, sample.index
        elements = [sample.list_elements(sort) for sort in self.sorts]

        def search(states: int, depth: int) -> int:
            """A bit of a state in which the remaining literals are true, for some values of new variables."""
            if depth == len(levels):
                return states & -states
            charge(Operation.LEARNER_NODE)
            literal, arguments, new, guards = levels[depth]
            for chosen in product(*[elements[v] for v in new]):
                for place, variable in enumerate(new):
                    values[variable] = chosen[place]
                if not guards or all(guard.holds(values) for guard in guards):
                    both = states & columns[index[literal.atom.index, arguments(values)]]
                    fewer = both if literal.positive else states ^ both
                    if fewer and (found := search(fewer, depth + 1)):
                        return found
            return 0

        found = search(sample.all, 0)
        return (tuple(values), found.bit_length() - 1) if found else None

    @cached_property
    def _levels(self) -> list[_Level]:
        """The levels of the search for a violation.  Each guard is tested as early as possible."""
        levels, known, waiting = [], set[int](), self.guards
        for literal in sorted(self.literals, key=lambda x: len(x.variables)):
            new = [v for v in dict.fromkeys(literal.variables) if v not in known]
            known.update(new)
            ready = [g for g in waiting if g.left in known and g.right in known]
            waiting = tuple(g for g in waiting if g.left not in known or g.right not in known)
            levels.append(_Level(literal, make_tuple_getter(literal.variables), new, ready))
        return levels

    def holds_in(self, sample: Sample) -> bool:
        """Whether the lemma is true in all states of the sample."""
        return self.find_violation(sample) is None


class TypeLemma(Lemma):
    r"""``variable \in type_`` as the target of a consecution query.

    Every query assumes the types before the step, so this lemma excludes no state.
    """

    def __init__(self, variable: Symbol, type_: Term) -> None:
        self.variable: Final = variable
        self.formula: Final = builtin("\\in", ref(variable), type_)
        super().__init__((), (), ())

    def _compute_key(self) -> tuple[Any, ...]:
        return (self.variable,)

    def _ground(self, sample: Sample) -> Iterator[tuple[int, int]]:
        return iter(())

    def holds_in(self, sample: Sample) -> bool:
        return True
