"""The terms of one scope, with their values in some reachable states."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from tlaverify.induction.problem.finiteness import find_cardinality, is_known_finite
from tlaverify.induction.problem.sites import Site
from tlaverify.kernel.binders import bind
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Binder, Str, Term, builtin, conjunction, ref
from tlaverify.models.evaluate.values import Boolean, Model, Value
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.mining.literals import Column, Scope, compute_column, sample_rows
from tlaverify.search.infer.mining.paths import Path

_ROWS: Final = 400
"""Enough to refute most accidents.  A conjecture is tested in all states before it is used."""
_MAX_LOOKUPS: Final = 24
"""Each key fits many tables, and the comparisons grow with the square of the terms."""


class TermColumns:
    """The paths of a scope, and the terms that are derived from them.

    paths     all paths of the system.
    sites     further state functions, such as calls of the user's recursive operators.
    terms     the terms that have a value in some row.
    every     the bits of all rows.
    """

    def __init__(
        self, scope: Scope, paths: Sequence[Path], sites: Sequence[Site], evidence: Sequence[Walks]
    ) -> None:
        self.scope: Final = scope
        self.system: Final = evidence[0].instance.system
        # A lemma can mention Cardinality only if the module, or an added assumption, brings it into scope.
        has_sizes = self.system.module.scope.lookup("Cardinality") is not None
        self._cardinality: Final = find_cardinality(self.system) if has_sizes else None
        self._rows: Final = sample_rows(scope, evidence, _ROWS)
        self.every: Final = (1 << len(self._rows)) - 1
        self._columns: Final[dict[Term, Column]] = {}
        self._conditions: Final[dict[Term, Term]] = {}
        """For a lookup that may fail: that the key is in the domain."""
        self.paths: Final = [path for path in paths if set(path.scope) <= set(scope)]
        self.others: Final = [
            path for path in paths if len(set(path.scope) - set(scope)) == 1 and path.scope[-1] not in scope
        ]
        """The paths with one more variable."""
        self.terms: Final[list[Term]] = []
        self._add(
            ref(c)
            for c, value in evidence[0].instance.constants.items()
            if isinstance(value, int) and c in self.system.constants
        )
        self._add(ref(bound.symbol) for bound in scope)
        self._add(path.term for path in self.paths)
        self._add(self._place_sites(sites))
        sets = (value for value in evidence[0].instance.constants.values() if isinstance(value, frozenset))
        self._named: Final = {member for whole in sets for member in whole if isinstance(member, str)}
        """Many models name their processes by strings."""
        self.keys: Final = [term for term in self.terms if self._is_key(term)]
        """The terms whose values name processes or other things."""
        self._add([*self._look_up_keys()][:_MAX_LOOKUPS])
        self.sequences: Final = [
            t for t in self.select(tuple) if len({len(v) for v in self[t] if isinstance(v, tuple)}) > 1
        ]
        self._add(builtin("Len", sequence) for sequence in self.sequences)

    def __getitem__(self, term: Term) -> Column:
        if term not in self._columns:
            self._columns[term] = compute_column(term, self.scope, self._rows)
        return self._columns[term]

    def select(self, kind: type) -> list[Term]:
        """The terms whose values are all of one kind."""
        return [term for term in self.terms if all(isinstance(value, kind) for value in self[term])]

    def find_true_rows(self, formula: Term) -> int:
        return sum(
            rows for value, rows in self[formula].items() if isinstance(value, Boolean) and value.value
        )

    def is_total(self, term: Term) -> bool:
        return sum(self[term].values()) == self.every

    def is_constant(self, term: Term) -> bool:
        return not term.free and not variables_in(term, self.system.definitions)

    def is_own(self, *terms: Term) -> bool:
        """Whether the terms need the innermost variable.  Otherwise a smaller scope has them."""
        return not self.scope or any(self.scope[-1].symbol in term.free for term in terms)

    def list_values(self, term: Term) -> list[Value | None]:
        """The term's value in each row."""
        values: list[Value | None] = [None] * len(self._rows)
        for value, rows in self[term].items():
            for number, digit in enumerate(reversed(f"{rows:b}")):
                if digit == "1":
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
                if index.domain is None or not variables_in(path.term, self.system.definitions):
                    continue
                if self.find_true_rows(inside := builtin("\\in", key, index.domain)):
                    lookup = substitute(path.term, {index.symbol: key})
                    if not self.is_constant(index.domain) or self.find_true_rows(inside) != self.every:
                        self._conditions[lookup] = inside
                    yield lookup
