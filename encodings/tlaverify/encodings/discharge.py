"""Simplify hypotheses by the other hypotheses: drop known premises and disjunctions with a known disjunct.

Before: ``TypeOK``, ``TypeOK /\\ Inv => P``, ``\\A x \\in S : TypeOK /\\ Q(x) => R(x)``, ``TypeOK \\/ Send``.
After:  ``TypeOK``, ``Inv => P``, ``\\A x \\in S : Q(x) => R(x)``.

The assumptions of a cited lemma are nearly always among the hypotheses, verbatim.  The result is
equivalent, because everything that is left out is itself a hypothesis.
"""

from collections.abc import Callable, Container, Set
from functools import lru_cache

from tlaverify.kernel.rewrite import canonical, conjuncts, map_parts
from tlaverify.kernel.term import Bind, Binder, Term, builtin, conjunction, is_builtin

_TRUE = builtin("TRUE")
_canonical = lru_cache(256)(canonical)
"""Each round of discharging, and each case of an obligation, looks up mostly the same hypotheses."""


class AlphaSet(Container[Term]):
    """A set of formulas that ignores the names of bound variables (alpha-equivalence) when it is searched."""

    def __init__(self, formulas: Set[Term]) -> None:
        self._formulas = formulas
        self._quantified = frozenset(_canonical(f) for f in formulas if isinstance(f, Bind))

    def __contains__(self, t: object) -> bool:
        return t in self._formulas or (isinstance(t, Bind) and _canonical(t) in self._quantified)


def discharge(t: Term, known: Container[Term]) -> Term:
    """The hypothesis ``t`` without the premises that are in ``known``; ``t`` itself if there are none.

    A disjunction with a known disjunct becomes TRUE: it would only cause case splits.

    Terms in ``known`` have no free bound variables, so an enclosing quantifier of ``t`` cannot capture any.
    """
    if isinstance(t, Bind):
        if t.binder is not Binder.FORALL:
            return t
        out = map_parts(t, lambda body: discharge(body, known))
        return _TRUE if is_builtin(out.body, "TRUE") and out is not t else out
    if is_builtin(t, "=>"):
        premises = list(conjuncts(t.args[0]))
        left = [p for p in premises if not _holds(p, known)]
        conclusion = discharge(t.args[1], known)
        if len(left) == len(premises) and conclusion is t.args[1]:
            return t
        if not left or conclusion is _TRUE:
            return conclusion
        return builtin("=>", conjunction(left), conclusion)
    if is_builtin(t, "/\\"):
        parts = [discharge(a, known) for a in t.args]
        return t if all(p is a for p, a in zip(parts, t.args, strict=True)) else builtin("/\\", *parts)
    if is_builtin(t, "~") and is_builtin(t.args[0], "/\\"):
        *others, last = conjuncts(t.args[0])
        left = [c for c in others if not _holds(c, known)]
        if len(left) < len(others):
            return builtin("~", builtin("/\\", *left, last) if left else last)
    return _TRUE if _has_known_disjunct(t, known) else t


def unknown_conjuncts(goal: Term, known: Container[Term]) -> Term:
    """The conjunction of the goal's conjuncts that are not ``known``, TRUE if all are."""
    return without_conjuncts(goal, lambda part: _holds(part, known))


def without_conjuncts(goal: Term, is_settled: Callable[[Term], bool]) -> Term:
    """The conjunction of the other conjuncts; the goal itself if none is settled."""
    parts = list(conjuncts(goal))
    left = [part for part in parts if not is_settled(part)]
    return goal if len(left) == len(parts) else conjunction(left)


def _holds(t: Term, known: Container[Term]) -> bool:
    return t in known or is_builtin(t, "TRUE") or _has_known_disjunct(t, known)


def _has_known_disjunct(t: Term, known: Container[Term]) -> bool:
    return is_builtin(t, "\\/") and any(a in known for a in t.args)
