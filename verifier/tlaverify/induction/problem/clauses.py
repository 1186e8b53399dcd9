"""Read a lemma as a clause with quantifiers."""

from __future__ import annotations

from typing import Final

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Bind, Binder, Bound, Term, is_builtin

NUMBERS: Final = ("Nat", "Int")


def split_clause(lemma: Term) -> tuple[list[Bound], list[Term], list[Term]]:
    """The variables of the leading quantifiers, the premises, and the formulas one of which they imply."""
    bounds: list[Bound] = []
    while isinstance(lemma, Bind) and lemma.binder is Binder.FORALL:
        own, lemma = open_bind(lemma)
        bounds += own
    return bounds, *_split_sides(lemma)


def _split_sides(clause: Term) -> tuple[list[Term], list[Term]]:
    """The premises, and the formulas one of which they imply."""
    if is_builtin(clause, "~"):
        return [*conjuncts(clause.args[0])], []
    if is_builtin(clause, "=>"):
        given, shown = _split_sides(clause.args[1])
        return [*conjuncts(clause.args[0]), *given], shown
    return [], [*clause.args] if is_builtin(clause, "\\/") else [clause]
