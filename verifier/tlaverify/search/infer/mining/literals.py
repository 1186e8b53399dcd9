"""The comparisons from which clauses are built, and the scopes in which they are sought."""

from collections.abc import Iterator
from functools import cache
from itertools import combinations, islice, permutations, product
from typing import Final

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.sequent import Definition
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
from tlaverify.search.infer.mining.table import (
    MinedComparison,
    Scope,
    ScopeTable,
    ScopeTables,
    compute_column,
)

_MAX_VARIABLES: Final = 4
"""A scope has a row for each binding, and their number grows exponentially with the variables."""
_FIRST_ROWS: Final = 60
"""A term without a value in so many rows is too rare to be worth a column."""
_MAX_HELPERS: Final = 12
"""Each helper adds literals to the scopes, and each literal is evaluated in all states."""
_MAX_LABELS: Final = 30
"""A term with more values than this is data, and comparing it with each would flood the literals."""


class LiteralSet:
    """The scopes of a system, and the comparisons in each."""

    def __init__(self, tables: ScopeTables) -> None:
        self._tables, self._system = tables, tables.system
        paths, goals = tables.paths, tables.goals
        self.get_comparisons: Final = cache(lambda table: list(self._list_comparisons(table)))
        self._copies: dict[Symbol, Bound] = {}
        own = dict.fromkeys([(), *(path.scope for path in paths.every)])
        joined = (tuple(dict.fromkeys((*one, *two))) for one, two in combinations(own, 2))
        doubled = (self._double_variable(scope, bound) for scope in own for bound in scope)
        scopes = {frozenset(s): s for s in (*joined, *doubled, *own) if len(s) <= _MAX_VARIABLES}
        self.simple_scopes: Final = [*own, *(self._double_variable(s, s[-1]) for s in own if s)]
        """Those of single paths, and of pairs of their elements."""
        self.scopes: Final = sorted(scopes.values(), key=len)
        used = symbols_in(conjunction([self._system.next, *goals]), self._system.definitions)
        # A Toolbox model declares each element of a set as a constant, but no lemma should name one.
        mentioned = {*used, *symbols_in(self._system.init, self._system.definitions)}
        self._names = [pair for pair in paths.sets.single if mentioned.issuperset(symbols_in(pair[0]))]
        simple = ((s, d) for s, d in self._system.own.items() if s in used and _is_simple(d))
        # A state function that only the actions use is slow to evaluate, and compares with others by chance.
        in_goals = symbols_in(conjunction(goals), self._system.definitions)
        useful = (s for s, d in simple if s.level is Level.CONSTANT or s in in_goals or is_formula(d.body))
        self._helpers = list(islice(useful, _MAX_HELPERS))

    def _double_variable(self, scope: Scope, bound: Bound) -> Scope:
        """The scope with a second copy of one variable, for lemmas about pairs of elements."""
        if bound.symbol not in self._copies:
            self._copies[bound.symbol] = self._tables.paths.make_variable(
                f"{bound.symbol.name}2", bound.domain
            )
        return (*scope, self._copies[bound.symbol])

    def _list_terms(self, table: ScopeTable) -> list[Term]:
        """The table's terms, the domains of its functions, and what the specification computes from these."""
        scope, symbols = table.scope, {bound.symbol for bound in table.scope}
        written = (term for term in self._tables.written if term.free <= symbols)
        partial = (
            p for p in table.paths if p.shape is None and p.parts and is_builtin(p.parts[-1].term, "APPLY")
        )
        found = [*table.terms, *(builtin("DOMAIN", path.term) for path in partial), Num(0), *written]
        for original, copy in self._copies.items():
            if copy.symbol in symbols:
                found += [substitute(t, {original: ref(copy.symbol)}) for t in found if original in t.free]
        for helper in self._helpers:
            if self._applies_to_sets(helper):
                found += (Apply(helper, (term,)) for term in table.select(frozenset))
            found += (
                Apply(helper, row) for row in permutations([ref(b.symbol) for b in scope], helper.arity)
            )
        # Most helpers have no value for most arguments, which a few rows show.
        return [
            term for term in dict.fromkeys(found) if compute_column(term, scope, table.rows[:_FIRST_ROWS])
        ]

    def _applies_to_sets(self, helper: Symbol) -> bool:
        """True for ``IsMajority(votes[n])``.  False for ``Quorums(votes[n])``, which has exponential size."""
        if helper.arity != 1 or helper.level is not Level.CONSTANT:
            return False
        body = self._system.own[helper].body
        return is_formula(body) or not any(is_builtin(part, "SUBSET") for part in subterms(body))

    def _list_comparisons(self, table: ScopeTable) -> Iterator[MinedComparison]:
        """The comparisons between terms that have similar values."""
        values = {term: set(table[term]) for term in self._list_terms(table)}
        fixed = set(filter(table.is_constant, values))
        numbers = [t for t, own in values.items() if any(isinstance(v, int) for v in own)]
        members = {t: {e for v in own if isinstance(v, frozenset) for e in v} for t, own in values.items()}
        units = {term: unit for term in numbers if (unit := self._tables.units.infer_unit(term, table.scope))}

        def compare(relation: str, left: Term, right: Term) -> Iterator[MinedComparison]:
            have_units = left in units and right in units
            mixed = have_units and units[left].representative is not units[right].representative
            sides = {left, right}
            is_bound = any(side in fixed and side in units for side in sides)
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
            if not values[left].isdisjoint(members[right]):
                yield MinedComparison("\\in", left, right)

    def _list_names(self, term: Term, values: set[Value]) -> Iterator[Term]:
        """The constants that the term may equal: labels, None, and the empty set."""
        named = [(name, own) for name, own in self._names if not values.isdisjoint(own)]
        yield from (name for name, _ in named)
        labels = sorted(value for value in values if isinstance(value, str))
        are_named = any(isinstance(value, str) for _, own in named for value in own)
        if self._system.find_variables(term) and not are_named and len(labels) <= _MAX_LABELS:
            yield from map(Str, labels)
        if frozenset() in values:
            yield builtin("{}")


def _is_simple(helper: Definition) -> bool:
    is_first_order = 0 < len(helper.params) <= 2 and not any(p.arity for p in helper.params)
    return is_first_order and not helper.recursive and helper.symbol.level <= Level.STATE
