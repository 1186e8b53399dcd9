"""``verify all`` and ``verify check``: check proofs and models, and report the results."""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from dataclasses import fields, replace
from pathlib import Path
from typing import Any

from tlaverify.api.accounting import left_out_models, selection_notes, unchecked_arguments
from tlaverify.api.checking import cached_workers, check_project, load_caches
from tlaverify.api.configurations import is_configuration, selected_records
from tlaverify.api.documents.project import goals, selected_ids
from tlaverify.api.suggest_infer import without_theorems
from tlaverify.check.audit.dependencies import DependencyGraph
from tlaverify.check.session import run as session
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.cited import add_cited, in_citation_order
from tlaverify.check.session.exits import Exit, exit_code, exit_for, first_of
from tlaverify.check.session.find_modules import unmatched_diagnostics
from tlaverify.check.session.project import Find, Project, SelectedModule, open_project
from tlaverify.check.session.results import ModuleRun, Run, TheoremRun
from tlaverify.check.session.transcribe import checked, checked_theorem
from tlaverify.check.session.transcript import Transcript
from tlaverify.frontends.cli.advice import Advice
from tlaverify.frontends.cli.check_models import CheckedModels, ModelRunner
from tlaverify.frontends.cli.config import Settings, UsageProblem
from tlaverify.frontends.cli.console import Console, make_console
from tlaverify.frontends.cli.flags import Flags, RunFlags
from tlaverify.frontends.cli.last_run import keep_record, transcript_of
from tlaverify.frontends.cli.reply import asked_for, reply
from tlaverify.frontends.cli.reports import formats_of, sequents_of, write_report
from tlaverify.frontends.cli.signals import final_exit, reporting, stop_requested
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.language.semantics.files import named_path
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
from tlaverify.report.confirmed import confirmation_lines, tested_lines
from tlaverify.report.diagnostics import Lines, source_lines
from tlaverify.report.failures import failure
from tlaverify.report.formats import document
from tlaverify.report.not_proved import not_proved
from tlaverify.report.progress import LiveProgress, PlainProgress, Plan, Progress, View
from tlaverify.report.tree import rests_on_lines, result_lines, should_fold
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.record import ModuleRecord
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.worker_pool import WorkerPool


def run_checks(
    texts: Sequence[str],
    flags: Flags,
    settings: Settings,
    reports: Sequence[Path] = (),
    *,
    only: str | None = None,
    with_remarks: bool = False,
) -> int:
    """Check the selected steps and TLC models, and report the results; returns the exit code.

    texts       the selectors; if empty, everything in the configured paths, or else in the working directory.
    reports     the report files; their extensions determine the formats.
    only        "proofs" or "models"; None for both.
    with_remarks  whether warnings and notes are printed even in quiet mode.
    """
    started = time.perf_counter()
    wanted = formats_of(reports)
    if with_tlapm := isinstance(flags, RunFlags) and flags.confirm_tlapm:
        from tlaverify.check.session.tlapm import find_tlapm

        find_tlapm()
    confirms = settings.confirm or with_tlapm
    if isinstance(flags, RunFlags) and flags.require_confirmed and not confirms:
        raise UsageProblem("--require-confirmed needs a second opinion", "add --confirm, or --confirm tlapm")
    console = make_console(settings.output_format not in ("text", "github"), settings.quiet, settings.color)
    if not with_remarks:
        console.limit_remarks()
    options = options_of(settings, parts=True)
    caches = caches_of(settings, options, console)
    proofs, files, unmatched, with_models = _select(texts, flags, settings, only)
    with cached_workers(options, caches) as pool:
        records = None if confirms else caches
        last = records.modules.last if records and not settings.recheck else None

        def opened(find: Find) -> Project:
            if proofs is None:
                return Project((), partial=True)
            selected = open_project(proofs, settings.folders, flags.keywords, find, last)
            return add_cited(selected, None if records is None else records.modules.find)

        advice = Advice(caches, (str(Path.cwd()), flags.keywords or "", *(proofs or ())))
        readers = settings.output_format in ("text", "json")
        plain = readers and not (confirms or settings.fail_fast)
        unchanged = advice.unchanged(opened) if plain and proofs is not None else None
        project = unchanged or opened(_make_finder(records, pool))
        project = _accept_selectors(project, with_models)
        project = _with_selection_errors(project, flags.keywords, only, files, unmatched)
        console.diagnostics(project.diagnostics)
        run = run_project(project, settings, console, started, caches, pool=pool)
        if with_tlapm and not run.interrupted:
            from tlaverify.check.session.tlapm import confirmed_by_tlapm

            run = confirmed_by_tlapm(run, project, options)
        project = replace(project, diagnostics=run.diagnostics)
        hints = advice.lines(run, project, options, pool) if readers and proofs is not None else []
        run = replace(run, wall_s=time.perf_counter() - started)  # the user has waited for the advice, too
        if readers and not (
            run.interrupted or project.unreadable or project.unmatched or files or only == "models"
        ):
            hints += [f"hint: {command}" for command in without_theorems(project.modules)]
    model_flags = flags if isinstance(flags, RunFlags) else RunFlags()
    runner = ModelRunner(project, run, settings, model_flags, console=console, caches=caches)
    models = runner.check([] if run.stopped else files, texts)
    with reporting():
        run = replace(run, interrupted=run.interrupted or models.interrupted or stop_requested())
        notes = _account_for_files(
            texts, project, [] if run.stopped else files, models, settings, console=console
        )
        code = _exit_code(run, project, models, settings.strict)
        transcript = replace(
            transcript_of(run, project, settings, code),
            diagnostics=(*run.diagnostics, *models.diagnostics, *notes),
            advice=tuple(hints),
            models=tuple(models.tables),
        )
        if settings.output_format == "json":
            from tlaverify.report.json_report import run_document

            reply(run_document(transcript, lambda: sequents_of(project, settings)))
        _conclude(run, transcript, settings, console, hints)
        keep_record(transcript, settings, console)
        for name, file in wanted:
            write_report(name, file, transcript, lambda: sequents_of(project, settings), console.document)
    return code


def _select(
    texts: Sequence[str], flags: Flags, settings: Settings, only: str | None
) -> tuple[list[str] | None, list[ModelRecord], tuple[str, ...], set[str]]:
    """The selectors of proofs (None for no proofs), the configurations, and the selectors of nothing.

    The fourth part has the selectors that select a model.
    """
    modules = [text for text in texts if not is_configuration(text)]
    given = flags.record() if isinstance(flags, RunFlags) else NO_OVERRIDES
    proofs = None if only == "models" or ((texts or given.config) and not modules) else modules
    asked = texts if flags.keywords is None or given.config else [*filter(is_configuration, texts)]
    found = {}
    if only != "proofs" and (asked or given.config or flags.keywords is None):
        found = selected_records(asked, settings.folders, settings.skip_models, given)
    files = {named_path(Path(str(record.config))): record for own in found.values() for record in own}
    if given != NO_OVERRIDES and not files:
        raise UsageProblem("the flags are about a TLC model, but none is selected")
    if isinstance(flags, RunFlags) and (flags.itf or flags.graph) and len(files) != 1:
        raise UsageProblem(f"--itf and --graph need one model, not {len(files)}", "name its .cfg file")
    if only == "proofs":
        return proofs, [], tuple(filter(is_configuration, texts)), set()
    unmatched = tuple(text for text in texts if proofs is None and not found.get(text))
    return proofs, [*files.values()], unmatched, {text for text, own in found.items() if own}


def _account_for_files(
    texts: Sequence[str],
    project: Project,
    records: Sequence[ModelRecord],
    models: CheckedModels,
    settings: Settings,
    *,
    console: Console,
) -> list[Diagnostic]:
    """Add an error to ``models`` for each argument that was not checked.  Returns the summary's notes."""
    all_read = all(table.rows for table in models.tables)  # the modules of an unread model are unknown
    for _, problem in unchecked_arguments(texts, project, models.files) if all_read else ():
        models.diagnostics.append(replace(problem, severity="note") if project.partial else problem)
        console.diagnostics(models.diagnostics[-1:])
        if not project.partial:  # -k and ids are meant to filter files out
            models.codes.append(Exit.NOTHING)
    selected = [record.config for record in records if record.config]
    return selection_notes(left_out_models(texts, settings.folders, selected), models.guessed)


def _accept_selectors(project: Project, with_models: set[str]) -> Project:
    """Remove the errors for selectors that match no theorem, but a model."""
    messages = {error.message for error in unmatched_diagnostics(with_models, ())}
    return replace(
        project,
        diagnostics=tuple(d for d in project.diagnostics if d.message not in messages),
        unmatched=tuple(text for text in project.unmatched if text not in with_models),
    )


def _exit_code(run: Run, project: Project, models: CheckedModels, strict: bool) -> Exit:
    """The exit code for the proofs and the models.  It is never 0 if neither was checked."""
    proofs = exit_code(run, project, strict)
    if proofs is Exit.NOTHING and models.tables and all(d.severity != "error" for d in run.diagnostics):
        proofs = Exit.PROVED
    counts = run.summary().verdicts
    failed = run.contradictory or counts["refuted"] + counts["error"] > 0
    known = exit_for(project, nothing=False, failed=failed)
    return final_exit(first_of([proofs, *models.codes]), [known, *models.codes])


def _make_finder(caches: Caches | None, pool: WorkerPool) -> Find:
    """Look up modules in the caches.  If a module must be read and proved, the workers are started at the
    same time."""

    def find(path: Path, roots: Sequence[Path]) -> ModuleRecord | None:
        record = None if caches is None else caches.find(path, roots)
        if record is None:
            with session.usage_problems():
                pool.ahead()
        return record

    return find


def _with_selection_errors(
    project: Project,
    keywords: str | None,
    only: str | None,
    files: Sequence[ModelRecord],
    unmatched: Sequence[str],
) -> Project:
    """Add an error if there is nothing to check, so that such a report does not look like a success."""
    kind = "no proof" if only == "proofs" else "no TLC model"
    messages = [f"{text!r} selects {kind}" for text in unmatched]
    has_errors = any(d.severity == "error" for d in project.diagnostics)
    has_proofs = any(theorem.ids for module in project.modules for theorem in module.theorems)
    unmatched = (*project.unmatched, *unmatched)
    if not (messages or has_errors or has_proofs):
        if keywords:
            messages = [f"no theorem or step matches -k {keywords!r}"]
        elif not files:
            messages = [f"no {only or 'proofs or TLC models'} were found"]
    errors = (Diagnostic("nothing-selected", message) for message in messages)
    return replace(project, diagnostics=(*project.diagnostics, *errors), unmatched=unmatched)


def run_project(
    project: Project,
    settings: Settings,
    console: Console,
    started: float,
    caches: Caches | None,
    *,
    pool: WorkerPool,
) -> Run:
    """Prove the selected steps and show the progress; see ``api.checking.check_project``.

    caches  the caches in which the modules were looked up.
    pool    workers with the settings' options and these caches.
    """
    options = options_of(settings, parts=True)
    asked_for(selected_ids(project))
    observer = ConsoleObserver(settings, console, should_fold(project.modules))
    return check_project(
        project, options, pool, observer, caches, confirm=settings.confirm, started=started
    ).run


def caches_of(settings: Settings, options: Options, console: Console) -> Caches | None:
    """The caches according to ``settings``; None with ``--no-cache``."""
    return load_caches(settings.cache_dir, options, console.diagnostics) if settings.cache else None


def options_of(settings: Settings, parts: bool = False) -> Options:
    """The options for the scheduler.  For ``parts`` see ``Options``; it is set if people read the results.

    A second opinion (``--confirm``) and a check of the cache (``--recheck``) are on the whole queries, so no
    hints are used then.

    Raises UsageProblem for a solver, an encoding or a portfolio that cannot be used.
    """
    names = {f.name for f in fields(Options)} & {f.name for f in fields(Settings)}
    shared: dict[str, Any] = {name: getattr(settings, name) for name in names}
    encodings = settings.encoding or None
    shared["hints"] = settings.hints and not settings.confirm and not settings.recheck
    options = Options(
        **shared,
        solvers=settings.solver,
        encodings=encodings,
        refuter=REFUTER,
        parts=parts,
        hint_files=(str(settings.ledger_folder),),
    )
    usual = Options()
    if (options.solvers, options.encodings, options.portfolio) != (usual.solvers, None, usual.portfolio):
        from tlaverify.solvers.schedule.tools import plan_of

        with session.usage_problems():
            plan_of(options)
    return options


class ConsoleObserver(session.Observer):
    """Shows a run on the console."""

    def __init__(self, settings: Settings, console: Console, folded: bool) -> None:
        self._settings, self._console, self._folded = settings, console, folded
        self._dependency_graph = DependencyGraph()

    def watch(self, batch: Sequence[SelectedModule]) -> Progress:
        return _progress(batch, self._settings, self._console, self._dependency_graph, self._folded)

    def warn(self, diagnostics: Iterable[Diagnostic]) -> None:
        self._console.diagnostics(diagnostics)


def _progress(
    batch: Sequence[SelectedModule],
    settings: Settings,
    console: Console,
    dependency_graph: DependencyGraph,
    folded: bool,
) -> Progress:
    runs = {m.path: ModuleRun(m.name, str(m.path)) for m in batch}
    plan: Plan = [
        (runs[m.path], [(TheoremRun(t.outline, (), t.left_out), t.ids)]) for m, t in in_citation_order(batch)
    ]
    goal = goals(batch)
    meanings = {str(m.path): m.meanings for m in batch}
    outlines = {name: t.outline for m in batch for t in m.theorems for name in t.ids}
    selected = {(str(m.path), t.outline.id) for m in batch for t in m.theorems}

    def judged(module: ModuleRun, theorem: TheoremRun) -> TheoremRun | None:
        theorem = replace(theorem, dependencies=dependency_graph.add(theorem, meanings[module.path]))
        return theorem if (module.path, theorem.outline.id) in selected else None

    def details(theorem: TheoremRun) -> list[str]:
        result = checked_theorem(theorem, goal, console.width)
        found = map(failure, result.obligations)  # dependent theorems are reported once, in the last lines
        shown = [d for d in found if d is not None and d.code != "omitted"]
        return ["", *console.rendered(shown, source=_sources(batch))] if shown else []

    def stream(result: Result) -> None:
        if settings.output_format == "jsonl" and result.id in outlines:
            from tlaverify.report.json_lines import result_line

            console.document(result_line(checked(outlines[result.id], result)))

    live = console.live and any(t.obligations for m in batch for t in m.known)
    view = View(
        console.width,
        console.colour,
        failing_only=settings.quiet and not live,
        folded=folded,
        details=details,
        stream=stream,
        judged=judged,
    )
    return LiveProgress(plan, view, console.machine) if live else PlainProgress(plan, console.text, view)


def _sources(batch: Sequence[SelectedModule]) -> Lines:
    """The texts of the modules as they were read, because a file may have changed during the run."""
    read = {m.info.source.path: m.info.source for m in batch if m.info is not None}
    return lambda path: read[path].text.split("\n") if path in read else source_lines(path)


def _conclude(
    run: Run, transcript: Transcript, settings: Settings, console: Console, hints: Sequence[str]
) -> None:
    """Print the end of the output: the requested document, the dependencies, the unproved steps, and the
    summary."""
    if settings.output_format == "jsonl":
        from tlaverify.report.json_lines import summary_json_line

        console.document(summary_json_line(transcript))
    elif settings.output_format not in ("text", "json"):
        console.document(document(settings.output_format, transcript))
    notes = [d.message for d in transcript.diagnostics if d.code == "model-selection"]
    if not run.results and not transcript.models:
        console.conclude(["nothing was checked", *notes])
        console.lines(hints)
        return
    if not settings.quiet:
        console.lines([""] if transcript.models else [])
        console.lines(rests_on_lines(run, should_fold(run.modules)))
    if run.interrupted:
        console.text("interrupted: the results are incomplete")
    elif run.stopped:
        console.text("stopped at the first obligation that is not proved (--fail-fast)")
    console.lines(hints)
    console.lines(confirmation_lines(transcript.obligations))
    console.lines(() if settings.quiet else tested_lines(transcript))
    for failed in not_proved(transcript):
        console.text(failed.text(console.width, console.colour))
    console.conclude([*result_lines(transcript), *(["; ".join(notes)] if notes else [])])
