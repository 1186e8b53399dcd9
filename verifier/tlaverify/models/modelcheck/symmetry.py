"""Choose one state of each orbit under SYMMETRY, without computing all its images.

A *signature* is a hash of a value's image, which is computed from the signatures of the parts.  Variable by
variable, only the permutations with the least signature stay.  All states of an orbit have the same images,
so they keep the same ones.  Usually a single permutation is left.  The images that remain are compared
exactly, so equal signatures of different values only cost time.

Source: C. N. Ip and D. L. Dill, "Better verification through symmetry" (1996), section 5.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final, TypeAlias
from zlib import crc32

from tlaverify.models.evaluate.values import Function, Value, to_text
from tlaverify.models.states.cells import Memo, StatePart

Permutation: TypeAlias = "Mapping[Value, Value]"
_Candidates: TypeAlias = frozenset[int]
"""The indices of some permutations."""

_MAX_CACHED: Final = 20_000
_MAX_SIGNATURES: Final = 500_000
"""The numbers in the cache of signatures; about 20 MiB."""


class Orbits:
    """The orbits of the given parts of a state.  The ``group`` begins with the identity."""

    def __init__(self, group: Sequence[Permutation], parts: Sequence[StatePart]) -> None:
        self._group: Final = group
        self._all: Final = frozenset(range(len(group)))
        self._shared: Final = Memo[_Candidates, _Candidates](lambda candidates: candidates, _MAX_CACHED)
        self._signatures: Final = Memo(self._sign, _MAX_SIGNATURES // len(group))
        self._permute: Final = [
            _permuting(permutation, _MAX_SIGNATURES // len(group)) for permutation in group
        ]
        self._filters: Final = [
            (part.field, Memo(partial(self._keep_least, part), _MAX_CACHED)) for part in parts
        ]
        self._images: Final = [
            (part.field, Memo(partial(self._image_codes, part), _MAX_CACHED)) for part in parts
        ]

    def representative(self, key: int) -> int:
        """The key of an image that is the same for all states of the orbit."""
        candidates = self._all
        for field, kept in self._filters:
            candidates = kept[key & field.mask, candidates]
            if len(candidates) == 1:
                break
        columns = [codes[key & field.mask, candidates] for field, codes in self._images]
        return min(map(sum, zip(*columns, strict=True)))

    def _keep_least(self, part: StatePart, given: tuple[int, _Candidates]) -> _Candidates:
        code, candidates = given
        signatures = self._sign(part.values[code])
        least = min(map(signatures.__getitem__, candidates))
        return self._shared[frozenset([index for index in candidates if signatures[index] == least])]

    def _image_codes(self, part: StatePart, given: tuple[int, _Candidates]) -> list[int]:
        code, candidates = given
        value = part.values[code]
        return [part.codes[self._permute[index](value)] if index else code for index in sorted(candidates)]

    def _sign(self, value: Value) -> Sequence[int]:
        """The signature under each permutation.  Unlike ``hash``, it is the same in every run."""
        if not isinstance(value, tuple | frozenset | Function) or not value:
            return [crc32(to_text(images.get(value, value)).encode()) for images in self._group]
        parts = value.items() if isinstance(value, Function) else value
        rows = zip(*map(self._signatures.__getitem__, parts), strict=True)
        return [*map(hash, rows if isinstance(value, tuple) else map(frozenset, rows))]


def _permuting(permutation: Permutation, room: int) -> Callable[[Value], Value]:
    """A function that applies the permutation to all model values inside a value."""

    def permute(value: Value) -> Value:
        if isinstance(value, Function):
            image = Function(zip(map(of_part, value), map(of_part, value.values()), strict=True))
            image.known_hash = None
            return image
        if isinstance(value, tuple | frozenset):
            return type(value)(map(of_part, value))
        return permutation.get(value, value)

    of_part = Memo(permute, min(room, _MAX_CACHED)).__getitem__
    return permute
