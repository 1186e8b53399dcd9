"""Kinds of values, for fast comparisons.

TLA+ does not say whether ``1 = "a"``, so equality has three truth values.  But two values of the same kind
are equal if and only if they have the same structure.  So a structural comparison is enough.  Such values
consist only of integers, strings, Booleans, model values, finite sets and functions.

A kind is ``integer``, ``Boolean``, ``string``, ``any``, or one of

    ("set", kind of the elements)
    ("function", kind of the arguments, kind of the values)
    ("fields", kind of the arguments, {(argument, kind of its value), ...})

Each kind is a single object.  None means that a value has no kind, because it contains values of different
kinds.
"""

from collections.abc import Hashable, Iterable, Mapping
from typing import Any, Final

from tlaverify.models.evaluate.values import Boolean, Function, Model, Value

type Kind = str | tuple[Any, ...]

ANY: Final = "any"
"""The kind that is compatible with all kinds: that of model values and of the empty set's elements."""

_COMPOSITE: Final = (Function, frozenset, tuple)
_ATOMS: Final[dict[type, Kind]] = {int: "integer", str: "string", Boolean: "Boolean", Model: ANY}
_MAX_CACHED: Final = 20_000
"""The cache of kinds is cleared at this size, because it keeps temporary values alive."""
_INTERNED: Final[dict[Kind, Kind]] = {}
_COMMON_CACHE: Final[dict[tuple[int, int], Kind | None]] = {}


def _interned(kind: Kind) -> Kind:
    return _INTERNED.setdefault(kind, kind)


def set_of(element: Kind | None) -> Kind | None:
    """The kind of a set whose elements are of that kind."""
    return None if element is None else _interned(("set", element))


def function_of(argument: Kind | None, values: Mapping[Any, Kind | None]) -> Kind | None:
    """The kind of a function, from the kind of its arguments and the kind of each value."""
    if argument is None or None in values.values():
        return None
    same = None if argument == "string" else join(values.values())
    if same is not None:
        return _interned(("function", argument, same))
    return _interned(("fields", argument, frozenset(values.items())))


def kind_of(value: Value) -> Kind | None:
    """The kind of the value.  None if it has none, or contains a lazy set or function."""
    return KINDS[value] if type(value) in _COMPOSITE else _ATOMS.get(type(value))


class _Kinds(dict[Value, "Kind | None"]):
    def __missing__(self, value: Value) -> Kind | None:
        if len(self) >= _MAX_CACHED:
            self.clear()
        found = self[value] = _find_kind(value)
        return found


KINDS: Final = _Kinds()
"""``kind_of`` as a table, which saves a call in the innermost loops."""


def _find_kind(value: Value) -> Kind | None:
    of_part = KINDS.__getitem__
    if isinstance(value, frozenset):
        return set_of(join({*map(of_part, value)}))
    if isinstance(value, tuple):
        return function_of("integer" if value else ANY, dict(enumerate(map(of_part, value), 1)))
    if isinstance(value, Function):
        return function_of(join({*map(of_part, value)}), {k: KINDS[v] for k, v in value.items()})
    return _ATOMS.get(type(value))


def join(kinds: Iterable[Kind | None]) -> Kind | None:
    """The common kind of all; None if there is none."""
    out: Kind | None = ANY
    for kind in kinds:
        if kind is not out:
            out = common(out, kind)
            if out is None:
                return None
    return out


def common(a: Kind | None, b: Kind | None) -> Kind | None:
    """The most specific kind that contains both; None if there is none."""
    if a is None or b is None or a == ANY:
        return None if a is None else b
    if a is b or b == ANY:
        return a
    if isinstance(a, str) or isinstance(b, str):
        return None
    key = (id(a), id(b))
    if key not in _COMMON_CACHE:
        _COMMON_CACHE[key] = _find_common(a, b)
    return _COMMON_CACHE[key]


def _find_common(a: tuple[Any, ...], b: tuple[Any, ...]) -> Kind | None:
    if a[0] == "set" or b[0] == "set":
        return set_of(common(a[1], b[1])) if a[0] == b[0] else None
    argument = common(a[1], b[1])
    if argument is None:
        return None
    if a[0] == b[0] == "fields":
        values: dict[Hashable, Kind | None] = dict(a[2])
        for key, kind in b[2]:
            values[key] = common(values.get(key, ANY), kind)
        return None if None in values.values() else _interned(("fields", argument, frozenset(values.items())))
    value = join(kind for k in (a, b) for kind in ([k[2]] if k[0] == "function" else [f[1] for f in k[2]]))
    return None if value is None else _interned(("function", argument, value))


def all_alike(values: Iterable[Value]) -> bool:
    """Whether the values share a kind, so that structural equality is TLA+ equality."""
    return join(map(kind_of, values)) is not None


def alike(a: Value, b: Value) -> bool:
    """Whether the two values have a common kind."""
    return common(kind_of(a), kind_of(b)) is not None
