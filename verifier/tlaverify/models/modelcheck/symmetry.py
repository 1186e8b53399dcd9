"""Choose one state of each orbit under SYMMETRY, without computing all its images.

A *signature* is a hash of a value's image, which is computed from the signatures of the parts.  Variable by
variable, only the permutations with the least signature stay.  All states of an orbit have the same images,
so they keep the same ones.  Usually a single permutation is left.  The images that remain are compared
exactly, so equal signatures of different values only cost time.  A sequence is compared item by item.

Source: C. N. Ip and D. L. Dill, "Better verification through symmetry" (1996), section 5.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final, TypeAlias
from zlib import crc32

from tlaverify.models.evaluate.values import ORDER, Function, Value, to_text
from tlaverify.models.states.cells import StatePart
from tlaverify.models.states.memo import Memo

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
        self._kept_by_item: Final = Memo[tuple[Value, _Candidates], _Candidates](
            lambda given: self._keep_least_images(*given), _MAX_CACHED
        )
        # The search extends a history with the least model values first.  So if histories decide, most
        # new states are their own representatives, and need no image.
        self._histories: Final = [part for part in parts if _starts_empty(part)]
        self._filters: Final = [
            (part.field, Memo(partial(self._keep_least, part), _MAX_CACHED))
            for part in parts
            if part not in self._histories
        ]
        self._images: Final = [
            (part.field, Memo(partial(self._image_code, part), _MAX_CACHED)) for part in parts
        ]

    def representative(self, key: int) -> int:
        """The key of an image that is the same for all states of the orbit.  Other parts must be 0."""
        candidates = self._all
        for part in self._histories:  # nearly every state has its own, so a cache would only cost time
            if len(candidates) > 1:
                candidates = self._keep_least(part, (key & part.field.mask, candidates))
        for field, kept in self._filters:
            if len(candidates) == 1:
                break
            candidates = kept[key & field.mask, candidates]
        if 0 in candidates:
            return key
        index = min(candidates)
        return sum([codes[key & field.mask, index] for field, codes in self._images])

    def _keep_least(self, part: StatePart, given: tuple[int, _Candidates]) -> _Candidates:
        """The candidates with one image of the part.  Only the set of all their images decides which."""
        code, candidates = given
        value = part.values[code]
        if type(value) is tuple and not part.entries:
            for item in value:
                candidates = self._kept_by_item[item, candidates]
                if len(candidates) == 1:
                    break
            return candidates
        signatures = self._sign(value)
        least = min(map(signatures.__getitem__, candidates))
        tied = frozenset([index for index in candidates if signatures[index] == least])
        return self._shared[tied] if len(tied) == 1 else self._keep_least_images(value, tied)

    def _keep_least_images(self, value: Value, candidates: _Candidates) -> _Candidates:
        by_image: dict[Value, list[int]] = {}
        for index in candidates:
            by_image.setdefault(self._permute[index](value), []).append(index)
        if len(by_image) > 1:
            candidates = frozenset(by_image[min(by_image, key=ORDER.key)])
        return self._shared[candidates]

    def _image_code(self, part: StatePart, given: tuple[int, int]) -> int:
        code, index = given
        return part.codes[self._permute[index](part.values[code])]

    def _sign(self, value: Value) -> Sequence[int]:
        """The signature under each permutation.  Unlike ``hash``, it is the same in every run."""
        if not isinstance(value, tuple | frozenset | Function) or not value:
            images = [permutation.get(value, value) for permutation in self._group]
            signatures = {image: crc32(to_text(image).encode()) for image in set(images)}
            return [*map(signatures.__getitem__, images)]
        parts = value.items() if isinstance(value, Function) else value
        rows = zip(*map(self._signatures.__getitem__, parts), strict=True)
        return [*map(hash, rows if isinstance(value, tuple) else map(frozenset, rows))]


def _starts_empty(part: StatePart) -> bool:
    return not part.entries and part.values.get(0) == ()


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
