"""``verify check --stability``: find proofs that depend on a seed, an order, a name or a solver's
version."""

from __future__ import annotations

import contextlib
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from tlaverify.check.session.exits import Exit, exit_for
from tlaverify.frontends.cli.flags import ProofFlags, with_flags
from tlaverify.frontends.cli.reply import reply

if TYPE_CHECKING:
    from tlaverify.check.session.project import Project
    from tlaverify.check.stability.run import ObligationTrials
    from tlaverify.check.stability.trial import Variant
    from tlaverify.frontends.cli.config import Settings
    from tlaverify.frontends.cli.console import Console
    from tlaverify.report.document import Document
    from tlaverify.report.stability import Figures


@dataclass(frozen=True, slots=True)
class StabilityFlags(ProofFlags):
    """The flags of ``verify check --stability``."""

    seeds: Annotated[int, typer.Option(min=0, metavar="N", help="The number of extra random seeds.")] = 10
    shuffles: Annotated[
        int, typer.Option(min=0, metavar="N", help="The number of extra assertion orderings.")
    ] = 5
    renamings: Annotated[
        int, typer.Option(min=0, metavar="N", help="The number of renamings of all symbols.")
    ] = 5
    z3: Annotated[
        str | None,
        typer.Option(
            "--z3",
            metavar="VERSIONS",
            help="Comma-separated versions of Z3 (4.13,5.4); pip installs them separately.",
        ),
    ] = None


def verify_stability(selectors: Sequence[str], flags: StabilityFlags) -> int:
    """Find brittle proofs by varying seeds, assertion orders, names and versions of Z3."""
    from tlaverify.check.session.project import open_project
    from tlaverify.check.stability.run import mutants, try_variants
    from tlaverify.check.stability.trial import Mutation, Variant
    from tlaverify.frontends.cli.check_run import options_of
    from tlaverify.frontends.cli.config import UsageProblem, read_settings
    from tlaverify.frontends.cli.console import make_console
    from tlaverify.report.stability import figures

    settings = read_settings(flags.settings())
    if settings.output_format not in ("text", "json"):
        raise UsageProblem(f"this command cannot print {settings.output_format}", "formats: text, json")
    if settings.cluster:
        raise UsageProblem("--cluster: stability is measured on this machine only", "leave it out")
    machine = settings.output_format == "json"
    console = make_console(machine, settings.quiet, settings.color)
    variants = mutants(flags.seeds, flags.shuffles, flags.renamings)
    with _libraries(flags.z3, settings) as libraries:
        project = open_project(selectors, settings.folders, flags.keywords)
        console.diagnostics(project.diagnostics)
        chosen = project.obligations
        options = replace(options_of(settings), hints=False)  # the proofs without help are tested
        with _ticker(len(chosen) * (1 + len(libraries)), console) as tick:
            try:
                tried, interrupted = try_variants(chosen, options, variants, libraries, tick)
            except ValueError as error:
                raise UsageProblem(str(error)) from None
        every = (*variants, *(Variant(Mutation.VERSION, version=v) for v in libraries))
    asked = [figures(t, settings.solver[0]) for t in tried if t.asked]
    _tell(tried, asked, every, settings, console)
    code = _exit_code(project, tried, interrupted)
    if interrupted:
        console.text("interrupted: unfinished trials count as neither stable nor unstable")
    if machine:
        reply(_document(project, tried, asked, variants=every, settings=settings, code=code))
    return code


command = with_flags(
    StabilityFlags, verify_stability, "SELECTOR",
    "Modules, theorems, steps, paths; without any, everything.",
)  # fmt: skip


def _exit_code(project: Project, tried: Sequence[ObligationTrials], interrupted: bool) -> Exit:
    """The exit code; it is 0 only if all selected obligations are proved under every variant."""
    asked = [t for t in tried if t.asked]
    return exit_for(
        project,
        interrupted=interrupted,
        internal=any(t.errors for t in asked),
        incomplete=any(t.failed or not t.whole for t in asked)
        or any(t.omitted or t.unreadable for t in tried),
        nothing=not tried,
    )


def _tell(
    tried: Sequence[ObligationTrials],
    asked: Sequence[Figures],
    variants: Sequence[Variant],
    settings: Settings,
    console: Console,
) -> None:
    """Print the table and the summary below it."""
    from tlaverify.check.stability.category import Category
    from tlaverify.report.stability import summary_lines, table_lines

    solver = settings.solver[0]
    shown = [f for f in asked if not settings.quiet or f.category is not Category.STABLE]
    console.lines(table_lines(shown, solver))
    for one in tried:
        if one.omitted or one.unreadable:
            console.text(f"{one.obligation.id}: {'omitted' if one.omitted else 'error'}, nothing was tried")
        for error in one.errors:
            console.text(f"{one.obligation.id}: {error}")
    if not tried:
        console.text("nothing was checked")
        return
    settled = sum(not t.asked and not t.omitted and not t.unreadable for t in tried)
    console.lines(summary_lines(asked, settled, variants, solver))


def _document(
    project: Project,
    tried: Sequence[ObligationTrials],
    asked: Sequence[Figures],
    variants: Sequence[Variant],
    settings: Settings,
    code: Exit,
) -> Document:
    from tlaverify.api.documents.project import list_unanswered
    from tlaverify.check.session.files import shown_path
    from tlaverify.check.stability.category import Category
    from tlaverify.report.document import Document, Suggestion
    from tlaverify.report.stability import obligation_object

    def of(one: Figures) -> dict[str, Any]:
        return {"path": shown_path(one.tried.obligation.place.path), **obligation_object(one)}

    body = {
        "selected": "partial" if project.partial else "all",
        "solver": settings.solver[0],
        "variants": [str(v) for v in variants],
        "summary": {
            "obligations": len(tried),
            "no_solver": sum(not t.asked and not t.omitted and not t.unreadable for t in tried),
            "omitted": sum(t.omitted for t in tried),
            "error": sum(t.unreadable for t in tried),
            **{c.value: sum(f.category is c for f in asked) for c in Category},
        },
        "obligations": [of(one) for one in asked],
    }
    brittle = (f.tried.obligation.step for f in asked if f.tried.failed)
    steps = (Suggestion(f"{step} fails in some trials: split it, or cite fewer facts") for step in brittle)
    whole = {t.obligation.id for t in tried if t.whole}
    left = list_unanswered(project, (o.id for o in project.obligations if o.id not in whole))
    left += tuple((t.obligation.id, "the step cannot be read") for t in tried if t.unreadable)
    return Document(
        schema="stability",
        exit=code,
        body=body,
        diagnostics=project.diagnostics,
        next=tuple(steps),
        not_checked=left,
    )


@contextlib.contextmanager
def _libraries(versions: str | None, settings: Settings) -> Iterator[dict[str, str]]:
    """The requested versions of Z3, each with the folder of its package.

    They are kept beside the cache; with ``--no-cache``, only for this run.
    """
    from tlaverify.check.session.caching import user_cache_folder
    from tlaverify.check.stability.versions import VersionProblem, install_z3
    from tlaverify.frontends.cli.config import UsageProblem

    def tell(what: str) -> None:
        print(what, file=sys.stderr, flush=True)

    wanted = [v.strip() for v in (versions or "").split(",") if v.strip()]
    if versions is not None and not wanted:
        raise UsageProblem("--z3: at least one version is needed", "--z3 4.13,5.4")
    if wanted and "z3" not in settings.solver:
        raise UsageProblem("--z3: Z3 is not among the solvers", "--solver z3,cvc5")
    with contextlib.ExitStack() as stack:
        if settings.cache:
            folder = (settings.cache_dir or user_cache_folder()) / "solvers"
        else:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="tlaverify-z3-")))
        found: dict[str, str] = {}
        for version in wanted:
            try:
                installed = install_z3(version, folder.resolve(), tell)
            except VersionProblem as problem:
                raise UsageProblem(f"--z3 {version}: {problem}", "name a version that PyPI has") from None
            found[installed.version] = installed.library
        yield found


@contextlib.contextmanager
def _ticker(total: int, console: Console) -> Iterator[Callable[[int], None]]:
    """Shows the number of finished obligations on a terminal; the line is removed at the end."""
    if not console.live or not sys.stderr.isatty():
        yield lambda index: None
        return
    done = 0

    def tick(index: int) -> None:
        nonlocal done
        done += 1
        sys.stderr.write(f"\r{done} of {total} ")
        sys.stderr.flush()

    try:
        yield tick
    finally:
        sys.stderr.write("\r\x1b[K")
        sys.stderr.flush()
