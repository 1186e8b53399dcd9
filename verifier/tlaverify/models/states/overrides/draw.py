"""Random choices.  Elements are numbered without a list, so that some can be drawn from a huge set."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import chain
from math import comb, prod
from random import Random
from typing import Any, Final

from msgspec import Struct

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.lazy import FunctionSet, Interval, Powerset, Product, RecordSet
from tlaverify.models.evaluate.values import LazySet, NoValue, Order, Unlisted, Value, function, to_text
from tlaverify.models.evaluate.work import Work
from tlaverify.models.states.equality import MAX_SET_SIZE
from tlaverify.models.states.problems import SAMPLED

_MAX_OUTCOMES: Final = 100_000
"""The number of combinations of random elements that are tried for one step."""
_SAMPLES: Final = 10
"""The number of combinations that are drawn if there are more."""


class NumberedSet(Struct, frozen=True):
    """A finite set.  ``element`` gives another of its elements for each number below ``size``."""

    size: int
    element: Callable[[int], Value]

    def draw(self, count: int) -> frozenset[Value]:
        """``count`` different elements, which are the same in each run."""
        chance, numbers = Random(0), set[int]()
        # R. Floyd's algorithm; ``Random.sample`` cannot handle more than 2^63 elements.
        for top in range(self.size - count, self.size):
            number = chance.randint(0, top)
            numbers.add(top if number in numbers else number)
        return frozenset(map(self.element, numbers))


def number_elements(s: Value, order: Order) -> NumberedSet:
    """Number the elements of a finite set.  Raises Unlisted if that needs a list which is too long."""
    if isinstance(s, Interval) and isinstance(low := s.low, int) and isinstance(s.high, int):
        return NumberedSet(max(0, s.high - low + 1), lambda number: low + number)
    if isinstance(s, Product | RecordSet):
        return _number_functions({key: number_elements(part, order) for key, part in s.sets().items()})
    if isinstance(s, FunctionSet):
        return _number_functions(dict.fromkeys(_list(s.domain, order), number_elements(s.codomain, order)))
    if type(s) is Powerset:  # its subclass has only some of the subsets
        base = _list(s.base, order)
        return NumberedSet(
            2 ** len(base), lambda bits: frozenset(e for i, e in enumerate(base) if bits >> i & 1)
        )
    elements = _list(s, order)
    return NumberedSet(len(elements), elements.__getitem__)


def _number_functions(ranges: Mapping[Value, NumberedSet]) -> NumberedSet:
    """The functions with a value from each range.  A number has one digit for each argument."""

    def element(number: int) -> Value:
        values = {}
        for argument, choices in ranges.items():
            number, digit = divmod(number, choices.size)
            values[argument] = choices.element(digit)
        return function(values)

    return NumberedSet(prod(choices.size for choices in ranges.values()), element)


def _list(s: Value, order: Order) -> tuple[Value, ...]:
    if isinstance(s, LazySet):
        s = frozenset(compare.each(s, Work(size=MAX_SET_SIZE)))
    if not isinstance(s, frozenset):
        raise Unlisted(f"{to_text(s)} is not a finite set")
    return order.sorted(s)


class RandomChoices:
    """Supplies random values: the middle one of all outcomes, or each in turn under ``all_outcomes``."""

    def __init__(self, order: Order, departures: dict[str, None]) -> None:
        self._order, self._departures = order, departures
        self._planned: list[int] | None = None
        self._sizes: list[int] = []
        self._chance: Random | None = None

    def _pick(self, count: int) -> int:
        """The number of one of ``count`` outcomes."""
        if self._chance is not None:
            return self._chance.randrange(count)
        if self._planned is None:
            return count // 2
        self._sizes.append(count)
        if len(self._planned) < len(self._sizes):
            self._planned.append(0)
        return self._planned[len(self._sizes) - 1] % count

    def roll(self, s: Any) -> Value:
        """``RandomElement(s)``."""
        whole = number_elements(s, self._order)
        if not whole.size:
            raise NoValue("RandomElement of the empty set")
        return whole.element(self._pick(whole.size))

    def subset(self, size: int, s: Any) -> frozenset[Value]:
        """``RandomSubset(size, s)``.  TLC gives the whole set if it is too small."""
        whole = number_elements(s, self._order)
        size = min(size, whole.size)
        if size > MAX_SET_SIZE:
            raise Unlisted("RandomSubset asks for too many elements")
        # The first test saves the second one from calculating with huge numbers.
        if (whole.size > _MAX_OUTCOMES and 0 < size < whole.size) or (comb(whole.size, size) > _MAX_OUTCOMES):
            self._departures[SAMPLED] = None
            return whole.draw(size)
        chosen, start = [], 0
        for missing in range(size, 0, -1):
            start += self._pick(whole.size - start - missing + 1) + 1
            chosen.append(whole.element(start - 1))
        return frozenset(chosen)

    def subsets(self, most: int, average: int, s: Any) -> frozenset[Value]:
        """``RandomSetOfSubsets(most, average, s)``.  TLC draws ``most`` subsets, which may be equal."""
        elements = _list(s, self._order)
        if not 0 <= average <= len(elements) or not 0 <= most <= 2 ** len(elements):
            raise NoValue("RandomSetOfSubsets asks for more than the set has")
        if average in (0, len(elements)):
            return frozenset(frozenset(elements[:average]) for _ in range(most))
        if most * len(elements) >= _MAX_OUTCOMES.bit_length():
            self._departures[SAMPLED] = None
            chance, share = self._chance or Random(0), average / len(elements)
            return frozenset(frozenset(e for e in elements if chance.random() < share) for _ in range(most))
        return frozenset(frozenset(e for e in elements if self._pick(2)) for _ in range(most))

    def all_outcomes(self, generator: Callable[[Any], Iterable[Any]]) -> Callable[[Any], Iterator[Any]]:
        """A generator that runs ``generator`` once for each sequence of rolls, or for some of too many."""

        def outcomes(state: Any) -> Iterator[Any]:
            planned: list[int] = []
            for _ in range(_MAX_OUTCOMES):
                sizes: list[int] = []
                yield from self._rolling(generator, state, (planned, sizes, None))
                if prod(sizes) > _MAX_OUTCOMES:
                    break
                del planned[len(sizes) :]
                while planned and planned[-1] + 1 >= sizes[len(planned) - 1]:
                    planned.pop()
                if not planned:
                    return
                planned[-1] += 1
            self._departures[SAMPLED] = None
            chance = Random(0)  # a state must have the same successors each time
            for _ in range(_SAMPLES):
                yield from self._rolling(generator, state, (planned, [], chance))

        return outcomes

    def _rolling(
        self,
        generator: Callable[[Any], Iterable[Any]],
        state: Any,
        rolls: tuple[list[int], list[int], Random | None],
    ) -> Iterator[Any]:
        """The rolls apply only while the generator runs, because the caller may draw between its results."""
        results = chain.from_iterable(map(generator, [state]))
        while True:
            self._planned, self._sizes, self._chance = rolls
            try:
                result = next(results, None)
            finally:
                self._planned = self._chance = None
            if result is None:
                return
            yield result
