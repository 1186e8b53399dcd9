r"""Negation normal form, with each quantifier over as little as possible, and the cases of a negated goal.

Both functions keep the meaning of a formula.  ``sorts`` and ``instantiation`` begin with their results.

Source: A. Nonnengart and C. Weidenbach, "Computing small clause normal forms", 2001, sections 3 and 5.
"""

from functools import lru_cache
from itertools import product
from math import prod
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.smt import BOOL, Expr

_MAX_CASES: Final = 32
"""The cases of the conjuncts multiply, so a conjunction with more stays whole."""


@lru_cache(16384)
def normalise(e: Expr, positive: bool = True) -> Expr:
    """The formula, or its negation, with only conjunctions, disjunctions and quantifiers above literals."""
    if e.op is smt.APPLY and e.name == "ext!":  # a mark, which is true in the intended model
        return smt.TRUE if positive else smt.FALSE
    if e.op is smt.NOT:
        return normalise(e.args[0], not positive)
    if e.op in (smt.AND, smt.OR):
        join = smt.conj if (e.op is smt.AND) == positive else smt.disj
        return join(normalise(part, positive) for part in e.args)
    if e.bound:
        return _quantify((e.op is smt.FORALL) == positive, e, normalise(e.args[0], positive))
    if e.op is smt.ITE:
        test, yes, no = e.args
        # The formula and its negation get dual forms, so that a search sees when a goal repeats a hypothesis.
        return normalise(smt.conj((smt.implies(test, yes), smt.disj((test, no)))), positive)
    if e.op is smt.EQ and e.args[0].sort == BOOL:
        # Both forms are conjunctions.  With dual ones, Z3's own instantiation no longer proves mypyvy's Raft.
        left, right = e.args
        first = smt.disj((normalise(left, False), normalise(right, positive)))
        return smt.conj((first, smt.disj((normalise(left), normalise(right, not positive)))))
    return e if positive else smt.not_(e)


def _quantify(is_universal: bool, quantifier: Expr, body: Expr) -> Expr:
    r"""``\A x : P \/ Q(x)`` becomes ``P \/ \A x : Q(x)``, so that more formulas are equal."""
    bound = quantifier.bound
    if is_universal and quantifier.pats:
        return smt.forall(bound, body, quantifier.pats)
    op, join, bind = (smt.OR, smt.disj, smt.forall) if is_universal else (smt.AND, smt.conj, smt.exists)
    parts = smt.operands(op, body)
    outside = [part for part in parts if part.free.isdisjoint(bound)]
    return join((*outside, bind(bound, join(part for part in parts if part not in outside))))


def list_cases(e: Expr) -> list[Expr]:
    """Formulas whose disjunction is ``e``.  A solver needs far fewer instances for each than for all."""
    if not e.quantified:
        return [e]
    if e.op is smt.OR:
        return [case for part in e.args for case in list_cases(part)]
    if e.op is smt.EXISTS:
        return [smt.exists(e.bound, case) for case in list_cases(e.args[0])]
    if e.op is smt.AND:
        factors = [list_cases(part) for part in e.args]
        if prod(map(len, factors)) <= _MAX_CASES:
            return [smt.conj(choice) for choice in product(*factors)]
    return [e]
