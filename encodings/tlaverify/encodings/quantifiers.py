"""Attach triggers to the quantifiers of a formula.

The searches in ``triggers`` and ``loops`` return only patterns, which have no meaning in SMT-LIB, and terms
to mark, and a mark is true in the intended model.  So the formula keeps its meaning, whatever they choose.
"""

from itertools import filterfalse

from tlaverify.encodings import smt
from tlaverify.encodings.loops import loop_triggers
from tlaverify.encodings.smt import BOOL, Expr
from tlaverify.encodings.triggers import choose_triggers, nested_triggers
from tlaverify.encodings.twins import find_mark, is_mark


def add_triggers(e: Expr, polarity: int = 1) -> Expr:
    """Add a trigger to every quantifier in the formula.

    polarity  +1 if the formula is asserted, -1 if its negation is, 0 if it occurs with both polarities.
    """
    if is_mark(e):  # it must never weaken a formula, or be something to prove
        return e if polarity == 1 else smt.TRUE
    if not e.quantified and not _has_marks(e):
        return e
    if e.bound:
        return _quantifier(e, polarity)
    match e.op:
        case smt.NOT:
            return smt.not_(add_triggers(e.args[0], -polarity))
        case smt.AND:
            return smt.conj(add_triggers(a, polarity) for a in e.args)
        case smt.OR:
            return smt.disj(add_triggers(a, polarity) for a in e.args)
        case smt.ITE if e.sort == BOOL:
            test, a, b = e.args
            if polarity and test.quantified:  # as two implications, the test has a definite polarity in each
                return add_triggers(smt.conj((smt.implies(test, a), smt.disj((test, b)))), polarity)
            return smt.ite(add_triggers(test, 0), add_triggers(a, polarity), add_triggers(b, polarity))
        case smt.EQ if e.args[0].sort == BOOL and polarity:
            a, b = e.args
            both = smt.conj((smt.implies(a, b), smt.implies(b, a)))
            return add_triggers(both, polarity)
    return e.with_args(tuple(add_triggers(a, 0) for a in e.args))


def _has_marks(e: Expr) -> bool:
    return is_mark(e) or (e.op in (smt.NOT, smt.AND, smt.OR) and any(map(_has_marks, e.args)))


def _quantifier(e: Expr, polarity: int) -> Expr:
    if polarity == 1 and e.op is smt.FORALL:
        bound, guards, core = _flattened(e)
        if not (patterns := loop_triggers(bound, [*filterfalse(is_mark, guards)], [*core])):
            bound, guards, core = _flattened(e, take_last=True)
            patterns = nested_triggers(e, bound, [*filterfalse(is_mark, guards)], [*core])
        if patterns:
            twins = tuple(guard for guard in guards if is_mark(guard) and guard.applied)
            if frozenset().union(*(twin.free for twin in twins)).issuperset(bound):
                patterns = (*patterns, twins)
            merged = Expr(smt.OR, (*(Expr(smt.NOT, (g,), BOOL) for g in guards), *core), BOOL)
            return smt.quantified(smt.FORALL, add_triggers(merged, polarity), bound, patterns)
    body = add_triggers(e.args[0], polarity)
    patterns, marked = choose_triggers(e.with_args((body,)), polarity)
    if patterns and (twin := find_mark(e)) and (twin,) not in patterns:
        patterns = (*patterns, (twin,))
    if marked:
        join = smt.OR if e.op is smt.FORALL else smt.AND
        marks = (smt.not_(smt.mark(v)) if join is smt.OR else smt.mark(v) for v in marked)
        body = Expr(join, (*marks, *smt.operands(join, body)), BOOL)
    return smt.quantified(e.op, body, e.bound, patterns)


def _flattened(e: Expr, take_last: bool = False) -> tuple[tuple[Expr, ...], list[Expr], list[Expr]]:
    """Split nested universal quantifiers into their variables, their guards, and the other disjuncts.

    take_last  whether to go on into the last of several inner quantifiers.  The others stay disjuncts.
    """
    bound: tuple[Expr, ...] = ()
    guards: list[Expr] = []
    core: list[Expr] = []
    while e.op is smt.FORALL and not e.pats:
        bound += e.bound
        body = e.args[0]
        rest: list[Expr] = []
        for p in smt.operands(smt.OR, body):
            if p.op is smt.NOT and p.args[0].op is smt.APPLY and p.args[0].args:
                guards.append(p.args[0])
            else:
                rest.append(p)
        inner = [p for p in rest if p.op is smt.FORALL]
        inner = inner[-1:] if take_last else inner
        others = [p for p in rest if p is not inner[0]] if len(inner) == 1 else rest
        taken = frozenset(bound).union(*(p.free for p in (*guards, *core, *others)))
        if len(inner) != 1 or not taken.isdisjoint(inner[0].bound):
            core.extend(rest)
            break
        core.extend(others)
        e = inner[0]
    else:
        core.append(e)
    return bound, guards, core
