"""Find a short clause that is true in the walks and false in most of some given states.

The search works with the negation of the clause: a *cube* of up to three literals that hold together in no
reachable row.  Many true clauses exclude one counterexample to induction by chance.  The clause that is the
reason for it excludes all counterexamples of the same action, so the search maximises their number.
"""

from collections.abc import Callable, Container, Iterator, Sequence
from functools import cache, partial, reduce
from itertools import accumulate, chain, islice
from operator import and_, or_
from typing import Final

from msgspec import Struct

from tlaverify.induction.evidence.splicing import Spliced
from tlaverify.induction.problem.sites import select_needed
from tlaverify.kernel.binders import forall
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.shapes import build_implication
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Str, Symbol, Term, builtin, conjunction, ref
from tlaverify.search.infer.mining.literals import LiteralSet
from tlaverify.search.infer.mining.table import (
    MinedComparison,
    Scope,
    ScopeTable,
    ScopeTables,
    compute_column,
    list_rows,
)

_MAX_NODES: Final = 60_000
"""The largest number of cubes that one search in one scope visits.

Their number is exponential in the length of a clause.
"""
_LEAST_SHARE: Final = 0.25
"""A cube must hold in this share of the given states.  Otherwise one action would need many lemmas."""
_ENOUGH: Final = 0.9
"""If a clause excludes this share of them, no longer clause is sought.  A longer one could gain little."""
_ENOUGH_IF_SHORT: Final = 0.6
"""The same for clauses of three literals, among which some always fit by chance."""
_MANY_STATES: Final = 8
"""A clause may exclude fewer states by chance, so then all short clauses are compared."""
_MAX_REFUTED: Final = 12
_MAX_RESULTS: Final = 6
"""Each candidate is evaluated in all reachable states, so only the best few are tested."""

_LONG: Final = 6
"""Cubes of up to so many literals are built greedily."""
_CUBES_PER_NODE: Final = 50
"""For the meter: so many cubes take as long as one node of a learner."""


class _Literal(Struct, frozen=True, eq=False):
    """A comparison or its negation.

    possible  the reachable rows in which it is not false.
    true      the rows of the given states in which it is true.
    partial   whether it lacks a value in some reachable row.
    reads     the state variables in it.
    """

    comparison: MinedComparison
    positive: bool
    possible: int
    true: int
    partial: bool
    reads: set[Symbol]


class _Cube(Struct, frozen=True):
    table: ScopeTable
    literals: tuple[_Literal, ...]
    excluded: int

    @property
    def rank(self) -> tuple[int, ...]:
        """The best cube excludes most states.  Then fewer literals, state variables and bound ones count."""
        variables = {v for literal in self.literals for v in literal.reads}
        return -self.excluded, len(self.literals), len(variables), len(self.table.scope)


class _Search:
    """The search for cubes in one scope.  ``masks`` has the rows of each given state."""

    def __init__(self, table: ScopeTable, literals: Sequence[_Literal], masks: Sequence[int]) -> None:
        self._table, self._masks = table, masks
        self._least = max(1, int(_LEAST_SHARE * len(masks)))
        self._labels = [x for x in literals if x.positive and isinstance(x.comparison.right, Str)]
        # Of literals with the same values, the first is the simplest.
        distinct = {(x.possible, x.true): x for x in reversed(literals)}
        useful = (
            x for x in reversed(distinct.values()) if x in self._labels or self._count(x.true) >= self._least
        )
        self._literals = [x for x in useful if x.true]
        self._left = 0
        self.list_cubes: Final = cache(lambda size: list(self._find_cubes(size)))

    def _count(self, rows: int) -> int:
        return sum(1 for mask in self._masks if rows & mask)

    def _find_cubes(self, size: int) -> Iterator[_Cube]:
        """The minimal cubes of this size that use all variables of the scope."""
        self._left = _MAX_NODES
        usable = [x for x in self._literals if size < 3 or not x.comparison.mixed]
        found = self._cover_each_row(usable) if size == _LONG else self._extend((), -1, -1, usable, size)
        for literals in found:
            if any(x.comparison.mixed for x in literals) and sum(x not in self._labels for x in literals) > 1:
                continue
            if not self._uses_scope(literals) or _find_shorter(literals):
                continue
            literals = self._widen_labels(literals)
            excluded = self._count(reduce(and_, (x.true for x in literals)))
            if excluded >= self._least:
                yield _Cube(self._table, literals, excluded)
        charge(Operation.LEARNER_NODE, (_MAX_NODES - self._left) // _CUBES_PER_NODE)

    def _extend(
        self, chosen: tuple[_Literal, ...], possible: int, true: int, left: Sequence[_Literal], size: int
    ) -> Iterator[tuple[_Literal, ...]]:
        self._left -= len(left)
        if size == 1:
            yield from ((*chosen, x) for x in left if not possible & x.possible and true & x.true)
            return
        left = [x for x in left if true & x.true and 0 != possible & x.possible != possible]
        for number, literal in enumerate(left):
            if self._left < 0:
                return
            rest = left[number + 1 :]
            yield from self._extend(
                (*chosen, literal), possible & literal.possible, true & literal.true, rest, size - 1
            )

    def _cover_each_row(self, usable: Sequence[_Literal]) -> Iterator[tuple[_Literal, ...]]:
        """Keep a few literals of each row's diagram that no reachable row has together."""
        # Among so many literals, a negated or indirect membership nearly always fits by chance.
        bare = {ref(bound.symbol) for bound in self._table.scope}
        usable = [
            x for x in usable if x.comparison.relation != "\\in" or (x.positive and x.comparison.left in bare)
        ]
        rows = range(self._masks[-1].bit_length())
        diagrams = dict.fromkeys(tuple(x for x in usable if x.true >> row & 1) for row in rows)
        cubes = (
            cube for diagram in filter(_is_impossible, diagrams) for cube in self._cover((), -1, diagram)
        )
        yield from {frozenset(cube): cube for cube in cubes}.values()

    def _cover(
        self, chosen: tuple[_Literal, ...], possible: int, left: Sequence[_Literal]
    ) -> Iterator[tuple[_Literal, ...]]:
        if not possible:
            while shorter := _find_shorter(chosen):
                chosen = shorter
            yield chosen
        elif len(chosen) < _LONG and self._left > 0:
            self._left -= len(left)
            rarest = sorted(left, key=lambda literal: (possible & literal.possible).bit_count())
            for number, literal in enumerate(rarest[:2]):
                yield from self._cover((*chosen, literal), possible & literal.possible, rarest[number + 1 :])

    def _uses_scope(self, literals: Sequence[_Literal]) -> bool:
        """Otherwise a smaller scope has the same cube, or a variable's domain acts as a hidden literal."""
        sides = conjunction([side for x in literals for side in (x.comparison.left, x.comparison.right)])
        return select_needed(self._table.scope, sides) == self._table.scope

    def _widen_labels(self, literals: tuple[_Literal, ...]) -> tuple[_Literal, ...]:
        r"""Widen each literal ``pc[p] = "a"`` to ``pc[p] \in {"a", "b"}``, as far as the cube never holds."""
        for place, literal in enumerate(literals):
            if literal not in self._labels or len(literals) == 1:
                continue
            others, term = literals[:place] + literals[place + 1 :], literal.comparison.left
            labels = [x for x in self._labels if x.comparison.left == term and _is_impossible((*others, x))]
            if len(labels) > 1:
                values = builtin("{}", *(x.comparison.right for x in labels))
                comparison = MinedComparison("\\in", term, values)
                possible = reduce(or_, (x.possible for x in labels))
                true = reduce(or_, (x.true for x in labels))
                wider = replace(literal, comparison=comparison, possible=possible, true=true)
                literals = (*literals[:place], wider, *literals[place + 1 :])
        return literals


def _is_impossible(literals: Sequence[_Literal]) -> bool:
    return bool(literals) and not reduce(and_, (x.possible for x in literals))


def _find_shorter(literals: tuple[_Literal, ...]) -> tuple[_Literal, ...]:
    """An impossible cube with one literal less; empty if there is none."""
    shorter = (literals[:place] + literals[place + 1 :] for place in range(len(literals)))
    return next(filter(_is_impossible, shorter), ())


def _state_clause(cube: _Cube) -> Term:
    r"""``A /\ B => C``.  A literal that may lack a value comes after the others, which guard it."""

    def rank(literal: _Literal) -> tuple[bool, bool, bool]:
        relation = literal.comparison.relation
        return literal.partial, relation == "<=", not literal.positive

    *given, last = sorted(cube.literals, key=rank)
    shown = last.comparison.build_formula(not last.positive)
    premises = [literal.comparison.build_formula(literal.positive) for literal in given]
    return forall(cube.table.scope, build_implication(premises, shown))


class ClauseMiner:
    """Finds clauses for which ``refute`` knows no reachable state in which they are false."""

    def __init__(self, tables: ScopeTables, refute: Callable[[Term], Spliced | None]) -> None:
        self._tables, self._vocabulary, self._refute = tables, LiteralSet(tables), refute
        self._system = tables.system

    def find_excluding(
        self, states: Sequence[Spliced], variables: set[Symbol], banned: Container[Term], is_exact: bool
    ) -> list[Term]:
        """Clauses about these variables that exclude as many of the states as possible, the best first.

        is_exact  whether the caller will notice a clause that fits by chance.  Then long ones are sought,
                  too.
        """
        searches: dict[Scope, _Search] = {}
        found: dict[Term, int] = {}
        for size, scopes in self._list_levels(variables, is_exact):
            if size > 2 and max(found.values(), default=0) >= _ENOUGH_IF_SHORT * len(states):
                break
            for scope in scopes:
                if scope not in searches:
                    searches[scope] = self._begin_search(self._tables[scope], states, variables)
            for _ in range(_MAX_REFUTED):
                cubes = [cube for scope in scopes for cube in searches[scope].list_cubes(size)]
                refuted = self._confirm(sorted(cubes, key=lambda cube: cube.rank), banned, found)
                if not refuted:
                    break
                for table in refuted:
                    searches[table.scope] = self._begin_search(table, states, variables)
            is_clear = len(states) >= _MANY_STATES
            if is_clear and max(found.values(), default=0) >= _ENOUGH * len(states):
                break
        return sorted(found, key=lambda c: (-found[c], len(self._system.find_variables(c))))

    def _list_levels(self, variables: set[Symbol], is_exact: bool) -> list[tuple[int, list[Scope]]]:
        """Pairs of a number of literals and of scopes, in the order in which they are searched.

        Most lemmas are short, and have the scope of a single path.  The tables of the others take seconds.
        """

        def is_relevant(scope: Scope) -> bool:
            return self._system.find_variables(*(b.domain for b in scope if b.domain)) <= variables

        scopes = list(filter(is_relevant, self._vocabulary.scopes))
        simple = [scope for scope in scopes if len(scope) <= 2 or scope in self._vocabulary.simple_scopes]
        short = [(1, simple), (2, simple), (3, simple)]
        return [*short, (_LONG, [s for s in scopes if len(s) <= 3])] if is_exact else short

    def _confirm(
        self, cubes: Sequence[_Cube], banned: Container[Term], found: dict[Term, int]
    ) -> list[ScopeTable]:
        """Add the first clauses that all states satisfy to ``found``.

        Returns the tables that got new rows.
        """
        refuted: dict[ScopeTable, None] = {}
        clauses = ((cube, clause) for cube in cubes if (clause := _state_clause(cube)) not in banned)
        for cube, clause in islice(clauses, _MAX_RESULTS):
            if (against := self._refute(clause)) is None:
                found.setdefault(clause, cube.excluded)
            else:
                cube.table.add_state(against.walks, against.state)
                refuted[cube.table] = None
        return list(refuted)

    def _begin_search(self, table: ScopeTable, states: Sequence[Spliced], variables: set[Symbol]) -> _Search:
        """Prepare the search for clauses about these variables that exclude the states."""
        groups = [list_rows(spliced.walks, spliced.state, table.scope) for spliced in states]
        ends = list(accumulate(map(len, groups)))
        masks = [(1 << end) - (1 << end - len(group)) for group, end in zip(groups, ends, strict=True)]
        given = cache(partial(compute_column, scope=table.scope, rows=[*chain(*groups)]))
        bare, literals = {ref(bound.symbol) for bound in table.scope}, []
        for comparison in self._vocabulary.get_comparisons(table):
            reads = self._system.find_variables(comparison.left, comparison.right)
            if not reads <= variables:
                continue
            true, false = table.compare(comparison)
            is_true, is_false = comparison.compute_bits(given(comparison.left), given(comparison.right))
            literal = partial(_Literal, comparison, partial=true | false != table.every, reads=reads)
            # ``x = y => P(x, y)`` is a clumsy way to say ``P(x, x)``.
            if comparison.relation != "=" or not {comparison.left, comparison.right} <= bare:
                literals.append(literal(positive=True, possible=table.every & ~false, true=is_true))
            literals.append(literal(positive=False, possible=table.every & ~true, true=is_false))
        return _Search(table, literals, masks)
