"""The counterexample to induction that remains when the search ends without an invariant."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.explain.traces.trace import Trace, breaking_step
from tlaverify.infer.apart import Apart, apart
from tlaverify.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.infer.clauses.statement import statement
from tlaverify.infer.cti.oracle import CTI
from tlaverify.kernel.term import Term

_MAX_STATES: Final = 5_000


@dataclass(frozen=True, slots=True)
class OpenStep:
    """A CTI for the user: the lemmas and the goal hold before the step, and one fails after it.

    way     the two states; its goal is the formula that becomes false.
    broken  the lemma that becomes false; None for the goal.
    apart   what distinguishes the first state from the reachable ones.
    """

    way: Trace
    broken: Lemma | None
    apart: Apart


def open_step(cti: CTI, lemmas: Sequence[Lemma], goal: Term) -> OpenStep | None:
    """Replay the CTI with the evaluator. Returns None if that fails, or if a lemma excludes the CTI."""
    if cti.excluded_by(lemmas):
        return None
    instance = cti.oracle.sample.instance
    for target in (None, *lemmas, *([cti.target] if isinstance(cti.target, TypeLemma) else ())):
        way = breaking_step(goal if target is None else statement(target), instance, cti.before)
        if way is not None:
            variables, reached = instance.system.variables, instance.explore(_MAX_STATES)
            rows = dict.fromkeys([*reached.states, *cti.oracle.sample.states])
            known = (dict(zip(variables, row, strict=True)) for row in rows)
            return OpenStep(way, target, apart(way.states[0], known, reached.complete and not reached.cut))
    return None
