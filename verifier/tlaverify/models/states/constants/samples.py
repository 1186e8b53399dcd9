"""A few values of each sort, as candidates for constants."""

import itertools
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from tlaverify.models.evaluate.sorts import Sort
from tlaverify.models.evaluate.values import FiniteFunction, Value, boolean, function, pairs

_MAX_SAMPLES: Final = 500


class Samples:
    """Makes values from the numbers up to ``size`` and from the elements of known sets.

    carriers  the elements of these sets, by the identity of the elements' sort.
    numbers   the values of other constants, which are tried as lengths of functions and sequences.
    """

    def __init__(
        self, size: int, carriers: Mapping[int, Sequence[Sequence[Value]]], numbers: Iterable[int] = ()
    ) -> None:
        self._size, self._carriers = size, carriers
        self._lengths = tuple(dict.fromkeys((*numbers, size)))

    def of(self, sort: Sort) -> Iterator[Value]:
        """At most 500 values of the sort, the simplest first."""
        return itertools.islice(self._all(sort.representative, 3), _MAX_SAMPLES)

    def sets_of(self, element: Sort) -> Iterator[Value]:
        """Sample sets of this sort. The first set of pairs has no loops, as most are graph edges."""
        items = list(itertools.islice(self._all(element.representative, 3), 20))
        yield frozenset(v for v in items if not _repeats(v))
        yield frozenset(items)
        yield from itertools.islice(self._subsets(items), _MAX_SAMPLES)

    def _all(self, sort: Sort, depth: int) -> Iterator[Value]:
        sort = sort.representative
        if id(sort) in self._carriers:
            yield from dict.fromkeys(e for carrier in self._carriers[id(sort)] for e in carrier)
        elif sort.shape == "integer":
            yield from (*range(1, self._size + 1), 0)
        elif sort.shape == "Boolean":
            yield from (boolean(True), boolean(False))
        elif sort.shape == "string":
            yield "a"
        elif depth:
            yield from self._made(sort, depth - 1)

    def _made(self, sort: Sort, depth: int) -> Iterator[Value]:
        if sort.shape == "set":
            yield from self._subsets(list(itertools.islice(self._all(sort.parts[0], depth), 8)))
        elif sort.shape == "tuple":
            yield from (tuple(row) for row in self._rows(sort.parts, depth))
        elif sort.shape == "record":
            names = sorted(sort.fields)
            for row in self._rows([sort.fields[n] for n in names], depth):
                yield function(dict(zip(names, row, strict=True)))
        elif sort.shape == "function":
            values = list(itertools.islice(self._all(sort.parts[1], depth), 8))
            relation = sort.parts[1].representative.shape == "Boolean"
            domains = self._domains(sort.parts[0], depth)
            made = [_relation(d) if relation else iter(()) for d in domains]
            made += [_functions(d, values) for d in domains]
            yield from (f for row in itertools.zip_longest(*made) for f in row if f is not None)

    def _domains(self, argument: Sort, depth: int) -> list[Sequence[Value]]:
        """The domains to try for functions.

        For numbers, these are ``1..n`` and ``0..n-1``, then all known numbers.  For elements, these are all
        known elements, then each known set.
        """
        known = list(itertools.islice(self._all(argument, depth), 20))
        carriers = self._carriers.get(id(argument.representative), ())
        if len(carriers) > 1:
            return [known, *carriers]
        if argument.representative.shape != "integer" or id(argument.representative) in self._carriers:
            return [known]
        ranges = (range(first, first + n) for n in self._lengths for first in (1, 0))
        return [*ranges, known]

    def _rows(self, sorts: Sequence[Sort], depth: int) -> Iterable[tuple[Value, ...]]:
        return itertools.product(*(list(itertools.islice(self._all(s, depth), 8)) for s in sorts))

    @staticmethod
    def _subsets(items: Sequence[Value]) -> Iterator[Value]:
        """All subsets, large ones first."""
        for n in range(len(items), -1, -1):
            yield from map(frozenset, itertools.combinations(items, n))


def _relation(arguments: Sequence[Value]) -> Iterator[Value]:
    """The relation that holds between all pairs of different elements."""
    yield function({a: boolean(not _repeats(a)) for a in arguments})


def _functions(arguments: Sequence[Value], values: Sequence[Value]) -> Iterator[Value]:
    """Functions with these arguments.  Injective ones come first, because many constants are identifiers.

    If there are fewer values than arguments, the first function uses each value in turn.
    """
    in_turn = [tuple(values[i % len(values)] for i in range(len(arguments)))] if values else []
    rows = itertools.chain(
        in_turn if len(values) < len(arguments) else (),
        itertools.permutations(values, len(arguments)),
        itertools.product(values, repeat=len(arguments)),
    )
    yield from (function(dict(zip(arguments, row, strict=True))) for row in rows)


def _repeats(value: Value) -> bool:
    """Whether the value is a tuple with a repeated component, such as a loop in a graph."""
    return isinstance(value, FiniteFunction) and len(set(pairs(value).values())) < len(pairs(value))
