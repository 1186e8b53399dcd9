r"""The sets ``{x \in S : P}`` and ``{e : x \in S}`` in generated code, where S may be infinite.

Generated code cannot reason about infinite sets as the evaluator does (``symbolic.py``).  Therefore it asks
the evaluator for the whole set.
"""

from collections.abc import Callable, Iterable, Iterator
from itertools import combinations
from math import comb

from tlaverify.models.evaluate import compare, parts
from tlaverify.models.evaluate.compare import size_of
from tlaverify.models.evaluate.lazy import Powerset, Product
from tlaverify.models.evaluate.values import Truth, Value
from tlaverify.models.evaluate.work import Work

Exact = Callable[[], frozenset[Value]]
"""Computes the explicit set.  Raises Undecided."""


class Selection(parts.Filter):
    r"""The set {x \in S : P}. Its elements are cached after the first complete enumeration."""

    __slots__ = ("_exact", "_listed")

    def __init__(self, base: Value, test: Callable[[Value], Truth], exact: Exact | None = None) -> None:
        super().__init__(base, test)
        self._exact = exact
        self._listed: list[Value] | None = None

    def each(self, work: Work) -> Iterable[Value]:
        if self._listed is not None:
            return self._listed
        if self._exact is None or size_of(self.base) is not None:
            return self._listing(work)
        return work.order.sorted(self._exact())

    def _listing(self, work: Work) -> Iterator[Value]:
        listed = []
        for element in super().each(work):
            listed.append(element)
            yield element
        self._listed = listed


class SubsetsOfSize(Powerset):
    """``SUBSET base``, but iteration yields only the subsets with ``count`` elements."""

    __slots__ = ("_count",)

    def __init__(self, base: Value, count: int) -> None:
        super().__init__(base)
        self._count = count

    def size(self) -> int | None:
        size = size_of(self.base)
        return None if size is None else comb(size, max(0, self._count))

    def each(self, work: Work) -> Iterable[Value]:
        self.limit(work)
        elements = tuple(compare.each(self.base, work))
        return map(frozenset, combinations(elements, self._count) if self._count >= 0 else ())


class ImageWithMembership(parts.Image):
    r"""{e : x \in S, y \in T}; ``member`` tests whether a value is an element."""

    __slots__ = ("_exact", "_member")

    def __init__(
        self,
        sets: tuple[Value, ...],
        call: Callable[..., Value],
        member: Callable[[Value], bool],
        exact: Exact,
    ) -> None:
        if len(sets) == 1:
            super().__init__(sets[0], call)
        else:
            super().__init__(Product(sets), lambda row: call(*row))  # type: ignore[misc]
        self._member, self._exact = member, exact

    def contains(self, value: Value, work: Work) -> Truth:
        return self._member(value)

    def each(self, work: Work) -> Iterable[Value]:
        return super().each(work) if size_of(self.sources) is not None else work.order.sorted(self._exact())
