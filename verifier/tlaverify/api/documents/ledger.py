"""The documents of ``verify ledger``."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any

from tlaverify.api.gate.compare import Comparison
from tlaverify.api.gate.run import GateRun
from tlaverify.api.gate.update import LedgerFile
from tlaverify.check.ledger.compare import Change
from tlaverify.check.ledger.outcomes import diagnostic_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.transcript import Transcript
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.report.document import INTERRUPTED, Document, diagnostic_object, next_steps
from tlaverify.report.json_report import run_document


def comparison_document(comparison: Comparison, transcript: Transcript) -> Document:
    changes = comparison.changes
    own = {
        "outcome": comparison.outcome.value,
        "violations": [diagnostic_object(d) for d in comparison.violations],
        "regressions": [_change(c) for c in changes if c.regression],
        "restated": [_change(c) for c in changes if c.restated],
        "changes": [{"name": c.name, "message": c.message} for c in changes if not c.fails],
    }
    return _ledger_document("ledger-check", comparison.work, transcript, comparison.failures, own)


def update_document(
    work: GateRun, transcript: Transcript, files: Sequence[LedgerFile], refusals: Sequence[Diagnostic]
) -> Document:
    own = {
        "files": [{"path": shown_path(str(file.path)), "action": file.action} for file in files],
        "refusals": [diagnostic_object(d) for d in refusals],
    }
    return _ledger_document("ledger-update", work, transcript, refusals, own)


def _change(change: Change) -> dict[str, Any]:
    return {"name": change.name, **diagnostic_object(diagnostic_of(change))}


def _ledger_document(
    schema: str, work: GateRun, transcript: Transcript, failing: Sequence[Diagnostic], own: Mapping[str, Any]
) -> Document:
    """The document of the run, with the models and the keys ``own``.  ``failing`` give the next steps."""
    checked = run_document(transcript, lambda: {o.id: o for o in work.project.obligations})
    models = work.models
    checks = {m.name: [asdict(c) for c in m.ledger.checks] for m in models.recorded.values()}
    left = [
        (shown_path(str(real)), models.unreadable[real].message if real in models.unreadable else INTERRUPTED)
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
        body={**checked.body, "models": checks, **own},
        diagnostics=(*checked.diagnostics, *models.warnings()),
        next=(*next_steps(hint for d in failing for hint in d.hints), *checked.next),
        not_checked=(*checked.not_checked, *left),
    )
