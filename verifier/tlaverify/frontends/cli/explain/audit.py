"""``verify explain --audit``: show what each theorem depends on, with the chain of theorems that leads
there."""

from __future__ import annotations

import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from tlaverify.check.session.exits import Exit, exit_code, first_of
from tlaverify.check.session.files import shown_place
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.flags import ProofFlags, option
from tlaverify.frontends.cli.output.reply import asked_for, reply
from tlaverify.kernel.structs import replace

if TYPE_CHECKING:
    from tlaverify.check.audit.dependencies import Dependency
    from tlaverify.check.session.outcome.results import TheoremRun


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
    from tlaverify.api.checking import cached_workers, check_project
    from tlaverify.api.documents.audit import audit_document, denials
    from tlaverify.check.session.selection.cited import add_cited
    from tlaverify.check.session.selection.project import open_project
    from tlaverify.frontends.cli.check.printer import ConsoleObserver
    from tlaverify.frontends.cli.config import read_settings
    from tlaverify.frontends.cli.output.console import open_console
    from tlaverify.report.tree import should_fold

    started = time.perf_counter()
    denied = _kinds(flags.deny)
    settings = replace(read_settings(flags.settings()), quiet=True, fail_fast=False)
    console = open_console(settings, "text", "json", "github")
    project = add_cited(open_project(selectors, settings.folders, flags.keywords))
    console.diagnostics(project.diagnostics)
    options = settings.make_options(parts=True)
    caches = settings.open_caches(options, console.diagnostics)
    asked_for(project.asked)
    observer = ConsoleObserver(settings, console, should_fold(project.modules))
    with cached_workers(options, caches) as pool:
        result = check_project(
            project, options, pool, observer, caches, confirm=settings.confirm, started=started
        )
    run, problems = result.run, denials(result.run, denied)
    if console.machine:
        return reply(audit_document(result, problems))
    for one in run.theorems:
        console.lines(_lines(one))
    if settings.output_format == "github" and problems:
        from tlaverify.report.github import workflow_commands

        console.document(workflow_commands(problems))
    console.diagnostics(problems)
    code = exit_code(run, project)
    return first_of([code, Exit.INCOMPLETE]) if problems else code


def _kinds(text: str | None) -> tuple[str, ...]:
    from tlaverify.check.audit.dependencies import KINDS

    kinds = tuple(k.strip() for k in (text or "").split(",") if k.strip())
    if text is not None and not kinds:
        raise UsageProblem("--deny: at least one kind is needed", f"there are {', '.join(KINDS)}")
    for kind in kinds:
        if kind not in KINDS:
            raise UsageProblem(f"--deny: there is no {kind}", f"there are {', '.join(KINDS)}")
    if "omitted" in kinds and "unchecked" not in kinds:
        kinds += ("unchecked",)  # the cited theorem's proof may be omitted
    return kinds


def _lines(one: TheoremRun) -> Iterator[str]:
    from tlaverify.api.documents.audit import proved_from

    everything, solvers = one.dependencies.all, one.dependencies.solvers
    yield f"{one.outline.id}  {one.verdict}"
    for dependency in everything:
        yield f"  {dependency.kind:<15}  {dependency.name}{_where(dependency)}"
        if len(dependency.chain) > 1:
            yield f"  {'':<15}  by way of {' -> '.join(dependency.chain)}"
        if (below := proved_from(dependency)) is not None:
            yield f"  {'':<15}  proved by the library's tests from {', '.join(below) or 'definitions alone'}"
    if not everything:
        yield "  nothing but definitions"
    if solvers:
        yield f"  {'solvers':<15}  {', '.join(solvers)}"


def _where(dependency: Dependency) -> str:

    if dependency.place is None or dependency.kind in ("ptl", "trusted-library"):
        return ""
    return f"  {shown_place(dependency.place)}"
