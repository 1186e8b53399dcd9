"""``verify explain --audit``: show what each theorem depends on, with the chain of theorems that leads
there."""

import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.api.checking import cached_workers, check_project
from tlaverify.api.documents.audit import AuditedTheorem, audit_document, denials
from tlaverify.check.audit.dependencies import KINDS
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.check.printer import ConsoleObserver
from tlaverify.frontends.cli.flags import ProofFlags, option
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.kernel.structs import replace
from tlaverify.report.github import workflow_commands
from tlaverify.report.tree import should_fold

_FORMATS: Final = ("text", "json", "github")


@dataclass(frozen=True, slots=True)
class AuditFlags(ProofFlags):
    """The flags of ``verify explain --audit``."""

    UNLISTED = ("fail_fast",)

    deny: str | None = option(
        "KINDS",
        "Exit with 11 if a theorem depends on one of these: assume, axiom, trusted-library, omitted "
        "(or unchecked), unproved, unchecked, link, ptl; comma-separated.",
    )


def verify_audit(selectors: Sequence[str], flags: AuditFlags) -> int:
    """Show what theorems depend on: assumptions, open proofs, trusted facts, solvers."""
    started = time.perf_counter()
    denied = _kinds(flags.deny)
    quiet = replace(flags, quiet=True, fail_fast=False)
    settings, console, project = open_selected(selectors, quiet, with_cited=True, formats=_FORMATS)
    options = settings.make_options(parts=True)
    caches = settings.open_caches(options, console.diagnostics)
    observer = ConsoleObserver(settings, console, should_fold(project.modules))
    with cached_workers(options, caches) as pool:
        result = check_project(
            project, options, pool, observer, caches, confirm=settings.confirm, started=started
        )
    problems = denials(result.run, denied)
    document = audit_document(result, problems)
    if console.machine:
        return reply(document)
    for one in document.body.theorems:
        console.lines(_lines(one))
    if settings.output_format == "github" and problems:
        console.document(workflow_commands(problems))
    console.diagnostics(problems)
    return document.exit


def _kinds(text: str | None) -> tuple[str, ...]:
    kinds = tuple(k.strip() for k in (text or "").split(",") if k.strip())
    if text is not None and not kinds:
        raise UsageProblem("--deny: at least one kind is needed", f"there are {', '.join(KINDS)}")
    for kind in kinds:
        if kind not in KINDS:
            raise UsageProblem(f"--deny: there is no {kind}", f"there are {', '.join(KINDS)}")
    if "omitted" in kinds and "unchecked" not in kinds:
        kinds += ("unchecked",)  # the cited theorem's proof may be omitted
    return kinds


def _lines(one: AuditedTheorem) -> Iterator[str]:
    yield f"{one.id}  {one.verdict}"
    for dependency in one.rests_on:
        has_place = dependency.path is not None and dependency.kind not in ("ptl", "trusted-library")
        where = f"  {dependency.path}:{dependency.line}" if has_place else ""
        yield f"  {dependency.kind:<15}  {dependency.name}{where}"
        if len(dependency.chain) > 1:
            yield f"  {'':<15}  by way of {' -> '.join(dependency.chain)}"
        if (below := dependency.proved_from) is not None:
            yield f"  {'':<15}  proved by the library's tests from {', '.join(below) or 'definitions alone'}"
    if not one.rests_on:
        yield "  nothing but definitions"
    if one.backends:
        yield f"  {'solvers':<15}  {', '.join(one.backends)}"
