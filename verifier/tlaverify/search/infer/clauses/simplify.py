r"""Simplify a lemma for its readers.

Before: ``\A p \in P, i \in Nat : ~(pc[p] = "cs" /\ ticket[p] = i /\ next <= i)``
After:  ``\A p \in P : pc[p] = "cs" => ticket[p] < next``

The result is equivalent only if the compared values are numbers of the right sets, so the caller checks it.
"""

from __future__ import annotations

from typing import Final

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.rewrite import conjuncts, map_children, substitute
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Num,
    Str,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)

ORDERS: Final = ("<", "<=")
NUMBERS: Final = ("Nat", "Int")
_TRUE: Final = builtin("TRUE")


def simplified(lemma: Term) -> Term:
    lemma = _without_true(lemma)
    if is_builtin(lemma, "/\\"):
        return conjunction([simplified(part) for part in lemma.args])
    is_universal = isinstance(lemma, Bind) and lemma.binder is Binder.FORALL
    bounds, body = open_bind(lemma) if is_universal and isinstance(lemma, Bind) else ((), lemma)
    given, shown = _sides(body)
    given = without_implied(given)
    for bound in bounds:
        if (value := _decisive_value(bound, given, shown)) is not None:
            given, shown = ([substitute(t, {bound.symbol: value}) for t in side] for side in (given, shown))
            given = [t for t in given if not (is_builtin_of(t, ("=", "<=")) and t.args[0] == t.args[1])]
            bounds = tuple(b for b in bounds if b is not bound)
    if given and not shown:
        last = next((t for t in given if is_builtin_of(t, ORDERS)), given[-1])
        given, shown = [t for t in given if t is not last], [opposite(last)]
    body = builtin("=>", conjunction(given), disjunction(shown)) if given else disjunction(shown)
    domains = [bound.domain for bound in bounds]
    bounds = tuple(sorted(bounds, key=lambda bound: domains.index(bound.domain)))
    return bind(Binder.FORALL, bounds, body) if bounds else body


def without_implied(parts: list[Term]) -> list[Term]:
    """The conjuncts without ``x # "a"`` beside ``x = "b"``."""
    labels = {t.args[0]: t.args[1] for t in parts if is_builtin(t, "=") and isinstance(t.args[1], Str)}

    def is_excluded(term: Term) -> bool:
        is_test = is_builtin(term, "=") and isinstance(term.args[1], Str)
        return is_test and isinstance(term, Apply) and labels.get(term.args[0]) not in (None, term.args[1])

    return [part for part in parts if not is_excluded(negation(part))]


def opposite(formula: Term) -> Term:
    """The negation; ``b < a`` for ``a <= b``."""
    if is_builtin_of(formula, ORDERS):
        return builtin("<" if formula.op.name == "<=" else "<=", *reversed(formula.args))
    return negation(formula)


def _sides(clause: Term) -> tuple[list[Term], list[Term]]:
    """The premises, and the formulas one of which they imply."""
    if is_builtin(clause, "~"):
        return [*conjuncts(clause.args[0])], []
    if is_builtin(clause, "=>"):
        given, shown = _sides(clause.args[1])
        return [*conjuncts(clause.args[0]), *given], shown
    return [], [*clause.args] if is_builtin(clause, "\\/") else [clause]


def _decisive_value(bound: Bound, given: list[Term], shown: list[Term]) -> Term | None:
    """A value of the variable for which the clause implies the clause for all others."""
    own = ref(bound.symbol)
    uses = [t for t in (*given, *map(opposite, shown)) if bound.symbol in t.free]
    limits: tuple[list[tuple[str, Term]], ...] = ([], [])  # those below the variable, and those above it
    for use in uses:
        if is_builtin_of(use, ("=", *ORDERS)) and own in use.args:
            side = int(use.args[0] == own)
            if bound.symbol not in use.args[side].free:
                if use.op.name == "=":
                    return use.args[side] if use in given else None
                limits[side].append((use.op.name, use.args[side]))
    if sum(map(len, limits)) < len(uses) or not is_builtin_of(bound.domain, NUMBERS):
        return None
    if not limits[0] and is_builtin(bound.domain, "Nat"):
        return Num(0)
    return next((side[0][1] for side in limits if len(side) == 1 and side[0][0] == "<="), None)


def _without_true(term: Term) -> Term:
    if isinstance(term, Bind) and term.binder is Binder.FORALL:
        term = map_children(term, _without_true)
        return _TRUE if isinstance(term, Bind) and term.body == _TRUE else term
    if not is_builtin_of(term, ("/\\", "\\/", "=>")):
        return term
    parts = [_without_true(part) for part in term.args]
    if term.op.name == "/\\":
        return conjunction([part for part in dict.fromkeys(parts) if part != _TRUE])
    if term.op.name == "\\/":
        return _TRUE if _TRUE in parts else disjunction([*dict.fromkeys(parts)])
    return parts[1] if _TRUE in parts else builtin("=>", *parts)
