"""Bound variables and tuple patterns.

A pattern over a product becomes bounds over its factors.  Other patterns are expanded:

    \\A <<x, y>> \\in A \\X B : P    is  \\A x \\in A, y \\in B : P
    \\A <<x, y>> \\in S : P          is  \\A x, y : <<x, y>> \\in S => P
    {<<x, y>> \\in S : P}            is  {p \\in S : p = <<p[1], p[2]>> /\\ P}   (p[i] for the names in P)
    {e : <<x, y>> \\in S}            is  {e : p \\in {p \\in S : p = <<p[1], p[2]>>}}
    [<<x, y>> \\in S |-> e]          is  [p \\in S |-> IF p = <<p[1], p[2]>> THEN e ELSE UNSPECIFIED(p, d)]

If an element p of S is not such a tuple, "Specifying Systems" gives the function the value d: e with the
components of ``CHOOSE z : FALSE`` for the names.  TLC reports an error instead.  So the term leaves the value
unspecified, but lets it depend on d: functions that differ in d must not be equal.

Source: "Specifying Systems", section 16.1.2 and table 3 (what a tuple pattern abbreviates).
"""

from collections.abc import Iterable

from msgspec import Struct

from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Bound,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)


class Group(Struct, frozen=True):
    """Variables with a common domain (None: unbounded); ``tupled`` if they form a tuple pattern."""

    symbols: tuple[Symbol, ...]
    domain: Term | None
    tupled: bool = False

    def bounds(self) -> tuple[Bound, ...] | None:
        """Equivalent bounds without tuple patterns; None for a pattern over a set that is not a product."""
        if not self.tupled:
            return tuple(Bound(s, self.domain) for s in self.symbols)
        if is_builtin(self.domain, "\\X") and len(self.domain.args) == len(self.symbols):
            return tuple(Bound(s, d) for s, d in zip(self.symbols, self.domain.args, strict=True))
        return None

    def tuple(self) -> Term:
        """``<<x, y>>``."""
        return builtin("<<>>", *(ref(s) for s in self.symbols))


def quantify(binder: Binder, groups: Iterable[Group], body: Term) -> Bind:
    """``\\A`` or ``\\E`` (or their temporal kinds)."""
    bounds: list[Bound] = []
    guards: list[Term] = []
    for group in groups:
        plain = group.bounds()
        if plain is not None:
            bounds.extend(plain)
            continue
        assert group.domain is not None
        bounds.extend(Bound(s, None) for s in group.symbols)
        guards.append(builtin("\\in", group.tuple(), group.domain))
    if guards:
        guard = conjunction(guards)
        forall = binder in (Binder.FORALL, Binder.TEMPORAL_FORALL)
        body = builtin("=>", guard, body) if forall else builtin("/\\", guard, body)
    return bind(binder, bounds, body)


def project_pattern(group: Group, body: Term) -> tuple[Symbol, Term, Term]:
    """A fresh variable p for the tuple, ``p = <<p[1], ..., p[n]>>``, and the body with p[i] for the names."""
    p = fresh("_".join(s.name for s in group.symbols) + "_")
    parts = tuple(builtin("APPLY", ref(p), Num(i + 1)) for i in range(len(group.symbols)))
    shape = builtin("=", ref(p), builtin("<<>>", *parts))
    return p, shape, substitute(body, dict(zip(group.symbols, parts, strict=True)))


def filter_set(group: Group, body: Term) -> Bind:
    """``{x \\in S : P}``."""
    if not group.tupled:
        return bind(Binder.FILTER, (Bound(group.symbols[0], group.domain),), body)
    p, shape, inner = project_pattern(group, body)
    inner = inner if group.bounds() is not None else builtin("/\\", shape, inner)
    return bind(Binder.FILTER, (Bound(p, group.domain),), inner)


def choose(group: Group, body: Term) -> Bind:
    """``CHOOSE x \\in S : P``."""
    if not group.tupled:
        return bind(Binder.CHOOSE, (Bound(group.symbols[0], group.domain),), body)
    p, shape, inner = project_pattern(group, body)
    return bind(Binder.CHOOSE, (Bound(p, group.domain),), builtin("/\\", shape, inner))


def map_set(groups: tuple[Group, ...], body: Term) -> Bind:
    """``{e : x \\in S, ...}``."""
    bounds: list[Bound] = []
    for group in groups:
        plain = group.bounds()
        if plain is not None:
            bounds.extend(plain)
            continue
        p, shape, body = project_pattern(group, body)
        bounds.append(Bound(p, bind(Binder.FILTER, (Bound(p, group.domain),), shape)))
    return bind(Binder.MAP, bounds, body)


def function(groups: tuple[Group, ...], body: Term) -> Bind:
    """``[x \\in S, ... |-> e]``."""
    if len(groups) == 1:
        plain = groups[0].bounds()
        if plain is not None:
            return bind(Binder.FUNCTION, plain, body)
    bounds: list[Bound] = []
    for group in groups:
        if not group.tupled:
            bounds.extend(Bound(s, group.domain) for s in group.symbols)
            continue
        # A pattern over a product is projected, too: the tuple is one of several arguments.
        p, shape, inner = project_pattern(group, body)
        if group.bounds() is None:
            inner = builtin("IF", shape, inner, _unspecified_value(p, inner))
        body = inner
        bounds.append(Bound(p, group.domain))
    return bind(Binder.FUNCTION, bounds, body)


def _unspecified_value(p: Symbol, body: Term) -> Term:
    """The value of a function with this body for an argument ``p`` that does not match its tuple pattern."""
    no_tuple = bind(Binder.CHOOSE, (Bound(fresh("z"), None),), builtin("FALSE"))
    return builtin("UNSPECIFIED", ref(p), substitute(body, {p: no_tuple}))
