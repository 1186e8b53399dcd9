"""Symbolic values: the form that the encoder knows of a TLA+ value.

Each class is one form.  ``UVal`` is a value of unknown form.  Every other value can be converted to one
(``Encoder.to_u``), so a missing form only costs speed.
"""

from collections.abc import Callable

from msgspec import Struct

from tlaverify.encodings.smt import Expr
from tlaverify.encodings.types import Type


class UVal(Struct, frozen=True):
    """Any value; ``e`` has sort U."""

    e: Expr


class IntVal(Struct, frozen=True):
    """An integer; ``e`` has sort Int."""

    e: Expr


class BoolVal(Struct, frozen=True):
    """A Boolean; ``e`` has sort Bool."""

    e: Expr


class StrVal(Struct, frozen=True):
    """A string literal."""

    text: str


class RecVal(Struct, frozen=True):
    """A record with exactly these fields, sorted by name."""

    fields: tuple[tuple[str, Value], ...]


class TupVal(Struct, frozen=True):
    """A tuple of exactly this length."""

    items: tuple[Value, ...]


class IteVal(Struct, frozen=True):
    """``IF test THEN then ELSE other``; ``cases`` is the number of leaves in the tree of conditionals."""

    test: Expr
    then: Value
    other: Value
    cases: int


class SetVal(Struct, frozen=True, eq=False):
    """A set, given by its membership test.

    member  maps x to the formula "x is an element".
    types   types that cover all elements.
    over    quantifies over the elements in a way that follows the set's structure, if that is better than by
            types: ``over(universal, body)`` says that all (or some) elements satisfy ``body``.
    name    the set as an expression of sort U, built from the sets that it consists of, so that a lemma about
            ``S \\cup {x}`` applies to every union of this form.
    """

    member: Callable[[Value], Expr]
    types: Callable[[], tuple[Type, ...]]
    over: Callable[[bool, Callable[[Value], Expr]], Expr] | None = None
    name: Callable[[], Expr] | None = None


class RelVal(Struct, frozen=True, eq=False):
    """A set given by one relation symbol per type of its elements; ``params`` are the first arguments."""

    parts: tuple[tuple[str, Type], ...]
    params: tuple[Expr, ...]


class FunVal(Struct, frozen=True, eq=False):
    """A function.

    apply    maps an argument *in the domain* to the function's value.
    result   a type that covers all values on the domain.
    origin   the function's symbol and its parameters, if it has a symbol of its own or a variable equals it.
    outside  maps this function and an argument *outside of the domain* to a value, if that is known.
    total    whether ``apply`` is correct for all arguments.
    """

    domain: Value
    apply: Callable[[Value], Value]
    result: Callable[[], Type]
    origin: tuple[str, tuple[Expr, ...]] | None = None
    outside: Callable[[FunVal, Value], Value] | None = None
    total: bool = False


class SeqVal(Struct, frozen=True, eq=False):
    """A sequence: its length (>= 0) and its element at an index (sort Int) in 1..length.

    name  the sequence as an expression of sort U, if an operator made it, so that a lemma about ``Tail(s)``
          applies to every such sequence.
    """

    length: Expr
    at: Callable[[Expr], Value]
    element: Callable[[], Type]
    name: Callable[[], Expr] | None = None


type Value = UVal | IntVal | BoolVal | StrVal | RecVal | TupVal | IteVal | SetVal | RelVal | FunVal | SeqVal
