"""Check a candidate in the TLC model.  The cells are about the module as written, and know no errors."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tlaverify.check.session.find_model import resources_of
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.opening import open_exploration
from tlaverify.induction.question.pacing import PacedExploration, has_assertions
from tlaverify.induction.table.reachable import ranges_over_numbers
from tlaverify.induction.table.table import ModelOutcome
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.term import Term
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.exploration import MAX_STATES, ExplorationListener
from tlaverify.models.modelcheck.results import Check, CheckKind, Status

_BRIEF_SECONDS: Final = 0.5
"""The nominal seconds for finding errors in a model whose checks are all proved.

The user runs this command after each edit.
"""
_FEW_STATES: Final = 20
"""A check that quantifies over all numbers can take a twentieth of a second in each state."""


def check_in_model(
    context: QuestionContext,
    given: Sequence[tuple[str, Term]],
    assumptions: Sequence[Term] | None,
    max_states: int | None,
) -> ModelOutcome:
    """Explore the subject's model for the named state predicates. Raises KeyboardInterrupt.

    assumptions  those of the proof; None if the candidate is not proved.  The model is then explored only if
                 it replaces definitions, because the conjuncts have been tested already.
    max_states   if None, a model that the proof covers is explored briefly, and any other as usual.

    The predicates are not split into conjuncts, because the model may replace a whole conjunction.
    """
    checks = tuple(Check(CheckKind.INVARIANT, name, formula) for name, formula in dict.fromkeys(given))
    subject = replace(context.subject, checks=checks)
    opened = open_exploration(
        context.question,
        subject,
        context.workspace,
        context.roots,
        ExplorationListener(status=context.status),
        resources=resources_of(context.prover.options.jobs, context.prover.options.memory),
    )
    if (exploration := opened.exploration) is None:
        return ModelOutcome(warnings=opened.warnings)
    replaced = exploration.replaced_in([*subject.system.assumed, *(formula for _, formula in given)])
    if assumptions is None and not replaced:
        return ModelOutcome()
    proofs = {} if assumptions is None else {c: exploration.proof(c, assumptions) for c in checks}
    notes: tuple[Diagnostic, ...] = ()
    is_covered = proofs and not any(proof.gap for proof in proofs.values())
    if max_states is None and is_covered and not has_assertions(context.subject):
        paced = PacedExploration(exploration, MAX_STATES)
        is_slow = any(ranges_over_numbers(check, subject.system) for check in checks)
        paced.explore_before_passing(_FEW_STATES if is_slow else MAX_STATES, _BRIEF_SECONDS)
        exploration.finish(paced.limit, proofs, until_violated=True)
        notes = paced.list_notes()
    else:
        exploration.finish(max_states or MAX_STATES, proofs, until_violated=True)
    answers = [ModelAnswer(check, finding) for check, finding in exploration.problems().items()]
    answers += (ModelAnswer(c, exploration.finding(c), proof=proofs.get(c)) for c in checks)
    outcome = ModelOutcome(replaced=replaced, warnings=(*exploration.warnings, *notes))
    if violated := tuple(answer for answer in answers if answer.status is Status.VIOLATED):
        return replace(outcome, violated=violated)
    if failures := [why for answer in answers if (why := _describe_failure(answer))]:
        return replace(outcome, failure=failures[0])
    covered = all(answer.decision.covered for answer in answers)
    return outcome if covered else replace(outcome, extent=exploration.coverage.extent)


def _describe_failure(answer: ModelAnswer) -> str:
    """Why the model does not pass the check; empty if it does, or if an unproved candidate is true so far."""
    finding = answer.finding
    if answer.decision.passed:
        return ""
    if finding.status is Status.NOT_CHECKED or finding.coverage.stopped or answer.proof is None:
        return finding.reason or finding.coverage.stopped
    return f"only {finding.coverage.extent} were explored, and {answer.proof.gap}"
