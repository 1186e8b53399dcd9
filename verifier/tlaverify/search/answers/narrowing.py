"""Prove a property for fewer constants: with the model's switches, their order, or their values."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from itertools import permutations
from typing import Final

from tlaverify.induction.assumptions.constants import Strength
from tlaverify.induction.engine.turns import limit_seconds
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.values import Boolean
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind, Finding
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.answers.answer import FailedAttempt, ProofAttempt, RefutedAttempt
from tlaverify.search.answers.ask import InvariantSearch
from tlaverify.search.properties.outcome import PropertyOutcome

_SECONDS: Final = 5.0
"""The nominal seconds for each step, at budget 1.  If an assumption helps at all, it helps at once."""
_REFUTING_SECONDS: Final = 1.5
"""One turn of a search, because each open check pays it."""
_STATES: Final = 2_000
"""A limit of 1 is exceeded within a few steps."""


def narrow_check(
    search: InvariantSearch, check: Check, finding: Finding, failed: FailedAttempt, budget: float
) -> ProofAttempt | None:
    """The attempt that replaces the failed one; None if there is nothing to try.  Raises DiagnosticError."""

    def attempt_with(assumed: tuple[Term, ...]) -> ProofAttempt:
        from tlaverify.search.answers.properties import PropertySearch

        assert check.formula is not None
        if check.kind is CheckKind.PROPERTY:
            return PropertySearch(search, check, finding, budget, lambda _: None).prove_by_reduction(assumed)
        return search.attempt(check.name, check.formula, budget, assumed=assumed)

    if failed.violation is None and failed.temporal:
        failed = _refute_in_other_order(search, check, failed, budget)
    if search.context.assumes_switches:  # in a large system, each attempt takes seconds
        return failed
    if failed.violation is not None:
        return _offer_order(search, failed, attempt_with, budget)
    if check.kind is not CheckKind.INVARIANT:
        return None
    with_values = bool(finding.coverage.constraints) or not finding.coverage.complete
    return _narrow_attempt(search, failed, attempt_with, budget, with_values)


def _narrow_attempt(
    search: InvariantSearch,
    failed: FailedAttempt,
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
    best: ProofAttempt = failed
    tried = []
    for strength in (strongest, Strength.ORDER, Strength.CHOICE):
        proposed = search.context.constants.propose(strength)
        assumed = tuple(f for f in proposed if f not in search.context.assumptions)
        if not assumed or assumed in tried:
            continue
        tried.append(assumed)
        with limit_seconds(budget * _SECONDS):
            attempt = attempt_with(assumed)
        if attempt.proved:
            used = tuple(formula for _, formula in attempt.assumptions if formula in assumed)
            best = attempt if set(used) <= set(harmless) else replace(failed, proved_for=used)
        if attempt.interrupted or not attempt.proved:
            return replace(best, interrupted=attempt.interrupted)
    return best


def _offer_order(
    search: InvariantSearch,
    refuted: FailedAttempt,
    attempt_with: Callable[[tuple[Term, ...]], ProofAttempt],
    budget: float,
) -> ProofAttempt:
    """Add to a violation with other constants the order under which the property is proved, if it is."""
    constants = search.context.constants
    attempt: ProofAttempt = refuted
    assumed: tuple[Term, ...] = ()
    with limit_seconds(budget * _SECONDS):
        while attempt.violation is not None:
            more = constants.exclude(attempt.violation.trace.instance.constants, Strength.ORDER)
            if set(more) <= set(assumed):
                break
            assumed = tuple(dict.fromkeys((*assumed, *more, *constants.propose(Strength.CHOICE))))
            attempt = attempt_with(assumed)
    used = tuple(f for _, f in attempt.assumptions if f in assumed) if attempt.proved else ()
    return replace(refuted, proved_for=used, interrupted=attempt.interrupted)


def _refute_in_other_order(
    search: InvariantSearch, check: Check, failed: FailedAttempt, budget: float
) -> FailedAttempt:
    """Check a temporal property for each way to reverse the order of two of the model's numbers."""
    system = search.context.assume_model()[0]
    examples = system.examples if isinstance(system, SystemWithExamples) else {}
    numbers = {constant: value for constant, value in examples.items() if isinstance(value, int)}
    switches = {constant: value for constant, value in examples.items() if isinstance(value, Boolean | str)}
    with limit_seconds(budget * _REFUTING_SECONDS):
        for lower, upper in permutations(numbers, 2):
            if numbers[lower] > numbers[upper]:
                continue
            with suppress(NotExplored):
                instances = small_instances(system, 2, switches, sizes={lower: 3, upper: 1})
                (finding,) = check_small_instances(system, [check], _STATES, instances, only_given=True)
                violation = finding.violation
                if violation and violation.certain:
                    return RefutedAttempt(violation=violation, temporal=PropertyOutcome())
    return failed
