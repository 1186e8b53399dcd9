"""Prove an open invariant for fewer constants: with the model's switches, their order, or their values."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from tlaverify.kernel.term import Term, conjunction
from tlaverify.search.answers.answer import ProofAttempt
from tlaverify.search.answers.ask import InvariantSearch
from tlaverify.search.engine.turns import at_most
from tlaverify.search.infer.premises.model_assumptions import choices, numeric_values, orders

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
    A proof for fixed values is only noted in the failed attempt: its ASSUME would weaken all other theorems.
    """
    system = search.system()
    goals = conjunction([check.formula for check in search.subject.checks if check.formula is not None])
    chain = orders(system, goals)
    values = numeric_values(system, goals) if with_values else []
    levels = ([*choices(system), *more] for more in (values or chain, chain, []))
    known = {*search.assumptions, *system.assumed}
    best = failed
    for assumed in filter(None, dict.fromkeys(tuple(f for f in level if f not in known) for level in levels)):
        with at_most(budget * _SECONDS):
            attempt = attempt_with(assumed)
        used = tuple(formula for _, formula in attempt.assumptions if formula in assumed)
        if attempt.proved:
            best = attempt if set(used).isdisjoint(values) else replace(failed, proved_for=used)
        if attempt.interrupted or not attempt.proved:
            return replace(best, interrupted=attempt.interrupted)
    return best
