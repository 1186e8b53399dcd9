"""The document of ``verify audit``."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from tlaverify.api.checking import CheckResult
from tlaverify.api.documents.check import check_document
from tlaverify.check.audit.dependencies import Dependency
from tlaverify.check.session.exits import Exit, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.results import Run, TheoremRun
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.report.document import Document, Suggestion, diagnostic_object


def audit_document(result: CheckResult, denied: Sequence[Diagnostic] = ()) -> Document:
    """What each theorem rests on.  ``denied`` is the result of ``denials``."""
    checked = check_document(result)
    body = {
        "theorems": [_object(t) for t in result.run.theorems],
        "denied": [diagnostic_object(d) for d in denied],
        "open_steps": checked.body["open_steps"],
    }
    code = first_of([checked.exit, Exit.INCOMPLETE]) if denied else checked.exit
    steps = (*(Suggestion(f"remove this dependency: {d.message}") for d in denied), *checked.next)
    return replace(checked, schema="audit", exit=code, body=body, next=steps)


def denials(run: Run, kinds: Sequence[str]) -> list[Diagnostic]:
    """An error for each dependency of one of these kinds."""
    return [_denial(t, dependency) for t in run.theorems for dependency in t.dependencies.named(kinds)]


def proved_from(dependency: Dependency) -> list[str] | None:
    """The facts on which a proved theorem of the library ultimately depends; None for anything else."""
    from tlaverify.check.audit.library import proved_theorems, trusted_below

    return [*trusted_below(dependency.name)] if dependency.name in proved_theorems() else None


def _denial(one: TheoremRun, dependency: Dependency) -> Diagnostic:
    return Diagnostic(
        "denied",
        f"{one.outline.id} rests on {dependency.name} ({dependency.kind})",
        (Annotation(one.outline.head),),
        notes=(f"by way of {' -> '.join(dict.fromkeys((*dependency.chain, dependency.name)))}",),
    )


def _object(one: TheoremRun) -> dict[str, Any]:
    return {
        "id": one.outline.id,
        "verdict": one.verdict,
        "path": shown_path(one.outline.head.path),
        "line": one.outline.head.line,
        "rests_on": [
            {
                "kind": s.kind,
                "name": s.name,
                "path": shown_path(s.place.path) if s.place is not None else None,
                "line": s.place.line if s.place is not None else None,
                "chain": list(s.chain),
                "proved_from": proved_from(s),
            }
            for s in one.dependencies.all
        ],
        "backends": list(one.dependencies.solvers),
    }
