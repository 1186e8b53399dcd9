"""The documents of ``verify ledger``."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Annotated, Literal

from msgspec import Struct

from tlaverify.api.documents.short import FileJson
from tlaverify.api.gate.compare import Comparison, GateOutcome
from tlaverify.api.gate.run import GateRun
from tlaverify.api.gate.update import LedgerFile
from tlaverify.check.ledger.model import CheckLine
from tlaverify.check.ledger.outcomes import diagnostic_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.transcript import Transcript
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.report.document import INTERRUPTED, Document, next_steps
from tlaverify.report.json_report import RunJson, run_document
from tlaverify.report.serialise import ANSWERED, INLINE, if_unanswered

type _CheckVerdicts = Literal[
    "proved", "tested", "violated as expected", "violated", "unfinished", "holds", "bounded", "failed"
]


@dataclass(frozen=True, slots=True)
class FailingChange:
    name: str
    diagnostic: Diagnostic = field(metadata=INLINE)


class HarmlessChange(Struct, frozen=True):
    name: str
    message: str


class CheckLineJson(CheckLine, frozen=True):
    """A check of a TLC model, or an inductive check of a module.

    statement  a digest.
    theorem    the theorem that covers the check, if any.
    """

    verdict: Annotated[str, _CheckVerdicts]


@dataclass(frozen=True, slots=True)
class GateJson:
    proofs: RunJson = field(metadata=INLINE)
    models: Mapping[str, Sequence[Annotated[CheckLine, CheckLineJson]]]


@dataclass(frozen=True, slots=True)
class ComparisonJson:
    """The run, compared with the ledgers.

    outcome  passed only with exit code 0; failed: see the exit code and the diagnostics.
    """

    gate: GateJson = field(metadata=INLINE)
    outcome: GateOutcome = field(metadata=if_unanswered("failed"))
    violations: Sequence[Diagnostic]
    diagnoses: Sequence[Diagnostic] = field(metadata=ANSWERED)
    regressions: Sequence[FailingChange]
    restated: Sequence[FailingChange]
    changes: Sequence[HarmlessChange]


@dataclass(frozen=True, slots=True)
class UpdateJson:
    """The run and its ledgers.  ``refusals`` are the failures because of which no ledger was written."""

    gate: GateJson = field(metadata=INLINE)
    files: Sequence[FileJson]
    refusals: Sequence[Diagnostic]


def comparison_document(comparison: Comparison, transcript: Transcript) -> Document:
    changes = comparison.changes
    document = _gate_document("ledger-check", comparison.work, transcript, comparison.failures)
    body = ComparisonJson(
        gate=document.body,
        outcome=comparison.outcome,
        violations=comparison.violations,
        diagnoses=comparison.diagnoses,
        regressions=[FailingChange(c.name, diagnostic_of(c)) for c in changes if c.regression],
        restated=[FailingChange(c.name, diagnostic_of(c)) for c in changes if c.restated],
        changes=[HarmlessChange(c.name, c.message) for c in changes if not c.fails],
    )
    return replace(document, body=body)


def update_document(
    work: GateRun, transcript: Transcript, files: Sequence[LedgerFile], refusals: Sequence[Diagnostic]
) -> Document:
    document = _gate_document("ledger-update", work, transcript, refusals)
    written = [FileJson(shown_path(file.path), file.action) for file in files]
    return replace(document, body=UpdateJson(document.body, written, refusals))


def _gate_document(
    schema: str, work: GateRun, transcript: Transcript, failing: Sequence[Diagnostic]
) -> Document:
    """The document of the run, with the models.  ``failing`` give the next steps."""
    checked = run_document(transcript, lambda: {o.id: o for o in work.project.obligations})
    models = work.models
    checks = {m.name: m.ledger.checks for m in models.recorded.values()}
    for module, ledger in models.inductive.recorded.items():
        lines = (CheckLine(line.check, line.statement, line.strength) for line in ledger.checks)
        checks[f"{shown_path(module)} (inductive)"] = tuple(lines)
    left = [
        (shown_path(real), models.unreadable[real].message if real in models.unreadable else INTERRUPTED)
        for real in models.files
        if real not in models.recorded
    ]
    left += [
        (f"{model.name}:{outcome.check.name}", "the test is unfinished")
        for model, outcomes in models.with_verdict("unfinished")
        for outcome in outcomes
    ]
    return replace(
        checked,
        schema=schema,
        body=GateJson(checked.body, checks),
        diagnostics=(*checked.diagnostics, *models.warnings()),
        next=(*next_steps(hint for d in failing for hint in d.hints), *checked.next),
        not_checked=(*checked.not_checked, *left),
    )
