"""Translate EXCEPT.

In the term for ``[f EXCEPT ![a].b = @ + 1]``, the old value ``f[a]`` occurs several times.  With several
updates, each one contains the previous ones more than once, so that the term grows exponentially.  The
generated text computes each old value once.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.term import Apply, Bind, Lambda, Let, Symbol, Term, builtin, ref
from tlaverify.models.states.compile.views import CodeScope, Var

if TYPE_CHECKING:
    from tlaverify.models.states.compile.expressions import TermCompiler


def update(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    """Translate ``EXCEPT(f, x, e)``; if e mentions the old value ``f[x]``, it is computed once."""
    f, x, value = args
    old = builtin("APPLY", f, x)
    symbol = fresh("old")
    new = _replaced(value, old, ref(symbol), {})
    function, argument = w.value(f, here), w.value(x, here)
    if new is value and w.is_total(value, here):  # otherwise it may have no value outside the domain
        return f"except_({function}, {argument}, {w.value(value, here)})"
    name = w.fresh("x")
    inner = w.value(new, here.binding({symbol: Var(name)}))
    return f"update({function}, {argument}, lambda {name}: {inner})"


def _replaced(term: Term, old: Term, new: Term, done: dict[Term, Term]) -> Term:
    """Replace ``old`` by ``new``, except under primes and where a variable of ``old`` is rebound."""
    if term == old:
        return new
    known = done.get(term)
    if known is None:
        bound: frozenset[Symbol] = frozenset()
        if isinstance(term, Bind):
            bound = frozenset(b.symbol for b in term.bounds)
        elif isinstance(term, Lambda):
            bound = frozenset(term.params)
        elif isinstance(term, Let):
            bound = frozenset(s for d in term.defs for s in (d.symbol, *d.params))
        primes = isinstance(term, Apply) and term.op.name in ("'", "UNCHANGED", "ENABLED")
        if bound & old.free or primes:
            known = term
        else:
            known = map_children(term, lambda t: _replaced(t, old, new, done))
            known = term if known == term else known
        done[term] = known
    return known
