"""The one list of the sizes that are tried beside a given one.  Nothing here builds an instance.

Walks look for violations in them, and IC3 and the learners for the failures of lemmas.  Each takes the kinds
of change that it can afford.
"""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from enum import Enum, auto
from typing import Final

from msgspec import Struct

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol

_SMALL: Final = 2
_MANY: Final = 5
"""The next size after three at which a majority changes."""
_STRETCH: Final = 3
"""A number grows by this factor, so that even a logarithm of it grows."""
LARGEST: Final = 12
"""Only walks can afford it.  It reveals the bugs of a number that is coded in a few bits."""


class SizeKind(Enum):
    """What the size of a constant means."""

    SET = auto()
    """The number of its elements."""
    COUNT = auto()
    """Its value, which stands for a set, as N does in ``1..N``."""
    NUMBER = auto()
    """Its value."""
    SWITCH = auto()
    """Which of its few values it takes."""


type SizeKinds = Mapping[Symbol, SizeKind]


class Sizes(Struct, frozen=True):
    """The size of an instance.

    constants  see ``SizeKind``.
    numbers    bounds the numbers in states.
    length     bounds the sequences; 0 if it is no size of its own.
    other      whether to take the second choice for families of sets (``small_instances``).
    """

    constants: tuple[tuple[Symbol, int], ...]
    numbers: int = 0
    length: int = 0
    other: bool = False

    def resize(self, sizes: Mapping[Symbol, int]) -> Sizes:
        return replace(self, constants=tuple((c, sizes.get(c, size)) for c, size in self.constants))

    def change(self, constants: Container[Symbol], function: Callable[[int], int]) -> Sizes:
        return self.resize({c: function(size) for c, size in self.constants if c in constants})


class SizeChange(Enum):
    """From the smallest instances to the largest."""

    ZERO = auto()
    """One number is 0, or -1.  The assumptions usually exclude that."""
    EMPTY = auto()
    """One set is empty."""
    SINGLE = auto()
    """One set has a single element, or one number is 1.  That refutes many lemmas of the form "not all"."""
    MODE = auto()
    """One switch has its next value."""
    MORE_NUMBERS = auto()
    LONGER = auto()
    ONE_MORE = auto()
    """For one constant.  A lemma that is learned with three elements may say "at most three"."""
    ALL_MORE = auto()
    """One more, and then two more, for all sets."""
    UNEVEN = auto()
    """One size is large, and the others are small."""
    LARGE = auto()


def vary_sizes(base: Sizes, kinds: SizeKinds, changes: Container[SizeChange]) -> list[Sizes]:
    """The other sizes that these changes lead to, in the order of ``SizeChange``."""
    found = (sizes for change, sizes in _list_changes(base, kinds) if change in changes and sizes != base)
    return list(dict.fromkeys(found))


def select_constants(kinds: SizeKinds, *wanted: SizeKind) -> list[Symbol]:
    return [constant for constant, kind in kinds.items() if kind in wanted]


def _list_changes(base: Sizes, kinds: SizeKinds) -> Iterator[tuple[SizeChange, Sizes]]:
    own = dict(base.constants)
    sets = select_constants(kinds, SizeKind.SET)
    growing = select_constants(kinds, SizeKind.SET, SizeKind.COUNT)
    numbers = select_constants(kinds, SizeKind.COUNT, SizeKind.NUMBER)
    plain = select_constants(kinds, SizeKind.NUMBER)
    sized = [constant for constant in kinds if kinds[constant] is not SizeKind.SWITCH]

    def shrink(change: SizeChange, constants: Iterable[Symbol], size: int) -> list[tuple[SizeChange, Sizes]]:
        return [(change, base.resize({constant: size})) for constant in constants if size < own[constant]]

    yield from shrink(SizeChange.ZERO, numbers, 0)
    yield from shrink(SizeChange.ZERO, numbers, -1)
    yield from shrink(SizeChange.EMPTY, sets, 0)
    yield from shrink(SizeChange.SINGLE, sized, 1)
    for switch in select_constants(kinds, SizeKind.SWITCH):
        yield SizeChange.MODE, base.resize({switch: own[switch] + 1})
    yield SizeChange.MORE_NUMBERS, replace(base, numbers=base.numbers + 1)
    yield SizeChange.LONGER, replace(base, length=base.length + 1)
    for constant in sized:
        yield SizeChange.ONE_MORE, base.resize({constant: own[constant] + 1})
    yield SizeChange.ALL_MORE, base.change(growing, lambda size: size + 1)
    yield SizeChange.ALL_MORE, base.change(growing, lambda size: size + 2)

    small = base.change(growing, lambda size: min(size, _SMALL))
    for constant in growing:
        yield SizeChange.UNEVEN, small.resize({constant: _MANY})
    for constant in plain:
        if 0 < own[constant] <= LARGEST:
            ones = dict.fromkeys(plain, 1)
            yield SizeChange.UNEVEN, base.resize(ones | {constant: _STRETCH * own[constant]})
    if base.numbers:
        # With only one more number, a step from the old largest one would end at the new bound.
        yield SizeChange.UNEVEN, replace(small, numbers=base.numbers + 2)
    yield SizeChange.LARGE, base.resize(dict.fromkeys(numbers, _SMALL + 1) | dict.fromkeys(sets, _MANY))
    yield SizeChange.LARGE, base.resize(dict.fromkeys(sized, LARGEST))
