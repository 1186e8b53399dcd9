"""Translate EXCEPT.

In the term for ``[f EXCEPT ![a].b = @ + 1]``, the old value ``f[a]`` occurs several times.  With several
updates, each one contains the previous ones more than once, so that the term grows exponentially.  The
generated text computes each old value once.
"""

from functools import cache

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.term import Apply, Bind, Lambda, Let, Symbol, Term, builtin, ref
from tlaverify.models.states.compile.views import CodeScope, Var
lazy from tlaverify.models.states.compile.expressions import TermCompiler


def update(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    """Translate ``EXCEPT(f, x, e)``; if e mentions the old value ``f[x]``, it is computed once."""
    f, x, value = args
    old = builtin("APPLY", f, x)
    function, argument = w.value(f, here), w.value(x, here)
    # Any other value may be undefined outside the domain.
    if w.is_total(value, here) and _replaced(value, old, f) == value:
        return f"except_({function}, {argument}, {w.value(value, here)})"
    return f"update({function}, {argument}, {new_entry(w, old, value, here)})"


def new_entry(w: TermCompiler, old: Term, value: Term, here: CodeScope) -> str:
    """The source of a function that computes ``value`` from the value of its subterm ``old``."""
    symbol, name = fresh("old"), w.fresh("x")
    new = _replaced(value, old, ref(symbol))
    return f"lambda {name}: {w.value(new, here.binding({symbol: Var(name)}))}"


def _replaced(term: Term, old: Term, new: Term) -> Term:
    """Replace ``old`` by ``new``, except under primes and where a variable of ``old`` is rebound."""

    @cache
    def visit(part: Term) -> Term:
        if part == old:
            return new
        primes = isinstance(part, Apply) and part.op.name in ("'", "UNCHANGED", "ENABLED")
        return part if primes or bound_by(part) & old.free else map_children(part, visit)

    return visit(term)


def bound_by(term: Term) -> frozenset[Symbol]:
    """The symbols that the term itself binds."""
    if isinstance(term, Bind):
        return frozenset(b.symbol for b in term.bounds)
    if isinstance(term, Let):
        return frozenset(s for d in term.defs for s in (d.symbol, *d.params))
    return frozenset(term.params if isinstance(term, Lambda) else ())
