"""The document of ``api.try_proofs``."""

from collections.abc import Sequence
from typing import Annotated, Literal

from msgspec import Struct

from tlaverify.api.documents.check import check_document
from tlaverify.api.trying import NOT_CHECKED, TriedProof, TryResult
from tlaverify.check.session.exits import exit_for
from tlaverify.check.session.module_files import diff_lines
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.report.document import Document, Suggestion
from tlaverify.report.json_report import OpenStepJson, Verdicts


class CandidateJson(Struct, frozen=True):
    """A candidate proof.

    verdict  rejected: the text is not just a proof of this step; conditional: it cites an unproved theorem.
    diff     the change of the module that was checked.
    """

    verdict: Annotated[str, Literal[Verdicts, "conditional", "rejected", "not checked"]]
    reason: str
    diff: str
    diagnostics: Sequence[Diagnostic]
    open_steps: Sequence[OpenStepJson]


class TryJson(Struct, frozen=True):
    step: str
    candidates: Sequence[CandidateJson]


def try_document(result: TryResult) -> Document:
    """The exit code is 0 if a candidate proves the step, and the module has no errors with that candidate."""
    numbered = list(enumerate(result.candidates, 1))
    project, proved = _without_repaired_errors(result), [n for n, candidate in numbered if candidate.proved]
    failed = bool(result.step and numbered and not proved)
    refuted = failed and any(candidate.verdict == "refuted" for candidate in result.candidates)
    code = exit_for(
        project, interrupted=result.interrupted, failed=refuted, incomplete=failed, nothing=not numbered
    )
    steps = [Suggestion(f"apply the diff of candidate {n}, then check the theorem") for n in proved[:1]]
    if failed:
        steps.append(Suggestion("read the open steps, and split the goal into smaller steps"))
    left = ((f"candidate {n}", c.reason) for n, c in numbered if c.verdict == NOT_CHECKED)
    body = TryJson(result.step, [_describe_candidate(result, c) for c in result.candidates])
    return Document(
        schema="try-proofs",
        exit=code,
        body=body,
        diagnostics=project.diagnostics,
        next=tuple(steps),
        not_checked=(*project.unread, *left),
    )


def _without_repaired_errors(result: TryResult) -> Project:
    """The project without the errors that disappear with the first candidate that proves the step."""
    checked = next((c.checked for c in result.candidates if c.proved), None)
    if checked is None:
        return result.project
    remaining = {(d.code, d.message) for d in checked.diagnostics}
    kept = (d for d in result.diagnostics if d.severity != "error" or (d.code, d.message) in remaining)
    return replace(result.project, diagnostics=tuple(kept))


def _describe_candidate(result: TryResult, tried: TriedProof) -> CandidateJson:
    path = result.project.modules[0].path
    return CandidateJson(
        verdict=tried.verdict,
        reason=tried.reason,
        diff="\n".join(diff_lines(path, result.text, tried.text or result.text)),
        diagnostics=tried.diagnostics,
        open_steps=[] if tried.checked is None else check_document(tried.checked).body.open_steps,
    )
