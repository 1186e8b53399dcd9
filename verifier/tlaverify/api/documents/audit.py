"""The document of ``verify explain --audit``."""

from collections.abc import Sequence

from msgspec import Struct

from tlaverify.api.checking import CheckResult
from tlaverify.api.documents.check import check_document
from tlaverify.check.audit.dependencies import Dependency
from tlaverify.check.audit.library import proved_theorems, trusted_below
from tlaverify.check.session.exits import Exit, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.results import Run, TheoremRun
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.report.document import Document, Suggestion
from tlaverify.report.json_report import OpenStepJson, TheoremVerdictWord


class DependencyJson(Struct, frozen=True):
    """Something that a theorem rests on.

    chain        the theorems that lead to it.
    proved_from  for a proved theorem of the library, the facts under it.
    """

    kind: str
    name: str
    path: str | None
    line: int | None
    chain: Sequence[str]
    proved_from: Sequence[str] | None


class AuditedTheorem(Struct, frozen=True):
    id: str
    verdict: TheoremVerdictWord
    path: str
    line: int
    rests_on: Sequence[DependencyJson]
    backends: Sequence[str]


class AuditJson(Struct, frozen=True):
    theorems: Sequence[AuditedTheorem]
    denied: Sequence[Diagnostic]
    open_steps: Sequence[OpenStepJson]


def audit_document(result: CheckResult, denied: Sequence[Diagnostic] = ()) -> Document:
    """What each theorem rests on.  ``denied`` is the result of ``denials``."""
    checked = check_document(result)
    body = AuditJson([_describe_theorem(t) for t in result.run.theorems], denied, checked.body.open_steps)
    code = first_of([checked.exit, Exit.INCOMPLETE]) if denied else checked.exit
    steps = (*(Suggestion(f"remove this dependency: {d.message}") for d in denied), *checked.next)
    return replace(checked, schema="audit", exit=code, body=body, next=steps)


def denials(run: Run, kinds: Sequence[str]) -> list[Diagnostic]:
    """An error for each dependency of one of these kinds."""
    return [_denial(t, dependency) for t in run.theorems for dependency in t.dependencies.named(kinds)]


def _denial(one: TheoremRun, dependency: Dependency) -> Diagnostic:
    return Diagnostic(
        "denied",
        f"{one.outline.id} rests on {dependency.name} ({dependency.kind})",
        (Annotation(one.outline.head),),
        notes=(f"by way of {' -> '.join(dict.fromkeys((*dependency.chain, dependency.name)))}",),
    )


def _describe_theorem(theorem: TheoremRun) -> AuditedTheorem:
    return AuditedTheorem(
        id=theorem.outline.id,
        verdict=theorem.verdict,
        path=shown_path(theorem.outline.head.path),
        line=theorem.outline.head.line,
        rests_on=[_describe_dependency(dependency) for dependency in theorem.dependencies.all],
        backends=list(theorem.dependencies.solvers),
    )


def _describe_dependency(dependency: Dependency) -> DependencyJson:
    place, name = dependency.place, dependency.name
    return DependencyJson(
        kind=dependency.kind,
        name=name,
        path=None if place is None else shown_path(place.path),
        line=None if place is None else place.line,
        chain=dependency.chain,
        proved_from=trusted_below(name) if name in proved_theorems() else None,
    )
