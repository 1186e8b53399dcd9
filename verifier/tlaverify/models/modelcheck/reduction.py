"""SYMMETRY and VIEW: which states count as the same.

The exploration keeps real states and only compares their fingerprints, so each trace is a behaviour.

Source: L. Lamport, "Specifying Systems", sections 14.3.3 and 14.3.4.

``Orbits`` chooses one state of each orbit under SYMMETRY, without computing all its images.

A *signature* is a hash of a value's image, which is computed from the signatures of the parts.  Variable by
variable, only the permutations with the least signature stay.  All states of an orbit have the same images,
so they keep the same ones.  Usually a single permutation is left.  The images that remain are compared
exactly, so equal signatures of different values only cost time.  A sequence is compared item by item.

Source: C. N. Ip and D. L. Dill, "Better verification through symmetry" (1996), section 5.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import cache, partial
from itertools import count, islice
from typing import Final
from zlib import crc32

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Num, Str, Symbol, Term, builtin, declared_symbol, ref
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, Function, Model, Value, pairs, to_text
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.states.cells import StateCell, StatePart
from tlaverify.models.states.memo import Memo
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import components

_MAX_GROUP_SIZE: Final = 1_000
"""Each new value gets a signature for every permutation, and a symmetric state keeps all of them."""
_CALLS_PER_CHARGE: Final = 16
"""A charge for each state would take a sixth of the time of its representative."""

type Permutation = Mapping[Value, Value]
type _Candidates = frozenset[int]
"""The indices of some permutations."""

_MAX_CACHED: Final = 20_000
_MAX_SIGNATURES: Final = 500_000
"""The numbers in the cache of signatures; about 20 MiB."""


def without_large_symmetry(model: FiniteModel) -> FiniteModel:
    """Drop a SYMMETRY whose group is too large. The exploration then finds more states, but much faster."""
    with suppress(NotExplored):  # ``fingerprints`` reports an invalid SYMMETRY
        if model.symmetry is not None and len(_group(model.instance.value(model.symmetry))) > _MAX_GROUP_SIZE:
            return replace(model, symmetry=None)
    return model


def with_level_variable(model: FiniteModel) -> FiniteModel:
    """Turn ``TLCGet("level")`` in a VIEW into a variable, because a state's key must tell its level then.

    Specifications for logs use such a view, so that a line may leave all variables unchanged.
    """
    instance, system = model.instance, model.instance.system
    parts = [] if model.view is None else [*components(model.view, instance.definitions)]
    asks = [p for p in parts if isinstance(p, Apply) and p.args == (Str("level"),) and instance.reads_run(p)]
    if not asks:
        return model
    symbol = declared_symbol("_level", Kind.VARIABLE, 0, Level.STATE)
    level = ref(symbol)
    advance = builtin("=", builtin("'", level), builtin("+", level, Num(1)))
    counting = replace(
        system,
        module=replace(system.module, variables=(*system.variables, symbol)),
        init=builtin("/\\", system.init, builtin("=", level, Num(1))),
        actions=tuple(replace(a, formula=builtin("/\\", a.formula, advance)) for a in system.actions),
    )
    view = builtin("<<>>", *(level if part in asks else part for part in parts))
    return replace(model, instance=instance.for_system(counting), view=view)


def fingerprints(space: StateSpace, symmetry: Term | None, view: Term | None) -> Callable[[int], int]:
    """A function that maps the keys of states that count as the same to one number.  Raises NotExplored."""
    group = _group(space.instance.value(symmetry) if symmetry else frozenset())
    variables, layout = space.instance.system.variables, space.layout
    named: dict[Term, Symbol] = {ref(variable): variable for variable in variables}
    terms = [*named] if view is None else list(components(view, space.instance.own_definitions))
    seen = [named[term] for term in terms if term in named]
    if not seen and view is not None:
        terms = [view]  # as it is written, so that a failure has its place
    # A component of the view that is not a variable gets a cell of its own.
    computed = [
        (CachedTerm(space, term, formula=False).value, StateCell(layout, f"view {i}"))
        for i, term in enumerate(terms)
        if term not in named
    ]
    for _, cell in computed:
        cell.values[0] = None  # the keys of states have this code, so it must mean the same in all processes
    visible = space.projection(seen)

    def viewed(key: int) -> int:
        return key & visible.mask | sum([cell.codes[value(key, key)] for value, cell in computed])

    @cache
    def orbits() -> Orbits:  # the parts exist only after the first state
        parts = [part for part, variable in zip(layout.variables, variables, strict=True) if variable in seen]
        return Orbits(group, [*parts, *(cell for _, cell in computed)])

    calls = count(1)

    def representative(key: int) -> int:
        if not next(calls) % _CALLS_PER_CHARGE:
            charge(Operation.TRANSITION, _CALLS_PER_CHARGE * (len(group) + len(seen)))
        visible_key = viewed(key) if computed else key & visible.mask
        return orbits().representative(visible_key)

    return representative if len(group) > 1 else viewed


def _group(generators: Value) -> list[dict[Value, Value]]:
    """The group that the permutations generate, with the identity first; only a part of a large one."""
    if not isinstance(generators, frozenset) or not all(map(_is_permutation, generators)):
        raise NotExplored("SYMMETRY is not a set of permutations of model values")
    maps = [pairs(g) for g in generators if isinstance(g, FiniteFunction)]
    moved = tuple({m: None for g in maps for m in g})
    rows = reachable([moved], lambda row: [tuple([g.get(m, m) for m in row]) for g in maps])
    return [dict(zip(moved, row, strict=True)) for row in islice(rows, _MAX_GROUP_SIZE + 1)]


def _is_permutation(value: Value) -> bool:
    return isinstance(value, FiniteFunction) and all(
        isinstance(a, Model) and isinstance(b, Model) for a, b in pairs(value).items()
    )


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
