"""The proof that remains when a search ends without a complete one."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tlaverify.search.invariance.certify.check import ProofChecker
from tlaverify.search.invariance.certify.choose_facts import with_first_facts
from tlaverify.search.invariance.outcome import Inconclusive, Inference, Synthesised

_BUDGET_SHARE: Final = 0.1
"""Some steps of an unfinished proof are false, and each of them uses up this share."""


def partial_proof(outcome: Inference, checker: ProofChecker) -> str | None:
    """The text of the module with the lemmas found so far; None if the search left no plan.

    An unproved step gets a step for each action. The steps that stay unproved are OMITTED.
    """
    quick = replace(checker, effort=_BUDGET_SHARE)
    if isinstance(outcome, Synthesised):
        checked = outcome.checked
    elif isinstance(outcome, Inconclusive) and (plan := outcome.plan) is not None:
        invariant = plan.invariant.with_all_premises(
            c.name for c in (plan.invariant.goal, *plan.invariant.lemmas)
        )
        checked = quick.check(with_first_facts(replace(plan, invariant=invariant)))
    else:
        return None
    failed = [key for key in checked.steps(checked.unproved) if key.theorem == "consecution"]
    whole = [key for key in failed if not checked.plan.step(key).split]
    if whole and len(checked.plan.problem.system.actions) > 1:
        checked = quick.check(checked.plan.with_steps(whole, split=True))
    return checked.with_open_steps()
