"""Lazy sets of all values of one form: Nat, Int, SUBSET S, [S -> T], S \\X T, Seq(S) ...

Each is given by its membership test.  Finite ones can be enumerated, too.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import chain, combinations, islice, product
from typing import Final

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.compare import MAX_SAMPLES, outside, size_of, some
from tlaverify.models.evaluate.kleene import all_of, both, negate
from tlaverify.models.evaluate.symbolic import Ray, int_less
from tlaverify.models.evaluate.values import (
    FiniteFunction,
    LazyFunction,
    LazySet,
    Truth,
    Undecided,
    Undefined,
    Value,
    domain,
    function,
    pairs,
    to_text,
)
from tlaverify.models.evaluate.work import Work


@dataclass(frozen=True, slots=True)
class _Numbers(LazySet):
    """Nat, Int or Real, according to ``name``."""

    name: str

    def __repr__(self) -> str:
        return self.name

    def contains(self, value: Value, work: Work) -> Truth:
        if isinstance(value, int):
            return value >= 0 if self.name == "Nat" else True
        if isinstance(value, Ray):
            return value.above(-1) if self.name == "Nat" else True
        return outside(value, self, work)

    def samples(self, work: Work) -> Iterator[Value]:
        return (n for n in work.ints if n >= 0 or self.name != "Nat")

    def rays(self) -> tuple[int, ...] | None:
        return {"Nat": (1,), "Int": (1, -1)}.get(self.name)

    def inside(self, other: Value, work: Work) -> bool:
        return self != REAL and other in (INT, REAL)


NAT: Final = _Numbers("Nat")
INT: Final = _Numbers("Int")
REAL: Final = _Numbers("Real")


@dataclass(frozen=True, slots=True)
class _Strings(LazySet):
    def __repr__(self) -> str:
        return "STRING"

    def contains(self, value: Value, work: Work) -> Truth:
        return True if isinstance(value, str) else outside(value, self, work)

    def samples(self, work: Work) -> Iterator[Value]:
        return iter(("", "a", "b", "ab"))


STRING: Final = _Strings()


@dataclass(frozen=True, slots=True)
class Interval(LazySet):
    """``low..high`` if it is large, or if a bound is symbolic."""

    low: Value
    high: Value

    def __repr__(self) -> str:
        return f"{to_text(self.low)}..{to_text(self.high)}"

    def contains(self, value: Value, work: Work) -> Truth:
        if isinstance(value, (int, Ray)):
            return both(negate(int_less(value, self.low)), negate(int_less(self.high, value)))
        return outside(value, self, work)

    def size(self) -> int | None:
        if isinstance(self.low, int) and isinstance(self.high, int):
            return max(0, self.high - self.low + 1)
        return None

    def each(self, work: Work) -> Iterable[Value]:
        if not isinstance(self.low, int) or not isinstance(self.high, int):
            raise Undecided("an interval whose bound is not a fixed number")
        self.limit(work)
        return range(self.low, self.high + 1)

    def samples(self, work: Work) -> Iterator[Value]:
        ends = [b for b in (self.low, self.high) if isinstance(b, int)]
        return (x for x in chain(ends, work.ints) if self.contains(x, work) is True)

    def rays(self) -> tuple[int, ...] | None:
        return (1, -1)


@dataclass(frozen=True)  # with slots, a subclass could not set attributes of its own
class Powerset(LazySet):
    """``SUBSET base``."""

    base: Value

    def __repr__(self) -> str:
        return f"SUBSET {to_text(self.base)}"

    def contains(self, value: Value, work: Work) -> Truth:
        if compare.is_set(value):
            return compare.subset(value, self.base, work)
        return outside(value, self, work)

    def size(self) -> int | None:
        size = size_of(self.base)
        return None if size is None else 1 << min(size, 64)

    def each(self, work: Work) -> Iterable[Value]:
        self.limit(work)
        return self._subsets(tuple(compare.each(self.base, work)))

    def samples(self, work: Work) -> Iterator[Value]:
        yield from islice(self._subsets(tuple(some(self.base, work, 4))), MAX_SAMPLES)
        yield self.base

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return Powerset(change(self.base))

    def inside(self, other: Value, work: Work) -> bool:
        return isinstance(other, Powerset) and compare.subset(self.base, other.base, work) is True

    @staticmethod
    def _subsets(base: tuple[Value, ...]) -> Iterator[Value]:
        return chain.from_iterable(map(frozenset, combinations(base, n)) for n in range(len(base) + 1))


def _functions(arguments: Collection[Value], columns: Iterable[Iterable[Value]]) -> Iterator[Value]:
    """The functions that give each argument one of the values in its column."""
    return (function(zip(arguments, row, strict=True)) for row in product(*columns))


@dataclass(frozen=True, slots=True)
class FunctionSet(LazySet):
    """``[domain -> codomain]``."""

    domain: Value
    codomain: Value

    def __repr__(self) -> str:
        return f"[{to_text(self.domain)} -> {to_text(self.codomain)}]"

    def contains(self, value: Value, work: Work) -> Truth:
        if isinstance(value, FiniteFunction):
            inside = (compare.member(v, self.codomain, work) for v in pairs(value).values())
            return all_of(chain([compare.equal(domain(value), self.domain, work)], inside))
        if isinstance(value, LazyFunction):

            def fits(x: Value) -> Truth:
                y = value.call(x)
                return y if isinstance(y, Undefined) else compare.member(y, self.codomain, work)

            same = compare.equal(value.domain, self.domain, work)
            return same if same is not True else compare.for_all(value.domain, fits, work)
        return outside(value, self, work)

    def size(self) -> int | None:
        arguments, values = size_of(self.domain), size_of(self.codomain)
        if arguments == 0:
            return 1
        return None if arguments is None or values is None else int(max(values, 1) ** min(arguments, 64))

    def each(self, work: Work) -> Iterable[Value]:
        self.limit(work)
        arguments = compare.distinct(tuple(compare.each(self.domain, work)), work)
        if isinstance(arguments, Undefined):
            raise Undecided(arguments.reason)
        values = tuple(compare.each(self.codomain, work)) if arguments else ()
        return _functions(arguments, [values] * len(arguments))

    def samples(self, work: Work) -> Iterator[Value]:
        few = some(self.codomain, work, 4)
        arguments = compare.elements(self.domain, work)
        if isinstance(arguments, Undefined):
            return (LazyFunction(self.domain, lambda _, v=v: v) for v in few)  # type: ignore[misc]
        once = compare.distinct(arguments, work)
        if isinstance(once, Undefined):
            return iter(())
        return islice(_functions(once, [few] * len(once)), MAX_SAMPLES)

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return FunctionSet(change(self.domain), change(self.codomain))

    def inside(self, other: Value, work: Work) -> bool:
        return (
            isinstance(other, FunctionSet)
            and compare.equal(self.domain, other.domain, work) is True
            and compare.subset(self.codomain, other.codomain, work) is True
        )


class _Fields(LazySet):
    """Functions with finitely many arguments, and a set of values for each of them."""

    __slots__ = ()

    def sets(self) -> Mapping[Value, Value]:
        """The set of values for each argument."""
        raise NotImplementedError

    def contains(self, value: Value, work: Work) -> Truth:
        if isinstance(value, LazyFunction):
            return Undefined("a large function")
        if not isinstance(value, FiniteFunction):
            return outside(value, self, work)
        sets = self.sets()
        same = compare.equal(domain(value), frozenset(sets), work)
        if same is not True:
            return same
        items = pairs(value)
        return all_of(compare.member(items[k], s, work) for k, s in sets.items())

    def size(self) -> int | None:
        out: int | None = 1
        for size in map(size_of, self.sets().values()):
            if size == 0:
                return 0
            out = None if out is None or size is None else out * size
        return out

    def each(self, work: Work) -> Iterable[Value]:
        if self.size() == 0:
            return ()
        self.limit(work)
        sets = self.sets()
        keys = work.order.sorted(frozenset(sets))  # the first field in this order changes last
        return _functions(keys, [compare.each(sets[key], work) for key in keys])

    def samples(self, work: Work) -> Iterator[Value]:
        sets = self.sets()
        return islice(_functions(sets, [some(s, work, 4) for s in sets.values()]), MAX_SAMPLES)

    def inside(self, other: Value, work: Work) -> bool:
        if not isinstance(other, _Fields) or (sets := other.sets()).keys() != self.sets().keys():
            return False
        return all(compare.subset(s, sets[k], work) is True for k, s in self.sets().items())


@dataclass(frozen=True, slots=True)
class Product(_Fields):
    """``S1 \\X ... \\X Sn``."""

    factors: tuple[Value, ...]

    def __repr__(self) -> str:
        return " \\X ".join(f"({to_text(f)})" for f in self.factors)

    def sets(self) -> Mapping[Value, Value]:
        return dict(enumerate(self.factors, 1))

    def each(self, work: Work) -> Iterable[Value]:
        if self.size() == 0:
            return ()
        self.limit(work)
        return product(*(compare.each(factor, work) for factor in self.factors))  # its rows are the tuples

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return Product(tuple(map(change, self.factors)))


@dataclass(frozen=True, slots=True)
class RecordSet(_Fields):
    """``[f1 : S1, ..., fn : Sn]``; the fields are in alphabetical order."""

    fields: tuple[tuple[str, Value], ...]

    def __repr__(self) -> str:
        return "[" + ", ".join(f"{f} : {to_text(s)}" for f, s in self.fields) + "]"

    def sets(self) -> Mapping[Value, Value]:
        return dict(self.fields)

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return RecordSet(tuple((f, change(s)) for f, s in self.fields))


@dataclass(frozen=True, slots=True)
class Sequences(LazySet):
    """``Seq(base)``, short sequences first.  ``longest`` is the largest length, None for no limit."""

    base: Value
    longest: int | None = None

    def __repr__(self) -> str:
        return f"Seq({to_text(self.base)})"

    def contains(self, value: Value, work: Work) -> Truth:
        if isinstance(value, LazyFunction):
            return Undefined("a large function")
        if not isinstance(value, FiniteFunction):
            return outside(value, self, work)
        inside = (compare.member(v, self.base, work) for v in pairs(value).values())
        indices = frozenset[Value](range(1, len(value) + 1))
        return all_of(chain([compare.equal(domain(value), indices, work)], inside))

    def size(self) -> int | None:
        size = size_of(self.base)
        if size == 0:
            return 1
        return None if size is None or self.longest is None else sum(size**n for n in range(self.longest + 1))

    def each(self, work: Work) -> Iterable[Value]:
        self.limit(work)
        base = tuple(compare.each(self.base, work))
        return chain.from_iterable(product(base, repeat=n) for n in range((self.longest or 0) + 1))

    def samples(self, work: Work) -> Iterator[Value]:
        few = some(self.base, work, 4)
        return chain.from_iterable(product(few, repeat=n) for n in range(3))

    def inside(self, other: Value, work: Work) -> bool:
        return isinstance(other, Sequences) and compare.subset(self.base, other.base, work) is True
