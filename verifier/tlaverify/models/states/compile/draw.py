"""Number the elements of a set without listing them, so that some can be drawn from a huge one."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from math import prod
from random import Random

from tlaverify.kernel.dataclass import dataclass
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.lazy import FunctionSet, Interval, Powerset, Product, RecordSet
from tlaverify.models.evaluate.values import LazySet, Order, Unlisted, Value, function, to_text
from tlaverify.models.evaluate.work import Work
from tlaverify.models.states.compile.equality import MAX_SET_SIZE


@dataclass(frozen=True, slots=True)
class NumberedSet:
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
