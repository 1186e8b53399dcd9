"""Merge, compare and expand symbolic values."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import product

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Circuit, Lit
from tlaverify.encodings.finite.symbolic import (
    Choice,
    Space,
    Symbolic,
    SymbolicFunction,
    SymbolicSet,
    Ternary,
)
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.kinds import all_alike
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import (
    ORDER,
    FiniteFunction,
    LazyFunction,
    LazySet,
    Undefined,
    Value,
    function,
    pairs,
)
from tlaverify.models.evaluate.work import Work

_MAX_ELEMENTS = 6_000


class TooLarge(Exception):
    """A value has too many alternatives to list."""


class Combine:
    """Operations on symbolic values over one circuit."""

    def __init__(self, circuit: Circuit) -> None:
        self.circuit = circuit
        self._work = Work(steps=10**9)

    def exact(self, lit: Lit) -> Ternary:
        return Ternary(lit, -lit)

    def all_of(self, parts: Iterable[Ternary]) -> Ternary:
        fs = list(parts)
        holds = self.circuit.and_(f.holds for f in fs)
        if all(f.fails == -f.holds for f in fs):
            return Ternary(holds, -holds)
        return Ternary(holds, self.circuit.or_(f.fails for f in fs))

    def any_of(self, parts: Iterable[Ternary]) -> Ternary:
        inner = self.all_of(negate(f) for f in parts)
        return negate(inner)

    def under(self, guard: Lit, f: Ternary) -> Ternary:
        """``guard /\\ f`` for a guard that is always defined."""
        return self.all_of((self.exact(guard), f))

    def alternatives(self, value: Symbolic) -> list[tuple[Lit, Value]]:
        """The possible concrete values, with their guards.  Raises TooLarge."""
        if isinstance(value, Value):
            return [(TRUE, value)]
        if isinstance(value, Choice):
            return [(g, v) for v, g in value.items.items()]
        if isinstance(value, SymbolicSet):
            return [(g, frozenset(vs)) for g, vs in self._subsets(value)]
        if isinstance(value, Space):
            raise TooLarge
        columns: list[list[tuple[Lit, Value | None]]] = []
        count = 1
        for key, item in value.items.items():
            guard = value.guards.get(key, TRUE)
            columns.append([(g, v) for g, v in self.alternatives(item)])
            if guard != TRUE:
                columns[-1] = [(self.circuit.and_((guard, g)), v) for g, v in columns[-1]]
                columns[-1].append((-guard, None))
            count *= len(columns[-1])
            if count > _MAX_ELEMENTS:
                raise TooLarge
        out: list[tuple[Lit, Value]] = []
        for row in product(*columns):
            guard = self.circuit.and_(g for g, _ in row)
            if guard != FALSE:
                table = {k: v for k, (_, v) in zip(value.items, row, strict=True) if v is not None}
                out.append((guard, function(table)))
        return out

    def _subsets(self, s: SymbolicSet) -> Iterator[tuple[Lit, list[Value]]]:
        free = [(v, g) for v, g in s.items.items() if g != FALSE]
        if 2 ** len(free) > _MAX_ELEMENTS:
            raise TooLarge
        for bits in product((False, True), repeat=len(free)):
            guard = self.circuit.and_(g if b else -g for (_, g), b in zip(free, bits, strict=True))
            if guard != FALSE:
                yield guard, [v for (v, _), b in zip(free, bits, strict=True) if b]

    def merge(self, cases: Sequence[tuple[Lit, Symbolic | None]]) -> Symbolic | None:
        """The value that equals each case under its guard; None if all cases are undefined."""
        live = [(g, v) for g, v in cases if g != FALSE and v is not None]
        if not live:
            return None
        if len(live) == 1 and live[0][0] == TRUE:
            return live[0][1]
        if all(isinstance(v, (SymbolicSet, frozenset)) for _, v in live):
            return self._merge_sets(live)
        merged = self._merge_functions(live)
        if merged is not None:
            return merged
        items = self.gathered(
            (concrete, self.circuit.and_((g, h))) for g, v in live for h, concrete in self.alternatives(v)
        )
        if len(items) > _MAX_ELEMENTS:
            raise TooLarge
        items = {v: g for v, g in items.items() if g != FALSE}
        if len(items) == 1 and TRUE in items.values():
            return next(iter(items))
        return Choice(items)

    def _merge_functions(self, live: Sequence[tuple[Lit, Symbolic]]) -> SymbolicFunction | None:
        """Merge functions argument by argument.

        None if one of them is not a function, or if listing the concrete functions as cases is better.
        """
        found: list[tuple[Lit, SymbolicFunction]] = []
        for g, v in live:
            f = self.as_function(v)
            if f is None:
                return None
            found.append((g, f))
        keys = dict.fromkeys(k for _, f in found for k in f.items)
        partial = any(f.guards or len(f.items) < len(keys) for _, f in found)
        if partial and all(isinstance(v, Value) for _, v in live):
            return None
        items: dict[Value, Symbolic] = {}
        guards: dict[Value, Lit] = {}
        for key in keys:
            having = [(g, f) for g, f in found if key in f.items]
            item = self.merge([(g, f.items[key]) for g, f in having])
            if item is None:
                return None
            items[key] = item
            if partial and (len(having) < len(found) or any(key in f.guards for _, f in having)):
                guard = self.circuit.or_(self.circuit.and_((g, f.guards.get(key, TRUE))) for g, f in having)
                if guard != TRUE:
                    guards[key] = guard
        numbers = {f.numbers for _, f in found}
        return SymbolicFunction(items, guards, numbers.pop() if len(numbers) == 1 else None)

    def _merge_sets(self, live: Iterable[tuple[Lit, Symbolic]]) -> SymbolicSet:
        return SymbolicSet(
            self.gathered(
                (e, self.circuit.and_((g, h))) for g, v in live for e, h in self.as_set(v).items.items()
            )
        )

    def gathered(self, parts: Iterable[tuple[Value, Lit]]) -> dict[Value, Lit]:
        """The values, each with the disjunction of its guards."""
        out: dict[Value, list[Lit]] = {}
        for v, g in parts:
            out.setdefault(v, []).append(g)
        return {v: self.circuit.or_(gs) for v, gs in out.items()}

    def as_set(self, value: Symbolic) -> SymbolicSet:
        """Convert to a SymbolicSet.  Raises TooLarge for a value that is not a set or cannot be listed."""
        if isinstance(value, SymbolicSet):
            return value
        if isinstance(value, frozenset):
            return SymbolicSet(dict.fromkeys(ORDER.sorted(value), TRUE))
        if isinstance(value, LazySet):
            whole = tabulate(value, _MAX_ELEMENTS)
            if isinstance(whole, frozenset):
                return self.as_set(whole)
        if isinstance(value, Choice) and all(isinstance(v, frozenset) for v in value.items):
            return self._merge_sets((g, v) for v, g in value.items.items())
        raise TooLarge

    def as_function(self, value: Symbolic) -> SymbolicFunction | None:
        """Convert to a function with listed arguments; None for other values."""
        if isinstance(value, SymbolicFunction):
            return value
        if isinstance(value, FiniteFunction):
            return SymbolicFunction(dict(pairs(value)))
        if isinstance(value, LazyFunction):
            whole = tabulate(value)
            return SymbolicFunction(dict(pairs(whole))) if isinstance(whole, FiniteFunction) else None
        if isinstance(value, Choice):
            rows = [(g, pairs(v)) for v, g in value.items.items() if isinstance(v, FiniteFunction)]
            if len(rows) == len(value.items) and len({frozenset(row) for _, row in rows}) == 1:
                items: dict[Value, Symbolic] = {}
                for key in rows[0][1]:
                    item = self.merge([(g, row[key]) for g, row in rows])
                    if item is None:
                        return None
                    items[key] = item
                return SymbolicFunction(items)
        return None

    def equal(self, a: Symbolic, b: Symbolic) -> Ternary:
        if isinstance(a, Value) and isinstance(b, Value):
            answer = compare.equal(a, b, self._work)
            if isinstance(answer, Undefined):
                return Ternary(FALSE, FALSE)
            return self.exact(TRUE if answer else FALSE)
        if _setlike(a) and _setlike(b):
            left, right = self.as_set(a).items, self.as_set(b).items
            return self.exact(
                self.circuit.and_(
                    self.circuit.iff(left.get(e, FALSE), right.get(e, FALSE)) for e in {**left, **right}
                )
            )
        if not isinstance(a, Choice) and not isinstance(b, Choice):
            f, g = self.as_function(a), self.as_function(b)
            if f is None or g is None:
                return Ternary(FALSE, FALSE)
            if not f.guards and not g.guards:
                if set(f.items) != set(g.items):
                    return self.exact(FALSE)
                return self.all_of(self.equal(v, g.items[k]) for k, v in f.items.items())
            left, right = f.domain(), g.domain()
            parts = [
                self.exact(self.circuit.iff(left.get(k, FALSE), right.get(k, FALSE)))
                for k in {**left, **right}
            ]
            for k in [k for k in left if k in right]:
                same = self.equal(f.items[k], g.items[k])
                parts.append(self.any_of((self.exact(-left[k]), same)))
            return self.all_of(parts)
        if not isinstance(a, Choice):
            a, b = b, a
        assert isinstance(a, Choice)
        if isinstance(b, Choice) and (len(a.items) * len(b.items) > 2_000 or all_alike((*a.items, *b.items))):
            # values with different structure are treated as different; this is also assumed if there are too
            # many pairs
            c = self.circuit
            holds = c.or_(c.and_((g, b.items[v])) for v, g in a.items.items() if v in b.items)
            return Ternary(holds, c.and_((c.or_(a.items.values()), c.or_(b.items.values()), -holds)))
        if isinstance(b, Choice):
            # guards exclude each other, so the values are equal if both sides have the same value
            pairs = [
                (self.circuit.and_((g, h)), self.equal(v, w))
                for v, g in a.items.items()
                for w, h in b.items.items()
            ]
        else:
            pairs = [(g, self.equal(v, b)) for v, g in a.items.items()]
        return self.cases(pairs)

    def cases(self, pairs: Sequence[tuple[Lit, Ternary]]) -> Ternary:
        """The formula that equals each case under its guard; the guards exclude each other."""
        return Ternary(
            self.circuit.or_(self.circuit.and_((g, f.holds)) for g, f in pairs),
            self.circuit.or_(self.circuit.and_((g, f.fails)) for g, f in pairs),
        )

    def member(self, value: Symbolic, s: Symbolic) -> Ternary:
        if isinstance(value, Value) and isinstance(s, Value):
            answer = compare.member(value, s, self._work)
            if isinstance(answer, Undefined):
                return Ternary(FALSE, FALSE)
            return self.exact(TRUE if answer else FALSE)
        if isinstance(value, Choice):
            return self.cases([(g, self.member(v, s)) for v, g in value.items.items()])
        if isinstance(s, Choice):
            return self.cases([(g, self.member(value, v)) for v, g in s.items.items()])
        if isinstance(s, LazySet):
            return self.cases([(g, self.member(v, s)) for g, v in self.alternatives(value)])
        if not _setlike(s):
            return Ternary(FALSE, FALSE)
        elements = self.as_set(s).items
        if isinstance(value, Value):
            if value in elements:
                return self.exact(elements[value])
            same = [self.equal(value, e) for e in elements]
            if all(f == Ternary(FALSE, TRUE) for f in same):
                return self.exact(FALSE)
        return self.any_of(
            self.all_of((self.exact(g), self.equal(value, e))) for e, g in elements.items() if g != FALSE
        )


def negate(f: Ternary) -> Ternary:
    return Ternary(f.fails, f.holds)


def _setlike(value: Symbolic) -> bool:
    return isinstance(value, (SymbolicSet, frozenset, LazySet))
