"""Translate LET: its definitions become parameters of a lambda expression that is called at once."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from tlaverify.kernel.binders import lambda_, open_first
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.term import Apply, Let, LetDef, Symbol, Term
from tlaverify.states.compile.views import Here, Var

if TYPE_CHECKING:
    from tlaverify.states.compile.expressions import Expressions


def let(w: Expressions, term: Let, here: Here, write: Callable[[Term, Here], str]) -> str:
    """Translate ``LET x == e IN b`` to ``(lambda x: b)(e)``.  ``write`` translates b."""
    first, rest = open_first(term)
    if must_be_put_in(first):
        return write(put_in(first, rest), here)
    text, var = defined(w, first, rest, here)
    return f"(lambda {var.text}: {write(rest, here.binding({first.symbol: var}))})({text})"


def must_be_put_in(d: LetDef) -> bool:
    """Whether the operator's result depends on more than its arguments' values, so that it must be expanded.

    This is so if a parameter is an operator, or occurs in a primed term.
    """
    if any(p.arity for p in d.params):
        return True
    if not d.params or d.recursive:
        return False
    params = frozenset(d.params)
    return any(
        isinstance(t, Apply) and t.op.name in ("'", "UNCHANGED", "ENABLED") and t.free & params
        for t in subterms(d.body)
    )


def put_in(d: LetDef, rest: Term) -> Term:
    """Expand the definition in ``rest``."""
    return substitute(rest, {d.symbol: lambda_(d.params, d.body) if d.params else d.body})


def defined(w: Expressions, d: LetDef, rest: Term, here: Here) -> tuple[str, Var]:
    """Translate what a definition defines; returns the text and the variable for it in ``rest``."""
    name = w.fresh("v")
    if d.params:
        return _operator(w, d, name, here)
    if w.facts.formula(d.body):
        text, var = w.truth(d.body, here), Var(name, truth=True)
    else:
        text = w.raw(d.body, here)
        var = Var(name, raw=w.may_be_raw(d.body, here), kind=w.kind(d.body, here))
    var = replace(var, let=_around(d, here))
    if w.facts.certain(d.symbol, rest) or w.is_total(d.body, here):
        return text, var
    return f"Later(lambda: {text})", replace(var, later=True)


def _around(d: LetDef, here: Here) -> tuple[LetDef, dict[Symbol, Var]]:
    """The definition with the variables in whose scope it stands."""
    own = {d.symbol, *d.params}
    return d, {s: v for s, v in here.bound.items() if s in d.body.free and s not in own}


def _operator(w: Expressions, d: LetDef, name: str, here: Here) -> tuple[str, Var]:
    truth = w.facts.formula(d.body)
    later = tuple(not d.recursive and not w.facts.certain(p, d.body) for p in d.params)
    itself = Var(name, truth=truth, params=later, let=_around(d, here))
    names = [w.fresh("p") for _ in d.params]
    inner = {p: Var(n, later=x) for p, n, x in zip(d.params, names, later, strict=True)}
    if d.recursive:
        inner[d.symbol] = itself
    body = (w.truth if truth else w.value)(d.body, here.binding(inner))
    text = f"lambda {', '.join(names)}: {body}"
    return (f"recursive(lambda {name}: {text})" if d.recursive else text), itself
