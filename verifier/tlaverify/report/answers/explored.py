"""The table of a TLC model that was explored without a search for proofs."""

from collections.abc import Sequence

from tlaverify.check.ledger.coverage import CheckOutcome
from tlaverify.check.session.outcome.transcript import CheckRow, CheckTable
from tlaverify.explain.render.trace_text import path_lines
from tlaverify.kernel.words import plural
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.results import Check, Finding, Status
from tlaverify.models.modelcheck.warnings import is_about_initial_states
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.report.answers.coverage import action_rows
from tlaverify.report.answers.rows import explored_summary
from tlaverify.report.answers.violations import violation_lines


def explored_table(
    title: str, system: TransitionSystem, outcomes: Sequence[CheckOutcome], width: int
) -> CheckTable:
    """A row for each check.  ``width`` is that of the traces."""
    return CheckTable(
        title,
        tuple(_row(system, outcome, width) for outcome in outcomes),
        coverage=action_rows(outcome.finding for outcome in outcomes),
    )


def _row(system: TransitionSystem, outcome: CheckOutcome, width: int) -> CheckRow:
    check, finding = outcome.check, outcome.finding
    answer = ModelAnswer(check, finding, initial_only=is_about_initial_states(check, system))
    status, text = finding.status, explored_summary(answer)
    if outcome.theorem is not None:
        status, text = Status.PROVED, f"proved by {outcome.theorem.id}; {text}"
    elif outcome.obstacle and outcome.verdict != "tested":
        text += f"; {outcome.obstacle}"
    expected = outcome.verdict == "violated as expected"
    if outcome.must_fail:
        text += ", as expected" if expected else "; but a violation is expected"
    return CheckRow(
        check.name,
        status=status.value,
        summary=text,
        judgement=outcome.judgement,
        place=finding.place or system.place,
        states=finding.coverage.states,
        trace="" if expected else trace_text(check, finding, width),
    )


def trace_text(check: Check, finding: Finding, width: int) -> str:
    """The behaviour that violates or witnesses the check; empty if there is none."""
    if (witness := finding.witness) is not None:
        headline = f"{check.name} is reached after {plural(len(witness.actions), 'step')}"
        return "\n".join([headline, *path_lines(witness, "initial state", width)])
    return "" if finding.violation is None else "\n".join(violation_lines(ModelAnswer(check, finding), width))
