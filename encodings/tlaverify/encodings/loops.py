"""Avoid matching loops: lemmas whose instances trigger further instances without end.

``\\A f \\in Fs : \\A x \\in S : [f EXCEPT ![x] = 0] \\in Fs`` makes a new element of Fs in each instance, if
it is triggered by elements of Fs.  So its trigger is the term in its conclusion instead,
``[f EXCEPT ![x] = 0]``.
"""

from __future__ import annotations

from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.smt import BOOL, Expr

_MAX_TRIGGERS: Final = 3


def loop_triggers(
    bound: tuple[Expr, ...], guards: list[Expr], core: list[Expr]
) -> tuple[tuple[Expr, ...], ...]:
    """Triggers in the conclusion of ``\\A bound : guards => core``, where ``core`` has the disjuncts.

    Empty if no guard recurs in the conclusion, so that there is no loop, or if no term is a suitable trigger.
    """
    if not any(_recurs(g, frozenset(bound), c) for g in guards for c in core):
        return ()
    wanted = frozenset(bound)
    found: dict[Expr, None] = {}
    for c in core:
        _collect_candidates(c, wanted, found)
    most = max((len(t.free & wanted) for t in found), default=0)
    best = [t for t in found if len(t.free & wanted) == most > 1]
    least = [t for t in best if not any(o is not t and o in parts_of(t) for o in best)][:_MAX_TRIGGERS]
    terms = least or _closure_triggers(guards, wanted, core)
    return tuple(p for p in (_covered(t, wanted, guards) for t in terms) if p)


def _recurs(guard: Expr, bound: frozenset[Expr], e: Expr) -> bool:
    """Whether ``e`` contains the guard, applied to a larger term with the guarded variable."""
    if e.op is smt.APPLY and e.name == guard.name and len(e.args) == len(guard.args) and e != guard:
        pairs = list(zip(guard.args, e.args, strict=True))
        if all(a == b or (a in bound and b.args and a in b.free) for a, b in pairs):
            return True
    return any(_recurs(guard, bound, a) for a in e.args)


def _closure_triggers(guards: list[Expr], wanted: frozenset[Expr], core: list[Expr]) -> list[Expr]:
    """The triggers for a lemma that only concludes ``f[x] \\in S`` for x in S: the term ``f[x]``."""
    if len(core) != 1:
        return []
    (atom,) = core
    fed = [g for g in guards if g.name == atom.name and _recurs(g, wanted, atom)]
    return [
        a
        for g in fed
        for a, b in zip(atom.args, g.args, strict=True)
        if a != b and a.op is smt.APPLY and a.free & wanted and _plain(a)
    ][:_MAX_TRIGGERS]


def _collect_candidates(e: Expr, wanted: frozenset[Expr], found: dict[Expr, None]) -> None:
    """Collect the terms in ``e`` that apply a defined operator, or that name a set, function or sequence."""
    ours = e.op is smt.APPLY and e.sort != BOOL and e.args and named(e)
    if ours and e.free & wanted and e.free <= wanted and _plain(e):
        found[e] = None
    for a in e.args:
        _collect_candidates(a, wanted, found)


def named(e: Expr) -> bool:
    """Whether ``e`` applies a defined operator, or the symbol of a set, function or sequence."""
    return "/" in e.name or e.name.startswith(("fcn!", "set!", "seq!", "Append!", "Tail!", "\\o!"))


def _plain(e: Expr) -> bool:
    return e.op in (smt.VARIABLE, smt.LITERAL) or (e.op is smt.APPLY and all(map(_plain, e.args)))


def _covered(t: Expr, wanted: frozenset[Expr], guards: list[Expr]) -> tuple[Expr, ...]:
    """``t`` with enough guards to contain all variables; empty if the guards do not suffice."""
    out, covered = [t], set(t.free & wanted)
    for g in guards:
        if (g.free & wanted) - covered and _plain(g):
            out.append(g)
            covered |= g.free & wanted
    return tuple(out) if covered >= wanted else ()


def parts_of(e: Expr) -> set[Expr]:
    """All proper subexpressions of ``e``."""
    out: set[Expr] = set()
    for a in e.args:
        out.add(a)
        out |= parts_of(a)
    return out
