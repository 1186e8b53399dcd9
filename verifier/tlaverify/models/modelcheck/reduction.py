"""SYMMETRY and VIEW: which states count as the same.

The exploration keeps real states and only compares their fingerprints, so each trace is a behaviour.

Source: L. Lamport, "Specifying Systems", sections 14.3.3 and 14.3.4.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import Final

from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.values import FiniteFunction, Function, Model, Value, pairs
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.space import BITS, FIELD, StateSpace
from tlaverify.models.states.problems import NotExplored

_MAX_GROUP_SIZE: Final = 1_000
"""A fingerprint applies every permutation. With 13,824 of them, 625 initial states took over five minutes."""
_MAX_CACHED_VALUES: Final = 20_000


def without_large_symmetry(model: FiniteModel) -> FiniteModel:
    """Drop a SYMMETRY whose group is too large. The exploration then finds more states, but much faster."""
    with suppress(NotExplored):  # ``fingerprints`` reports an invalid SYMMETRY
        if model.symmetry is not None and len(_group(model.instance.value(model.symmetry))) > _MAX_GROUP_SIZE:
            return replace(model, symmetry=None)
    return model


def fingerprints(space: StateSpace, symmetry: Term | None, view: Term | None) -> Callable[[int], int]:
    """A function that maps the keys of states that count as the same to one number.  Raises NotExplored."""
    group = [_permuting(p) for p in _group(space.instance.value(symmetry) if symmetry else frozenset())]
    if view is not None:
        value_of = space.evaluator(view, formula=False)
        orbits: dict[Value, int] = {}

        def of_view(key: int) -> int:
            value = value_of(key, key)
            if value not in orbits:
                number = len(orbits)
                orbits.update((permute(value), number) for permute in group)
            return orbits[value]

        return of_view

    def images(variable: int) -> Callable[[int], tuple[int, ...]]:
        """For the number of a value, the fields of its images under all permutations."""
        values, at = space.values[variable], variable * BITS
        return lru_cache(_MAX_CACHED_VALUES)(
            lambda number: tuple([space.number(variable, permute(values[number])) << at for permute in group])
        )

    fields = [(images(i), i * BITS) for i, _ in enumerate(space.values)]
    return lambda key: min(map(sum, zip(*[row(key >> at & FIELD) for row, at in fields], strict=True)))


def _group(generators: Value) -> list[dict[Value, Value]]:
    """The group that the permutations generate, with the identity first; only a part of a large one."""
    if not isinstance(generators, frozenset) or not all(map(_is_permutation, generators)):
        raise NotExplored("SYMMETRY is not a set of permutations of model values")
    maps = [pairs(g) for g in generators if isinstance(g, FiniteFunction)]
    moved = list({m: None for g in maps for m in g})
    found = {tuple(moved): None}
    todo = list(found)
    while todo and len(found) <= _MAX_GROUP_SIZE:
        row = todo.pop()
        for g in maps:
            new = tuple([g.get(m, m) for m in row])
            if new not in found:
                found[new] = None
                todo.append(new)
    return [dict(zip(moved, row, strict=True)) for row in found]


def _is_permutation(value: Value) -> bool:
    return isinstance(value, FiniteFunction) and all(
        isinstance(a, Model) and isinstance(b, Model) for a, b in pairs(value).items()
    )


def _permuting(permutation: Mapping[Value, Value]) -> Callable[[Value], Value]:
    """A function that applies the permutation to all model values inside a value."""
    known = dict(permutation)

    def permute(value: Value) -> Value:
        image = known.get(value)
        if image is not None:
            return image
        if isinstance(value, Function):
            image = Function({permute(k): permute(v) for k, v in value.items()})
        elif isinstance(value, frozenset):
            image = frozenset(map(permute, value))
        elif isinstance(value, tuple):
            image = tuple(map(permute, value))
        else:
            return value
        if len(known) > _MAX_CACHED_VALUES:
            known.clear()
            known.update(permutation)
        known[value] = image
        return image

    return permute
