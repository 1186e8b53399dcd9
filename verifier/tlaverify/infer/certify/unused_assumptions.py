"""Remove assumptions suggested by a TLC configuration that the proof does not need."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.infer.certify.check import (
    QUICK,
    Checked,
    ProofChecker,
    check_once,
    options_of,
)
from tlaverify.infer.certify.proof import Claim
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Kind, Term, builtin
from tlaverify.schedule.result import Result

_MAX_EFFORT: Final = 0.3
"""The largest effort for a query.  An assumption counts as needed if the query exceeds it."""


def drop_unused_assumptions(checked: Checked, checker: ProofChecker, formulas: Sequence[Term]) -> Checked:
    """The proof without the assumptions in ``formulas`` that it does not need (``Claim.left_out``).


    The quick queries only select the assumptions.  The shorter proof is used only if all its obligations are
    proved.
    """
    if not formulas or checked.unproved:
        return checked
    all_ = [o for t in checked.module.theorems.values() for o in t.obligations]
    using = [
        (o, r) for o, r in zip(all_, checked.results, strict=True)
        if any(h.statement in formulas for h in o.hypotheses)
    ]
    try:
        out = list(_of_nothing_else(checked.claim, formulas))
        needing = [pair for pair in using if len(using) == 1 or not _is_proved(*pair, formulas, checker)]
        for formula in (f for f in formulas if f not in out):
            if all(_is_proved(*pair, (*out, formula), checker) for pair in needing):
                out.append(formula)
        if not out:
            return checked
        shorter = check_once(replace(checked.claim, left_out=frozenset(out)), checker)
    except KeyboardInterrupt:
        return checked
    return checked if shorter.unproved else shorter


def _of_nothing_else(claim: Claim, formulas: Sequence[Term]) -> Iterator[Term]:
    """The assumptions about constants that neither the specification nor the invariant mentions."""
    system = claim.system
    whole = builtin("/\\", system.init, system.next, *(p.formula for p in claim.parts))
    used = symbols_in(whole, system.definitions)
    for formula in formulas:
        if any(s.kind is Kind.CONSTANT and s not in used for s in symbols_in(formula, system.definitions)):
            yield formula


def _is_proved(
    obligation: Obligation, before: Result, without: Sequence[Term], checker: ProofChecker
) -> bool:
    """Whether the obligation, whose result is ``before``, is proved quickly without these hypotheses."""
    fewer = tuple(h for h in obligation.hypotheses if h.statement not in without)
    easy = len({a.name for a in before.attempts}) <= 1
    effort = max(QUICK, min(_MAX_EFFORT, 2 * before.work))
    options = options_of(replace(checker, effort=effort, first_pass=easy), sizes=False)
    return checker.prover.proved([replace(obligation, hypotheses=fewer)], options)[0]
