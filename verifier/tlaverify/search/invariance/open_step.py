"""The counterexample to induction that remains when the search ends without an invariant."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from msgspec import Struct

from tlaverify.kernel.term import Term
from tlaverify.models.traces.trace import Trace, breaking_step
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.cti.oracle import CTI
from tlaverify.search.invariance.apart import Apart, tell_apart

_MAX_STATES: Final = 5_000
"""These states only improve a hint, so the exploration stays short."""


class OpenStep(Struct, frozen=True):
    """A CTI for the user: the lemmas and the goal hold before the step, and one fails after it.

    way     the two states; its goal is the formula that becomes false. It has only the first state if
            the step evaluates an undefined expression.
    broken  the name of the lemma or type that becomes false; empty for the goal.
    apart   what distinguishes the first state from the reachable ones.
    """

    way: Trace
    broken: str
    action: str
    apart: Apart


def open_step(cti: CTI, lemmas: Mapping[Lemma, str], goal: Term) -> OpenStep | None:
    """Replay the CTI with the evaluator. Returns None if a lemma excludes it. ``lemmas`` has their names."""
    if cti.list_violated(lemmas):
        return None
    instance, own = cti.oracle.sample.instance, cti.target
    names = dict[Lemma | None, str]([(None, ""), *lemmas.items()])
    if isinstance(own, TypeLemma):
        names[own] = f"the type of {own.variable.name}"
    variables, reached = instance.system.variables, instance.explore(_MAX_STATES)
    rows = dict.fromkeys([*reached.states, *cti.oracle.sample.states])
    known = (dict(zip(variables, row, strict=True)) for row in rows)
    state, complete = dict(zip(variables, cti.before, strict=True)), reached.complete and not reached.cut
    for target, name in names.items():
        if way := breaking_step(goal if target is None else state_lemma(target), instance, cti.before):
            return OpenStep(way, name, way.actions[0].name, tell_apart(state, known, complete))
    formula = goal if own is None else state_lemma(own)
    if own not in names or not (action := cti.oracle.find_breaking_action(cti, formula)):
        return None
    way = Trace(instance, formula, (state,), ())
    return OpenStep(way, names[own], action, tell_apart(state, known, complete))
