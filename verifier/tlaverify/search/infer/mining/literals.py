"""Comparisons between the parts of a state, evaluated in many states at once.

A *scope* is a list of bound variables, and a *row* is a state with values for them.  The truth values of a
literal in all rows are the bits of one integer.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations, islice, permutations, product
from random import Random
from typing import Final, TypeAlias

from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Level,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)
from tlaverify.models.evaluate.values import Boolean, Value
from tlaverify.models.states.explore import State
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.grammar.units import TermUnits
from tlaverify.search.infer.mining.paths import Paths
from tlaverify.search.infer.mining.written_terms import list_written_terms

Scope: TypeAlias = tuple[Bound, ...]
Row: TypeAlias = tuple[Walks, State, tuple[Value, ...]]
Column: TypeAlias = dict[Value, int]
"""For each value of a term, the bits of the rows in which it has this value."""

_MAX_VARIABLES: Final = 4
"""A scope has a row for each binding, and their number grows exponentially with the variables."""
_ROWS_PER_STATE: Final = 3
"""The rows of one state resemble each other."""
_MAX_HELPERS: Final = 12
"""Each helper adds literals to the scopes, and each literal is evaluated in all states."""
_MAX_LABELS: Final = 30
"""A term with more values than this is data, and comparing it with each would flood the literals."""

_ROWS_PER_NODE: Final = 20
"""For the meter: so many rows take as long as one node of a learner."""


@dataclass(frozen=True, slots=True)
class MinedComparison:
    """``left relation right``, where the relation is ``=``, ``<=`` or membership.

    mixed  whether it compares numbers that the specification never relates.  That is mostly true by chance.
    """

    relation: str
    left: Term
    right: Term
    mixed: bool = False

    def build_formula(self, positive: bool) -> Term:
        if self.relation == "<=" and not positive:
            return builtin("<", self.right, self.left)
        is_flag = self.right == builtin("TRUE")
        formula = self.left if is_flag else builtin(self.relation, self.left, self.right)
        return formula if positive else builtin("~", formula)

    def compute_bits(self, left: Column, right: Column) -> tuple[int, int]:
        """The rows in which the comparison is true, and those in which it is false."""
        true = 0
        if self.relation == "=":
            for value in left.keys() & right.keys():
                true |= left[value] & right[value]
            return true, _list_rows(left, object) & _list_rows(right, object) & ~true
        if self.relation == "<=":
            below = 0
            for number in sorted(n for n in {*left, *right} if isinstance(n, int)):
                below |= left.get(number, 0)
                true |= below & right.get(number, 0)
            return true, _list_rows(left, int) & _list_rows(right, int) & ~true
        for whole, rows in right.items():
            if not isinstance(whole, frozenset):
                continue
            for element in whole:
                true |= rows & left.get(element, 0)
        return true, _list_rows(left, object) & _list_rows(right, frozenset) & ~true


def _list_rows(column: Column, kind: type) -> int:
    return sum(rows for value, rows in column.items() if isinstance(value, kind))


class LiteralSet:
    """The scopes of a system, and the terms in each.

    extra  further terms without bound variables.
    """

    def __init__(
        self, paths: Paths, evidence: Sequence[Walks], goals: Sequence[Term], extra: Iterable[Term]
    ) -> None:
        self._paths, self._system = paths, evidence[0].instance.system
        self._terms: dict[Term, None] = dict.fromkeys(extra)
        self._sums = set(self._terms)
        self._sets: list[Term] = []
        self._copies: dict[Symbol, Bound] = {}
        own: dict[Scope, None] = {(): None}
        for path in (p for root in paths.roots.values() for p in root.list_descendants()):
            own[path.scope] = None
            self._terms[path.term] = None
            if all(isinstance(value, frozenset) for _, value in path.values):
                self._sets.append(path.term)
            if path.shape is None or any(isinstance(v, tuple) for _, v in path.values):
                sequences = all(isinstance(value, tuple) for _, value in path.values)
                if path.parts and not isinstance(path.values[0][1], frozenset):
                    self._terms[builtin("Len" if sequences else "DOMAIN", path.term)] = None
        numbers = (c for c, value in evidence[0].instance.constants.items() if isinstance(value, int))
        self._terms.update(dict.fromkeys((*map(ref, numbers), Num(0))))
        self._units = TermUnits(self._system, goals)
        self._terms.update(dict.fromkeys(list_written_terms(self._system, goals, paths, self._units)))
        joined = (tuple(dict.fromkeys((*one, *two))) for one, two in combinations(own, 2))
        doubled = (self._double_variable(scope, bound) for scope in own for bound in scope)
        scopes = {frozenset(s): s for s in (*joined, *doubled, *own) if len(s) <= _MAX_VARIABLES}
        self.simple_scopes: Final = [
            *own,
            *(self._double_variable(scope, scope[-1]) for scope in own if scope),
        ]
        """Those of single paths, and of pairs of their elements."""
        self.scopes: Final = sorted(scopes.values(), key=len)
        used = symbols_in(conjunction([self._system.next, *goals]), self._system.definitions)
        # A Toolbox model declares each element of a set as a constant, but no lemma should name one.
        mentioned = {*used, *symbols_in(self._system.init, self._system.definitions)}
        self._names = [pair for pair in paths.sets.single if mentioned.issuperset(symbols_in(pair[0]))]
        helpers = (
            d for s, d in self._system.own.items() if s in used and not d.recursive and s.level <= Level.STATE
        )
        simple = (d.symbol for d in helpers if 0 < len(d.params) <= 2 and not any(p.arity for p in d.params))
        # A state function that only the actions use is slow to evaluate, and compares with others by chance.
        in_goals = symbols_in(conjunction(goals), self._system.definitions)
        useful = (
            s
            for s in simple
            if s.level is Level.CONSTANT or s in in_goals or is_formula(self._system.own[s].body)
        )
        self._helpers = list(islice(useful, _MAX_HELPERS))

    def _double_variable(self, scope: Scope, bound: Bound) -> Scope:
        """The scope with a second copy of one variable, for lemmas about pairs of elements."""
        assert bound.domain is not None
        if bound.symbol not in self._copies:
            self._copies[bound.symbol] = self._paths.make_variable(f"{bound.symbol.name}2", bound.domain)
        return (*scope, self._copies[bound.symbol])

    def list_terms(self, scope: Scope) -> list[Term]:
        """The paths of the scope, its variables, and the module's helper operators applied to these."""
        symbols = {bound.symbol for bound in scope}
        found = [*(ref(bound.symbol) for bound in scope), *(t for t in self._terms if t.free <= symbols)]
        for original, copy in self._copies.items():
            if copy.symbol in symbols:
                found += [substitute(t, {original: ref(copy.symbol)}) for t in found if original in t.free]
        sets = [term for term in self._sets if term.free <= symbols]
        for helper in self._helpers:
            if self._applies_to_sets(helper):
                found += (Apply(helper, (term,)) for term in sets)
            found += (
                Apply(helper, row) for row in permutations([ref(b.symbol) for b in scope], helper.arity)
            )
        return list(dict.fromkeys(found))

    def _applies_to_sets(self, helper: Symbol) -> bool:
        """True for ``IsMajority(votes[n])``.  False for ``Quorums(votes[n])``, which has exponential size."""
        if helper.arity != 1 or helper.level is not Level.CONSTANT:
            return False
        body = self._system.own[helper].body
        return is_formula(body) or not any(is_builtin(part, "SUBSET") for part in subterms(body))

    def list_comparisons(self, columns: dict[Term, Column], scope: Scope) -> Iterator[MinedComparison]:
        """The comparisons between terms that have similar values."""
        values = {term: set(column) for term, column in columns.items()}
        fixed = {t for t in values if not t.free and not variables_in(t, self._system.definitions)}
        numbers = [t for t, own in values.items() if any(isinstance(v, int) for v in own)]
        members = {t: {e for v in own if isinstance(v, frozenset) for e in v} for t, own in values.items()}
        units = {term: unit for term in numbers if (unit := self._units.infer_unit(term, scope))}

        def compare(relation: str, left: Term, right: Term) -> Iterator[MinedComparison]:
            mixed = (
                left in units
                and right in units
                and units[left].representative is not units[right].representative
            )
            sides = {left, right}
            is_bound = any(side in fixed and side in units for side in sides)
            if not sides.isdisjoint(self._sums):  # a law of conservation, such as ``a + b = N``
                if not (sides <= self._sums or left.free or right.free):
                    yield MinedComparison(relation, left, right, mixed=True)
                return
            shifted = sum(is_builtin(side, "+") for side in sides)
            # ``a # N`` and ``a + Skew # b`` hold only by chance.
            is_accidental = shifted + is_bound > (0 if relation == "=" else 1) or (shifted and mixed)
            if not sides <= fixed and not is_accidental:
                yield MinedComparison(relation, left, right, mixed)

        for term, own in values.items():
            if own and all(isinstance(value, Boolean) for value in own):
                yield MinedComparison("=", term, builtin("TRUE"))
            yield from (MinedComparison("=", term, name) for name in self._list_names(term, own))
        for left, right in combinations(values, 2):
            shared = values[left] & values[right]
            # Sets are compared through their elements.  Labels and empty values are equal by chance.
            if any(not isinstance(v, Boolean | str | frozenset) and v != () for v in shared):
                yield from compare("=", left, right)
        for left, right in permutations(numbers, 2):
            yield from compare("<=", left, right)
        for left, right in product(values, repeat=2):
            if left not in self._sums and not values[left].isdisjoint(members[right]):
                yield MinedComparison("\\in", left, right)

    def _list_names(self, term: Term, values: set[Value]) -> Iterator[Term]:
        """The constants that the term may equal: labels, None, and the empty set."""
        named = [name for name, own in self._names if not values.isdisjoint(own)]
        yield from named
        labels = sorted(value for value in values if isinstance(value, str))
        are_named = any(isinstance(value, str) for name, own in self._names if name in named for value in own)
        if variables_in(term, self._system.definitions) and not are_named and len(labels) <= _MAX_LABELS:
            yield from map(Str, labels)
        if frozenset() in values:
            yield builtin("{}")


def list_rows(walks: Walks, state: State, scope: Scope) -> list[Row]:
    """All values of the scope's variables in one state."""
    rows: list[tuple[Value, ...]] = [()]
    for number, bound in enumerate(scope):
        assert bound.domain is not None
        elements = walks.compile_members(bound.domain, tuple(b.symbol for b in scope[:number]))
        rows = [(*row, element) for row in rows for element in elements(state, *row)]
    charge(Operation.LEARNER_NODE, 1 + len(rows) // _ROWS_PER_NODE)
    return [(walks, state, row) for row in rows]


def sample_rows(scope: Scope, evidence: Sequence[Walks], count: int) -> list[Row]:
    """About so many rows from random reachable states."""
    chance, rows = Random(1), list[Row]()
    states = [(walks, state) for walks in evidence for state in walks.states]
    chance.shuffle(states)
    for walks, state in states[:count]:
        own = list_rows(walks, state, scope)
        rows += chance.sample(own, min(len(own), _ROWS_PER_STATE))
        if len(rows) >= count:
            break
    return rows


def compute_column(term: Term, scope: Scope, rows: Sequence[Row]) -> Column:
    """Evaluate a term in the rows.  Rows in which it has no value are in no entry."""
    places = [i for i, bound in enumerate(scope) if bound.symbol in term.free]
    parameters = tuple(scope[i].symbol for i in places)
    evaluators = {
        walks: walks.compile_term(term, parameters) for walks in dict.fromkeys(row[0] for row in rows)
    }
    column: Column = {}
    for number, (walks, state, values) in enumerate(rows):
        value = evaluators[walks](state, *[values[i] for i in places])
        if value is not None:
            column[value] = column.get(value, 0) | 1 << number
    charge(Operation.LEARNER_NODE, len(rows) // _ROWS_PER_NODE)
    return column
