"""Avoid matching loops: lemmas whose instances trigger further instances without end.

``\\A f \\in Fs : \\A x \\in S : [f EXCEPT ![x] = 0] \\in Fs`` makes a new element of Fs in each instance, if
it is triggered by elements of Fs.  So its trigger is the term in its conclusion instead,
``[f EXCEPT ![x] = 0]``.
"""

from collections.abc import Sequence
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
    wanted, parts = frozenset(bound), list_subexpressions(core)
    if not any(_recurs(g, wanted, e) for g in guards for e in parts):
        return ()
    found = [e for e in parts if _is_candidate(e, wanted)]
    most = max((len(t.free & wanted) for t in found), default=0)
    best = [t for t in found if len(t.free & wanted) == most > 1]
    terms = select_innermost(best)[:_MAX_TRIGGERS] or _closure_triggers(guards, wanted, core)
    return tuple(p for p in (with_guards(t, wanted, guards) for t in terms) if p)


def _recurs(guard: Expr, bound: frozenset[Expr], e: Expr) -> bool:
    """Whether ``e`` is the guard, applied to a larger term with the guarded variable."""
    if e.op is not smt.APPLY or e.name != guard.name or len(e.args) != len(guard.args) or e == guard:
        return False
    pairs = zip(guard.args, e.args, strict=True)
    return all(a == b or (a in bound and b.args and a in b.free) for a, b in pairs)


def _closure_triggers(guards: list[Expr], wanted: frozenset[Expr], core: list[Expr]) -> list[Expr]:
    r"""The term ``f[x]``, for a lemma that concludes ``f[x] \in S`` or ``f[x] \in S \cup {c}`` for x in S."""
    atoms = [c for c in core if c.op is smt.APPLY]
    if len(atoms) != 1:
        return []
    (atom,) = atoms
    fed = [g for g in guards if _recurs(g, wanted, atom)]
    terms = [
        a
        for g in fed
        for a, b in zip(atom.args, g.args, strict=True)
        if a != b and a.op is smt.APPLY and a.free & wanted and a.applied
    ]
    # A disjunct that says something else may be needed although ``f[x]`` occurs nowhere.
    others = [c for c in core if c is not atom and not _limits_indices(c, wanted)]
    return [t for t in terms if all(c.op is smt.EQ and t in c.args for c in others)][:_MAX_TRIGGERS]


def _limits_indices(disjunct: Expr, wanted: frozenset[Expr]) -> bool:
    r"""Whether it may come from the domain in ``\A i \in 1..N``."""
    own = disjunct.free & wanted
    return disjunct.op is smt.NOT and bool(own) and all(variable.sort == smt.INT for variable in own)


def _is_candidate(e: Expr, wanted: frozenset[Expr]) -> bool:
    """Whether ``e`` applies a defined operator, or names a set, function or sequence, and suits a trigger."""
    ours = e.op is smt.APPLY and e.sort != BOOL and e.args and named(e)
    return bool(ours and e.free and e.free <= wanted and e.applied)


def named(e: Expr) -> bool:
    """Whether ``e`` applies a defined operator, or the symbol of a set, function or sequence."""
    return "/" in e.name or e.name.startswith(("fcn!", "set!", "seq!", "Append!", "Tail!", "\\o!"))


def with_guards(t: Expr, wanted: frozenset[Expr], guards: list[Expr]) -> tuple[Expr, ...]:
    """``t`` with enough guards to contain all variables; empty if the guards do not suffice."""
    out, covered = [t], set(t.free & wanted)
    for g in guards:
        if (g.free & wanted) - covered and g.applied:
            out.append(g)
            covered |= g.free & wanted
    return tuple(out) if covered >= wanted else ()


def select_innermost(terms: Sequence[Expr]) -> list[Expr]:
    """The terms that contain none of the others."""
    return [t for t in terms if set(list_subexpressions(t.args)).isdisjoint(terms)]


def list_subexpressions(wholes: Sequence[Expr]) -> list[Expr]:
    """In preorder, and each once.  As a tree, an expression with shared parts may be exponentially large."""
    found: dict[Expr, None] = {}
    todo = list(reversed(wholes))
    while todo:
        if (e := todo.pop()) not in found:
            found[e] = None
            todo += reversed(e.args)
    return list(found)
