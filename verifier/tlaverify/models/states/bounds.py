"""Bounds on numbers and sequences, so that a system has finitely many states."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Final

from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.values import FiniteFunction, Function, Value, pairs
from tlaverify.models.states.explore import State
from tlaverify.models.states.memo import Memo

_SMALL_NUMERAL_LIMIT: Final = 10
_UNLIMITED_WIDTH: Final = 1_000_000


class StateBounds:
    """A state constraint: all integers are in ``numbers``, and sequences have at most ``longest`` elements.

    width  the maximum length of a tuple that is not used as a sequence.
    """

    def __init__(self, numbers: tuple[int, ...], longest: int, width: int = _UNLIMITED_WIDTH) -> None:
        self.numbers: Final = numbers
        self.longest: Final = longest
        self._longest: Final = max(longest, width)
        self._allowed: Final = frozenset(numbers)
        self._within: Final = Memo(self._has_allowed_parts).__getitem__

    @staticmethod
    def of(
        count: int,
        constants: Mapping[Symbol, Value],
        least: int = 0,
        written: Iterable[int] = (),
        longest: int = 0,
        width: int = _UNLIMITED_WIDTH,
    ) -> StateBounds:
        """Bounds with ``count`` natural numbers, or more if the constants contain larger ones.

        least    the smallest number, 0 or negative.
        written  the numbers in the specification.  They are allowed, and small ones extend the range.
        """
        most = max((n for v in constants.values() for n in numbers_in(v)), default=0)
        most = max((most, *(n for n in written if n < _SMALL_NUMERAL_LIMIT)))
        near = range(least, max(count, most + 1))
        return StateBounds((*near, *sorted(n for n in written if n >= near.stop)), longest or count, width)

    @property
    def wider(self) -> tuple[int, ...]:
        """The range of quantified numbers: the numbers allowed in states, plus one more.

        The additional number exposes formulas that hold for all others only because of the bounds.
        """
        return (*self.numbers, max(self.numbers) + 1)

    def __call__(self, state: State) -> bool:
        # Most values are in the cache, and looking them up without a call takes a third of the time.
        return all(map(self._within, state))

    def _has_allowed_parts(self, value: Value) -> bool:
        if isinstance(value, int):
            return value in self._allowed
        if isinstance(value, Function):
            return all(map(self._within, (*value, *value.values())))
        if type(value) is tuple and len(value) > self._longest:
            return False
        return not isinstance(value, (tuple, frozenset)) or all(map(self._within, value))


def numbers_in(value: Value) -> Iterator[int]:
    """The integers that the value is or contains; for a function, those among its values."""
    if isinstance(value, int):
        yield value
    elif isinstance(value, frozenset):
        for element in value:
            yield from numbers_in(element)
    elif isinstance(value, FiniteFunction):
        for part in pairs(value).values():
            yield from numbers_in(part)
