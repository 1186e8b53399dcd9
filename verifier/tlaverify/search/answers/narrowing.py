"""Prove a property for fewer constants: with the model's switches, their order, or their values."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from tlaverify.induction.engine.turns import limit_seconds
from tlaverify.induction.premises.constants import Strength
from tlaverify.kernel.term import Term
from tlaverify.search.answers.answer import ProofAttempt
from tlaverify.search.answers.ask import InvariantSearch

_SECONDS: Final = 5.0
"""The nominal seconds for each step, at budget 1.  If an assumption helps at all, it helps at once."""


def narrow_attempt(
    search: InvariantSearch,
    failed: ProofAttempt,
    attempt_with: Callable[[tuple[Term, ...]], ProofAttempt],
    budget: float,
    with_values: bool,
) -> ProofAttempt:
    """The proof with the weakest of these assumptions, or else the failed attempt.  It runs in a job.

    attempt_with  searches with further assumptions.
    with_values   whether a proof for the model's numbers would say more than its exploration.

    The strongest assumptions are tried first, because most open invariants stay open even with those.
    A proof that needs an order or fixed values is only noted in the failed attempt: it may hide a bug.
    """
    harmless = search.context.constants.propose(Strength.CHOICE)
    strongest = Strength.VALUE if with_values else Strength.ORDER
    best, tried = failed, []
    for strength in (strongest, Strength.ORDER, Strength.CHOICE):
        assumed = tuple(
            f for f in search.context.constants.propose(strength) if f not in search.context.assumptions
        )
        if not assumed or assumed in tried:
            continue
        tried.append(assumed)
        with limit_seconds(budget * _SECONDS):
            attempt = attempt_with(assumed)
        used = tuple(formula for _, formula in attempt.assumptions if formula in assumed)
        if attempt.proved:
            best = attempt if set(used) <= set(harmless) else replace(failed, proved_for=used)
        if attempt.interrupted or not attempt.proved:
            return replace(best, interrupted=attempt.interrupted)
    return best


def offer_order(
    search: InvariantSearch,
    refuted: ProofAttempt,
    attempt_with: Callable[[tuple[Term, ...]], ProofAttempt],
    budget: float,
) -> ProofAttempt:
    """Add to a violation with other constants the order under which the property is proved, if it is."""
    constants, attempt = search.context.constants, refuted
    assumed: tuple[Term, ...] = ()
    with limit_seconds(budget * _SECONDS):
        while attempt.violation is not None:
            more = constants.exclude(attempt.violation.trace.instance.constants, Strength.ORDER)
            if set(more) <= set(assumed):
                break
            assumed = tuple(dict.fromkeys((*assumed, *more, *constants.propose(Strength.CHOICE))))
            attempt = attempt_with(assumed)
    used = tuple(formula for _, formula in attempt.assumptions if formula in assumed)
    return replace(refuted, proved_for=used if attempt.proved else (), interrupted=attempt.interrupted)
