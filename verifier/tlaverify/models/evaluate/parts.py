r"""Lazy unions, parts and images of other sets: S \cup T, S \ T, {x \in S : P}, {e : x \in S} ..."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import chain

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.compare import size_of, some
from tlaverify.models.evaluate.kleene import all_of, any_of, both, negate
from tlaverify.models.evaluate.lazy import Powerset
from tlaverify.models.evaluate.symbolic import Horizon, Ray
from tlaverify.models.evaluate.values import (
    LazySet,
    Truth,
    Undecided,
    Undefined,
    Unlisted,
    Unpicklable,
    Value,
    to_text,
)
from tlaverify.models.evaluate.work import Work


@dataclass(frozen=True, slots=True)
class Cup(LazySet):
    """``left \\cup right``."""

    left: Value
    right: Value

    def __repr__(self) -> str:
        return f"({to_text(self.left)} \\cup {to_text(self.right)})"

    def contains(self, value: Value, work: Work) -> Truth:
        return any_of(compare.member(value, s, work) for s in (self.left, self.right))

    def size(self) -> int | None:
        left, right = size_of(self.left), size_of(self.right)
        return None if left is None or right is None else left + right

    def each(self, work: Work) -> Iterable[Value]:
        # In a chain of unions, a part that is too large should fail before the earlier ones are listed.
        right = compare.each(self.right, work)
        both_sets = chain(compare.each(self.left, work), right)
        return work.order.sorted(frozenset(both_sets))

    def samples(self, work: Work) -> Iterator[Value]:
        return chain(some(self.right, work), some(self.left, work))

    def for_all(self, test: Callable[[Value], Truth], work: Work) -> Truth | None:
        return all_of(compare.for_all(s, test, work) for s in (self.left, self.right))

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return Cup(change(self.left), change(self.right))

    def rays(self) -> tuple[int, ...] | None:
        left, right = compare.rays(self.left), compare.rays(self.right)
        return None if left is None or right is None else tuple(sorted({*left, *right}, reverse=True))

    def inside(self, other: Value, work: Work) -> bool:
        return all(compare.subset(s, other, work) is True for s in (self.left, self.right))

    def includes(self, other: Value, work: Work) -> bool:
        return compare.included(other, self.left, work) or compare.included(other, self.right, work)


class Part(LazySet):
    """The elements of ``base`` for which ``keeps`` holds."""

    __slots__ = ()
    base: Value

    def keeps(self, value: Value, work: Work) -> Truth:
        raise NotImplementedError

    def contains(self, value: Value, work: Work) -> Truth:
        inside = compare.member(value, self.base, work)
        return both(inside, self.keeps(value, work)) if inside is not False else False

    def size(self) -> int | None:
        return size_of(self.base)

    def each(self, work: Work) -> Iterable[Value]:
        for x in self.bounded(work) if size_of(self.base) is None else compare.each(self.base, work):
            keep = self.keeps(x, work)
            if isinstance(keep, Undefined):
                raise Undecided(keep.reason)
            if keep:
                yield x

    def bounded(self, work: Work) -> Iterable[Value]:
        """Return a finite subset of an infinite ``base`` that contains all the kept elements.

        This works for sets of integers (see ``symbolic.py``). Otherwise it raises Undecided.
        """
        signs = self.rays()
        horizon = Horizon()
        if signs is None or any(self.contains(Ray(horizon, (0, s)), work) is not False for s in signs):
            raise Undecided(f"{self!r} may be infinite")
        if horizon.bound > work.size:
            raise Unlisted(f"{self!r} has too many elements")
        for n in range(-horizon.bound, horizon.bound + 1):
            inside = compare.member(n, self.base, work)
            if isinstance(inside, Undefined):
                raise Undecided(inside.reason)
            if inside:
                yield n

    def samples(self, work: Work) -> Iterator[Value]:
        return (x for x in some(self.base, work) if self.keeps(x, work) is True)

    def rays(self) -> tuple[int, ...] | None:
        return compare.rays(self.base)

    def inside(self, other: Value, work: Work) -> bool:
        return compare.included(self.base, other, work)


@dataclass(frozen=True, eq=False)  # with slots, a subclass could not set attributes of its own
class Filter(Part, Unpicklable):
    """``{x \\in base : test(x)}``."""

    base: Value
    test: Callable[[Value], Truth]

    def __repr__(self) -> str:
        return f"{{x \\in {to_text(self.base)} : ...}}"

    def keeps(self, value: Value, work: Work) -> Truth:
        return self.test(value)

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return Filter(change(self.base), self.test)


@dataclass(frozen=True, slots=True)
class CapOrDiff(Part):
    """``base \\cap other`` if ``is_cap``, else ``base \\ other``."""

    base: Value
    other: Value
    is_cap: bool

    def __repr__(self) -> str:
        operator = "\\cap" if self.is_cap else "\\"
        return f"({to_text(self.base)} {operator} {to_text(self.other)})"

    def keeps(self, value: Value, work: Work) -> Truth:
        inside = compare.member(value, self.other, work)
        return inside if self.is_cap else negate(inside)

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return CapOrDiff(change(self.base), self.other, self.is_cap)


@dataclass(frozen=True, slots=True)
class BigUnion(LazySet):
    """``UNION family`` if the family or one of its elements is a lazy set."""

    family: Value

    def __repr__(self) -> str:
        return f"UNION {to_text(self.family)}"

    def contains(self, value: Value, work: Work) -> Truth:
        if isinstance(self.family, Powerset):
            return compare.member(value, self.family.base, work)
        return negate(compare.for_all(self.family, lambda s: negate(compare.member(value, s, work)), work))

    def size(self) -> int | None:
        sizes = [size_of(s) for s in self.family] if isinstance(self.family, frozenset) else [None]
        return None if None in sizes else sum(s for s in sizes if s is not None)

    def each(self, work: Work) -> Iterable[Value]:
        family = compare.each(self.family, work)
        return work.order.sorted(frozenset(chain.from_iterable(compare.each(s, work) for s in family)))

    def samples(self, work: Work) -> Iterator[Value]:
        return (x for s in some(self.family, work, 6) for x in some(s, work, 6))

    def for_all(self, test: Callable[[Value], Truth], work: Work) -> Truth | None:
        return compare.for_all(self.family, lambda s: compare.for_all(s, test, work), work)

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        family = change(self.family)
        return BigUnion(frozenset(map(change, family)) if isinstance(family, frozenset) else family)


@dataclass(frozen=True, eq=False)  # with slots, a subclass could not set attributes of its own
class Image(LazySet, Unpicklable):
    r"""``{call(x) : x \in sources}``, where the sources may be infinite."""

    sources: Value
    call: Callable[[Value], Value | Undefined]

    def __repr__(self) -> str:
        return f"{{e : x \\in {to_text(self.sources)}}}"

    def contains(self, value: Value, work: Work) -> Truth:
        def other(x: Value) -> Truth:
            y = self.call(x)
            return y if isinstance(y, Undefined) else negate(compare.equal(value, y, work))

        return negate(compare.for_all(self.sources, other, work))

    def size(self) -> int | None:
        return size_of(self.sources)

    def each(self, work: Work) -> Iterable[Value]:
        table = compare.values_at(compare.each(self.sources, work), self.call)
        if isinstance(table, Undefined):
            raise Undecided(table.reason)
        return work.order.sorted(frozenset(table.values()))

    def samples(self, work: Work) -> Iterator[Value]:
        return (y for x in some(self.sources, work) if not isinstance(y := self.call(x), Undefined))

    def for_all(self, test: Callable[[Value], Truth], work: Work) -> Truth | None:
        def of_value(x: Value) -> Truth:
            y = self.call(x)
            return y if isinstance(y, Undefined) else test(y)

        return compare.for_all(self.sources, of_value, work)

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        return Image(change(self.sources), self.call)
