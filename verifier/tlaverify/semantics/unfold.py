"""Replace ENABLED by a quantifier over the next state, so that expressions can be substituted in it.

``ENABLED A`` binds the primed variables of A.  So replacing ``x`` by ``e`` in ``ENABLED (x' = 1)`` must not
give ``ENABLED (e' = 1)``.

``ENABLED (x > 0 /\\ x' = y)`` becomes ``\\E x$next : x > 0 /\\ x$next = y``.

In the result, the unprimed variables can be replaced.

Source: "Specifying Systems", sections 16.2.3 and 17.6.
"""

from __future__ import annotations

from collections.abc import Mapping

from tlaverify.kernel.binders import exists, fresh, inline_first
from tlaverify.kernel.rewrite import beta, map_children
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Lambda,
    Let,
    Level,
    Symbol,
    Term,
    builtin,
    is_builtin,
    ref,
)


class CannotUnfold(Exception):
    """The formula mentions an operator that cannot be expanded."""


def angle_action(action: Term, sub: Term) -> Term:
    """``A /\\ v' # v``."""
    return builtin("/\\", action, builtin("~", builtin("=", builtin("'", sub), sub)))


def expand_all(term: Term, definitions: Mapping[Symbol, Definition]) -> Term:
    """Expand all definitions and LETs.  Raises CannotUnfold at a recursive operator."""
    if isinstance(term, Apply):
        args = tuple(expand_all(a, definitions) for a in term.args)
        if term.op.kind is Kind.DEFINED:
            d = definitions.get(term.op)
            if d is None or d.recursive:
                raise CannotUnfold(term.op.name)
            operator = expand_all(d.operator, definitions)
            assert isinstance(operator, Lambda)
            return beta(operator, args)
        return Apply(term.op, args)
    if isinstance(term, Let):
        return expand_all(without_let(term), definitions)
    return map_children(term, lambda t: expand_all(t, definitions))


def without_let(term: Let) -> Term:
    """Expand the definitions of a LET.  Raises CannotUnfold if one is recursive."""
    out: Term = term
    for d in term.defs:
        if d.recursive:
            raise CannotUnfold(d.symbol.name)
        assert isinstance(out, Let)
        out = inline_first(out)
    return out


def enabled(action: Term, definitions: Mapping[Symbol, Definition]) -> Term:
    """``ENABLED action`` without ENABLED: a quantifier binds new variables in place of the primed ones.

    Raises CannotUnfold if the action mentions an operator that cannot be expanded.
    """
    return _enabled(expand_all(action, definitions))


def _enabled(action: Term) -> Term:
    primed: dict[Symbol, Symbol] = {}
    body = _next(_without_enabled(action), False, primed)
    return exists((Bound(primed[v], None) for v in sorted(primed, key=lambda v: (v.name, v.scope))), body)


def _without_enabled(term: Term) -> Term:
    """Replace inner ENABLEDs first, because each binds the primed variables of its own action."""
    if is_builtin(term, "ENABLED"):
        return _enabled(term.args[0])
    return map_children(term, _without_enabled)


def _next(term: Term, prime: bool, primed: dict[Symbol, Symbol]) -> Term:
    """Replace primed variables by bound symbols, which are collected in ``primed``."""
    if isinstance(term, Apply):
        op = term.op
        if op.kind is Kind.VARIABLE:
            if not prime:
                return term
            if op not in primed:
                primed[op] = fresh(f"{op.name}$next1")
            return ref(primed[op])
        if not op.rigid or (op.kind is Kind.OPAQUE and op.level is not Level.CONSTANT):
            raise CannotUnfold(op.name)
        if op.kind is Kind.BUILTIN:
            return _operator(term, prime, primed)
    return map_children(term, lambda t: _next(t, prime, primed))


def _operator(term: Apply, prime: bool, primed: dict[Symbol, Symbol]) -> Term:
    name = term.op.name

    def go(t: Term, p: bool) -> Term:
        return _next(t, p, primed)

    if name in ("'", "UNCHANGED", "[]_", "<<>>_") and prime:
        raise CannotUnfold("a prime under a prime")
    if name == "'":
        return go(term.args[0], True)
    if name == "UNCHANGED":
        return builtin("=", go(term.args[0], True), go(term.args[0], False))
    if name == "[]_":
        action, sub = term.args
        return builtin("\\/", go(action, False), builtin("=", go(sub, True), go(sub, False)))
    if name == "<<>>_":
        action, sub = term.args
        same = builtin("=", go(sub, True), go(sub, False))
        return builtin("/\\", go(action, False), builtin("~", same))
    if name in ("\\cdot", "[]", "<>", "~>", "-+->", "WF_", "SF_"):
        raise CannotUnfold(name)
    return map_children(term, lambda t: go(t, prime))
