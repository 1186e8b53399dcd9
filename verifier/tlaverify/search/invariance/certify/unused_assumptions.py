"""Drop the assumptions from a TLC configuration that the proof does not use."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Kind, Term, conjunction, is_builtin
from tlaverify.search.engine.turns import BudgetSpent
from tlaverify.search.invariance.certify.check import QUICK, Checked, ProofChecker
from tlaverify.solvers.minimal import minimal
from tlaverify.solvers.schedule.result import Result

_MAX_EFFORT: Final = 0.3
"""An assumption counts as used if a query without it needs more than this share of the prover's budget."""
_MAX_WORK: Final = 1.5
_QUERY_WORK: Final = 0.04
"""Nominal seconds for all queries, and for encoding one. Untested assumptions are kept."""
_FIRST_PASSES: Final = frozenset(("ptl", "typed", "sizes"))


def drop_unused_assumptions(checked: Checked, checker: ProofChecker) -> Checked:
    """Return the proof without unused assumptions (``ProofPlan.left_out``).

    Cheap queries guess which assumptions can be dropped; the whole proof is then checked without them.
    """
    plan, system, formulas = checked.plan, checked.plan.problem.system, checked.plan.problem.from_model
    if not formulas or checked.unproved:
        return checked
    whole = conjunction([system.init, system.next, *plan.formulas])
    mentioned = symbols_in(whole, system.definitions)
    relevant = [
        f
        for f in formulas
        if all(s.kind is not Kind.CONSTANT or s in mentioned for s in symbols_in(f, system.definitions))
    ]
    # The work may not suffice to test all.  Switches and bounds exclude cases that the user cares about.
    relevant.sort(key=lambda f: (not is_builtin(f, "="), not is_builtin(f, "<")))
    earlier = {c.name: c.earlier for c in plan.invariant.conjuncts if c.earlier}
    kept = [f for f in formulas if any(f in proof.assumptions for proof in earlier.values())]
    pairs = zip(checked.obligations, checked.results, strict=True)
    using = [
        (o, r)
        for o, r in pairs
        if any(h.statement in formulas and h.statement not in kept for h in o.hypotheses)
        and not ((key := checked.keys.get(o.step)) and key.conjunct in earlier)
    ]
    work = 0.0

    def is_proved(pair: tuple[Obligation, Result], dropped: Sequence[Term]) -> bool:
        nonlocal work
        if work > _MAX_WORK * checker.prover.options.budget:
            return False
        result = _without(*pair, dropped, checker)
        work += result.work + _QUERY_WORK * len(result.attempts)
        return result.proved

    def suffice(needed: list[Term], untested: list[Term]) -> list[Term] | None:
        dropped = [f for f in formulas if f not in kept + needed + untested]
        if (failed := next((pair for pair in using if not is_proved(pair, dropped)), None)) is None:
            return untested
        using.sort(key=lambda pair: pair is not failed)  # it probably needs the next assumption, too
        return None

    try:
        new = [f for f in formulas if f not in kept]
        using = [pair for pair in using if len(using) == 1 or not is_proved(pair, new)]
        used = kept + minimal((f for f in relevant if f not in kept), suffice)
        left_out = frozenset(formulas).difference(used)
        shorter = checker.check(replace(plan, left_out=left_out)) if left_out else checked
    except KeyboardInterrupt:  # the proof is complete, so it is the answer
        return replace(checked, interrupted=True)
    except BudgetSpent:
        return checked
    return replace(checked, interrupted=shorter.interrupted) if shorter.unproved else shorter


def _without(
    obligation: Obligation, before: Result, dropped: Sequence[Term], checker: ProofChecker
) -> Result:
    """Try briefly to prove the obligation, whose result was ``before``, without these hypotheses."""
    fewer = tuple(h for h in obligation.hypotheses if h.statement not in dropped)
    passes = {attempt.name for attempt in before.attempts}
    easy = passes <= _FIRST_PASSES
    quick = replace(checker, effort=max(QUICK, min(_MAX_EFFORT, 2 * before.work)), first_pass=easy)
    (result,) = checker.obligations.check(
        [replace(obligation, hypotheses=fewer)], quick.options(sizes="sizes" in passes)
    )
    return result
