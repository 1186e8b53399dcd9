r"""Simplify a temporal formula, so that the search for lassos has fewer and smaller automata.

1 # 2 => F              becomes   F
A(p, q) \/ A(q, p)      becomes   A(p, q)         if p and q have the same value, also across quantifiers
[](<>P \/ <>Q)          becomes   []<>(P \/ Q)    which needs no automaton; a negated premise WF gives it
"""

from __future__ import annotations

from collections import defaultdict
from contextlib import suppress
from typing import Final

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Term, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.temporal import (
    Ltl,
    StepAtom,
    always,
    both,
    either,
    eventually,
    operands,
    under,
)
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored

_TRUE: Final = both(())
_FALSE: Final = either(())


def simplify_formula(instance: Instance, formula: Ltl) -> Ltl:
    """A formula that the same behaviours of the instance satisfy."""
    names: dict[Value, Term] = defaultdict(lambda: ref(fresh("value")))
    # The first of all formulas that differ only in bound variables, or in the order of operands.
    first: dict[object, Ltl] = {}

    def simplify(part: Ltl) -> Ltl:
        if not isinstance(part, StepAtom):
            args = [simplify(arg) for arg in part.args]
            return first.setdefault((part.op, frozenset(args)), _combine(part.op, args))
        bindings, reads = dict(part.bindings), instance.reads(part.term)
        if not reads.now and not reads.after and instance.is_trackable(part.term):
            with suppress(NotExplored):  # the failure is reported where the value is needed
                holds = instance.call(instance.predicate(part.term, [*bindings]), (), *bindings.values())
                return _TRUE if holds == part.positive else _FALSE
        ground = substitute(part.term, {symbol: names[value] for symbol, value in bindings.items()})
        return first.setdefault((ground, part.positive), part)

    return simplify(formula)


def _combine(op: str, args: list[Ltl]) -> Ltl:
    if op == "and":
        return _FALSE if _FALSE in args else both(args)
    if op == "or":
        return _TRUE if _TRUE in args else either(args)
    if (body := args[0]) in (_TRUE, _FALSE):
        return body
    if op == "eventually":
        return eventually(body)
    goals = [under(part, "eventually") for part in operands(body, "or")]
    return always(body if None in goals else eventually(either(filter(None, goals))))
