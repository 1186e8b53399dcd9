"""The values of terms in many reachable states at once.  Conjectures and clauses are read from these tables.

A *scope* is a list of bound variables, and a *row* is a state with values for them.  The truth values of a
formula in all rows are the bits of one integer.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from random import Random
from typing import Final

from msgspec import Struct

from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.finiteness import find_cardinality, is_known_finite
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.sites import Site
from tlaverify.kernel.binders import bind
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Level, Str, Term, builtin, conjunction, ref
from tlaverify.models.evaluate.values import Boolean, Model, Value, boolean
from tlaverify.models.states.explore import State
from tlaverify.models.states.memo import Memo
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.grammar.units import TermUnits
from tlaverify.search.infer.mining.equations import list_constant_sides
from tlaverify.search.infer.mining.paths import Paths
from tlaverify.search.infer.mining.written_terms import list_written_terms
from tlaverify.search.infer.samples.sample import list_ones

type Scope = tuple[Bound, ...]
type Row = tuple[Walks, State, tuple[Value, ...]]
type Column = dict[Value, int]
"""For each value of a term, the bits of the rows in which it has this value."""

_ROWS: Final = 400
"""Enough to refute most accidents.  A conjecture is tested in all states before it is used."""
_ROWS_PER_STATE: Final = 3
"""The rows of one state resemble each other."""
_ROWS_PER_NODE: Final = 20
"""For the meter: so many rows take as long as one node of a learner."""
_MAX_LOOKUPS: Final = 24
"""Each key fits many tables, and the comparisons grow with the square of the terms."""


class MinedComparison(Struct, frozen=True):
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


class ScopeTable:
    """The paths of a scope, and the terms that are derived from them.

    terms     the terms that have a value in some row.
    every     the bits of all rows.
    """

    def __init__(self, scope: Scope, tables: ScopeTables) -> None:
        self.scope, self.system = scope, tables.system
        paths, constants = tables.paths.every, tables.evidence[0].instance.constants
        # A lemma can mention Cardinality only if the module, or an added assumption, brings it into scope.
        has_sizes = self.system.module.scope.lookup("Cardinality") is not None
        self._cardinality: Final = find_cardinality(self.system) if has_sizes else None
        self.rows: Final = _sample_rows(scope, tables.evidence)
        self.every = (1 << len(self.rows)) - 1
        self._columns: Final = Memo(partial(compute_column, scope=scope, rows=self.rows))
        self._conditions: Final[dict[Term, Term]] = {}
        """For a lookup that may fail: that the key is in the domain."""
        self.paths: Final = [path for path in paths if set(path.scope) <= set(scope)]
        self.others: Final = [
            path for path in paths if len(set(path.scope) - set(scope)) == 1 and path.scope[-1] not in scope
        ]
        """The paths with one more variable."""
        self.terms: Final[list[Term]] = []
        self._add(ref(c) for c, n in constants.items() if isinstance(n, int) and c in self.system.constants)
        self._add(ref(bound.symbol) for bound in scope)
        self._add(path.term for path in self.paths)
        self._add(self._place_sites(tables.sites))
        sets = (value for value in constants.values() if isinstance(value, frozenset))
        self._named: Final = {member for whole in sets for member in whole if isinstance(member, str)}
        """Many models name their processes by strings."""
        self.keys: Final = [term for term in self.terms if self._is_key(term)]
        """The terms whose values name processes or other things."""
        if not scope or any(path.scope == scope for path in paths):  # other scopes have too many keys
            self._add([*self._look_up_keys()][:_MAX_LOOKUPS])
        self.sequences: Final = [
            t for t in self.select(tuple) if len({len(v) for v in self[t] if isinstance(v, tuple)}) > 1
        ]
        self._add(builtin("Len", sequence) for sequence in self.sequences)

    def __getitem__(self, term: Term) -> Column:
        return self._columns[term]

    def compare(self, comparison: MinedComparison) -> tuple[int, int]:
        """The rows in which the comparison is true, and those in which it is false."""
        charge(Operation.LEARNER_NODE)
        return comparison.compute_bits(self[comparison.left], self[comparison.right])

    def add_state(self, walks: Walks, state: State) -> None:
        """Add all rows of a reachable state."""
        new = list_rows(walks, state, self.scope)
        for term, column in self._columns.items():
            for value, rows in compute_column(term, self.scope, new).items():
                column[value] = column.get(value, 0) | rows << len(self.rows)
        self.rows.extend(new)
        self.every = (1 << len(self.rows)) - 1

    def select(self, kind: type) -> list[Term]:
        """The terms whose values are all of one kind."""
        return [term for term in self.terms if all(isinstance(value, kind) for value in self[term])]

    def find_true_rows(self, formula: Term) -> int:
        return self[formula].get(boolean(True), 0)

    def is_total(self, term: Term) -> bool:
        return sum(self[term].values()) == self.every

    def is_constant(self, term: Term) -> bool:
        return not term.free and not self.system.find_variables(term)

    def is_own(self, *terms: Term) -> bool:
        """Whether the terms need the innermost variable.  Otherwise a smaller scope has them."""
        return not self.scope or any(self.scope[-1].symbol in term.free for term in terms)

    def list_values(self, term: Term) -> list[Value | None]:
        """The term's value in each row."""
        values: list[Value | None] = [None] * len(self.rows)
        for value, rows in self[term].items():
            for number in list_ones(rows):
                values[number] = value
        return values

    def add_conditions(self, formula: Apply) -> Term:
        """Conjoin what gives the operands of a comparison their values."""
        return conjunction(
            [*(self._conditions[side] for side in formula.args if side in self._conditions), formula]
        )

    def list_sizes(self) -> list[Term]:
        cardinality = self._cardinality
        return [Apply(cardinality, (term,)) for term in self.select(frozenset)] if cardinality else []

    def list_counts(self) -> Iterator[Term]:
        """The sizes of the sets, and the numbers of processes that have a label, a flag or a key."""
        if (cardinality := self._cardinality) is None:
            return
        yield from self.list_sizes()
        for path in self.others:
            process = path.scope[-1]
            if process.domain is None or path.guards or not is_known_finite(process.domain, self.system):
                continue
            values = {value for _, value in path.values}
            members = {member for value in values if isinstance(value, frozenset) for member in value}
            tests: list[Term] = [
                builtin("=", path.term, Str(v)) for v in sorted(v for v in values if isinstance(v, str))
            ]
            if all(isinstance(value, Boolean) for value in values):
                tests.append(path.term)
            for key in (ref(bound.symbol) for bound in self.scope):
                if not values.isdisjoint(self[key]):
                    tests.append(builtin("=", path.term, key))
                if not members.isdisjoint(self[key]):
                    tests.append(builtin("\\in", key, path.term))
            yield from (Apply(cardinality, (bind(Binder.FILTER, [process], test),)) for test in tests)

    def _add(self, terms: Iterable[Term]) -> None:
        self.terms.extend([term for term in dict.fromkeys(terms) if term not in self.terms and self[term]])

    def _is_key(self, term: Term) -> bool:
        if any(isinstance(value, Model) or value in self._named for value in self[term]):
            return True
        domains = (bound.domain or term for bound in self.scope if term == ref(bound.symbol))
        return any(map(self.is_constant, domains))

    def _place_sites(self, sites: Sequence[Site]) -> Iterator[Term]:
        variables = {bound.domain: ref(bound.symbol) for bound in self.scope}
        for site in sites:
            if all(bound.domain in variables for bound in site.scope):
                yield substitute(site.term, {bound.symbol: variables[bound.domain] for bound in site.scope})

    def _look_up_keys(self) -> Iterator[Term]:
        """``table[message.key]`` for the path ``table[k]`` and the key ``message.key``."""
        for key in filter(self.is_own, self.keys):
            for path in self.others:
                index = path.scope[-1]
                if index.domain is None or not self.system.find_variables(path.term):
                    continue
                if self.find_true_rows(inside := builtin("\\in", key, index.domain)):
                    lookup = substitute(path.term, {index.symbol: key})
                    if not self.is_constant(index.domain) or self.find_true_rows(inside) != self.every:
                        self._conditions[lookup] = inside
                    yield lookup


class ScopeTables(dict[Scope, ScopeTable]):
    """A table for each scope, made on demand.

    written  the terms of ``list_written_terms``.
    sites    further state functions, such as calls of the user's recursive operators.
    """

    def __init__(self, paths: Paths, evidence: Sequence[Walks], goals: Sequence[Term]) -> None:
        self.paths, self.evidence, self.goals = paths, evidence, goals
        self.system = system = evidence[0].instance.system
        self.units: Final = TermUnits(system, (system.init, system.next, *goals))
        self.written: Final = list_written_terms(system, goals, paths, self.units)
        predicates = [ref(s) for s in system.own if not s.arity and s.level is Level.STATE]
        self.sites = [site for site, _ in find_folds([*goals, system.next, *predicates], system)]
        if self.sites:  # a sum often equals a product
            self.sites += (Site(side, ()) for side in list_constant_sides(conjunction(goals), system))
        uses = (pair for goal in goals for pair in find_uses(goal, system).items())
        self.sites += (site for site, use in uses if isinstance(use, Bind))  # what the goals count

    def __missing__(self, scope: Scope) -> ScopeTable:
        return self.setdefault(scope, ScopeTable(scope, self))


def list_rows(walks: Walks, state: State, scope: Scope) -> list[Row]:
    """All values of the scope's variables in one state."""
    rows: list[tuple[Value, ...]] = [()]
    for number, bound in enumerate(scope):
        assert bound.domain is not None
        elements = walks.compile_members(bound.domain, tuple(b.symbol for b in scope[:number]))
        rows = [(*row, element) for row in rows for element in elements(state, *row)]
    charge(Operation.LEARNER_NODE, 1 + len(rows) // _ROWS_PER_NODE)
    return [(walks, state, row) for row in rows]


def _sample_rows(scope: Scope, evidence: Sequence[Walks]) -> list[Row]:
    """About ``_ROWS`` rows from random reachable states."""
    chance, rows = Random(1), list[Row]()
    states = [(walks, state) for walks in evidence for state in walks.states]
    chance.shuffle(states)
    for walks, state in states[:_ROWS]:
        own = list_rows(walks, state, scope)
        rows += chance.sample(own, min(len(own), _ROWS_PER_STATE))
        if len(rows) >= _ROWS:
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
