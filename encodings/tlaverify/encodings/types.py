"""Types: the shapes that the values of a term can have according to the hypotheses.

A type describes a form in which *every* element of a set can be written.  It is not an additional assumption:
a term only gets a type from a set that contains it by a hypothesis, and the membership itself is asserted,
too. ``AnyT`` covers all values, so a list of types that contains it is always correct.
"""

from collections.abc import Iterable
from itertools import product
from math import prod
from typing import TYPE_CHECKING, Final

from msgspec import Struct

if TYPE_CHECKING:
    from tlaverify.encodings.values import Value


class IntT(Struct, frozen=True):
    """An integer."""


class BoolT(Struct, frozen=True):
    """TRUE or FALSE."""


class AnyT(Struct, frozen=True):
    """Any value."""


class LitT(Struct, frozen=True):
    """This one string."""

    text: str


class RecT(Struct, frozen=True):
    """A record with exactly these fields, sorted by name."""

    fields: tuple[tuple[str, Type], ...]


class TupT(Struct, frozen=True):
    """A tuple of exactly this length."""

    items: tuple[Type, ...]


class SetT(Struct, frozen=True):
    """A set whose elements have these types."""

    elements: tuple[Type, ...]


class FunT(Struct, frozen=True):
    """A function with the given domain, whose values have the type ``result``.

    The domain is part of the type: function types with different domains do not cover each other.
    """

    domain: Value
    argument: Type
    result: Type


class SeqT(Struct, frozen=True):
    """A sequence of elements of this type."""

    element: Type


Type = IntT | BoolT | AnyT | LitT | RecT | TupT | SetT | FunT | SeqT

ANY: Final = AnyT()
_MAX_ALTERNATIVES: Final = 8


def flat(t: Type) -> Type:
    """The type of a set's element: there, sets, functions and sequences are plain values of sort U."""
    match t:
        case SetT() | FunT() | SeqT():
            return ANY
        case RecT(fields):
            return RecT(tuple((f, flat(x)) for f, x in fields))
        case TupT(items):
            return TupT(tuple(flat(x) for x in items))
    return t


def with_flat_fields(t: Type) -> Type:
    """A message in a set has plain values as fields.  One that is picked from the set must match it."""
    return flat(t) if isinstance(t, RecT) else t


def closed(t: Type) -> Type:
    """Replace function types by AnyT, because their domains may mention locally bound variables."""
    match t:
        case FunT():
            return ANY
        case RecT(fields):
            return RecT(tuple((f, closed(x)) for f, x in fields))
        case TupT(items):
            return TupT(tuple(closed(x) for x in items))
        case SetT(elements):
            return SetT(merge(closed(x) for x in elements))
        case SeqT(element):
            return SeqT(closed(element))
    return t


def join(types: Iterable[Type]) -> Type:
    """A single type that covers all given types."""
    out: Type | None = None
    for t in types:
        out = t if out is None else _join(out, t)
    return ANY if out is None else out


def _join(a: Type, b: Type) -> Type:
    if a == b:
        return a
    match a, b:
        case RecT(f), RecT(g) if [n for n, _ in f] == [n for n, _ in g]:
            return RecT(tuple((n, _join(x, y)) for (n, x), (_, y) in zip(f, g, strict=True)))
        case TupT(f), TupT(g) if len(f) == len(g):
            return TupT(tuple(_join(x, y) for x, y in zip(f, g, strict=True)))
        case SetT(f), SetT(g):
            return SetT(merge((*f, *g)))
        case SeqT(f), SeqT(g):
            return SeqT(_join(f, g))
    return ANY


def _same_shape(a: Type, b: Type) -> bool:
    """Whether the types have the same literals, lengths and field names, and so only differ in sorts."""
    match a, b:
        case (LitT(x), LitT(y)):
            return x == y
        case (LitT(), _) | (_, LitT()):
            return False
        case RecT(f), RecT(g):
            return len(f) == len(g) and all(
                n == m and _same_shape(x, y) for (n, x), (m, y) in zip(f, g, strict=True)
            )
        case TupT(f), TupT(g):
            return len(f) == len(g) and all(_same_shape(x, y) for x, y in zip(f, g, strict=True))
        case (RecT() | TupT() | SetT() | SeqT(), _) | (_, RecT() | TupT() | SetT() | SeqT()):
            return type(a) is type(b)
    return True


def merge(types: Iterable[Type]) -> tuple[Type, ...]:
    """Join the types that have the same shape.  If any type is AnyT, the result is AnyT alone."""
    out: list[Type] = []
    for t in types:
        if isinstance(t, AnyT):
            return (ANY,)
        for i, o in enumerate(out):
            if _same_shape(o, t):
                out[i] = _join(o, t)
                break
        else:
            out.append(t)
    if any(isinstance(t, AnyT) for t in out):
        return (ANY,)
    return tuple(out) if len(out) <= 2 * _MAX_ALTERNATIVES else (join(out),)


def combine(choices: list[tuple[Type, ...]]) -> list[tuple[Type, ...]]:
    """The Cartesian product of the alternatives; if it is too large, each list is first joined to a type."""
    if prod(max(1, len(c)) for c in choices) > _MAX_ALTERNATIVES:
        choices = [(join(c),) if c else () for c in choices]
    return list(product(*choices))
