"""Check proofs and TLC models, as ``verify all`` and ``verify check`` do."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass
from pathlib import Path

from tlaverify.api.accounting import left_out_models, selection_notes, unchecked_arguments
from tlaverify.api.advice import Advice, without_theorems
from tlaverify.api.check_observer import CheckObserver
from tlaverify.api.check_request import CheckRequest, ModelTask
from tlaverify.api.job import Job, Module, ModuleText
from tlaverify.api.model_cache import ModelReport
from tlaverify.api.selection import CheckSelection, select_module
from tlaverify.api.tables import answer_table, name_table, report_table
from tlaverify.check.session.advice.hints import CitationSearch
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.exits import Exit, exit_code, exit_for, first_of
from tlaverify.check.session.outcome.judgement import Grade
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.outcome.transcribe import goals, transcribe
from tlaverify.check.session.outcome.transcript import Circumstances, Transcript
from tlaverify.check.session.run import Observer, run_project
from tlaverify.check.session.second_opinion.confirm import confirmed_run, disagreeing
from tlaverify.check.session.selection.cited import add_cited
from tlaverify.check.session.selection.project import Find, Project, SelectedModule, open_project
from tlaverify.check.session.usage import UsageProblem, usage_problems
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Error, Refuted, word
from tlaverify.models.states.tlc.record import InductiveRecord, ModelRecord
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.record import ModuleRecord
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.worker_pool import WorkerPool
lazy from tlaverify.api.model_checking import check_models
lazy from tlaverify.check.session.second_opinion.testing import CONFIRM_STEPS, GATE_STEPS, falsify_proved
lazy from tlaverify.check.session.second_opinion.tlapm import confirmed_by_tlapm


@dataclass(frozen=True)  # the signature of a Struct needs the types that are imported late
class CheckResult:
    """``run`` has the result of each selected obligation of ``project``, by module and theorem.

    advice  hints about missing citations and false theorems, if they were requested.
    models  a report for each selected TLC model.
    gaps    an error for each argument that was not checked, and notes on models that were left out.
    strict  whether a proof counts as incomplete if it is unconfirmed, or if its premise is in doubt.
    """

    run: Run
    project: Project
    advice: tuple[str, ...] = ()
    models: tuple[ModelReport, ...] = ()
    gaps: tuple[Diagnostic, ...] = ()
    strict: bool = False

    @property
    def diagnostics(self) -> tuple[Diagnostic, ...]:
        of_models = (d for report in self.models for d in (*report.remarks, *report.failures))
        return (*self.run.diagnostics, *of_models, *self.gaps)

    @property
    def interrupted(self) -> bool:
        return self.run.interrupted

    @property
    def verdicts(self) -> dict[str, str]:
        """By theorem id: proved, conditional, partial, refuted, unknown, omitted or error."""
        return {theorem.outline.id: theorem.verdict for theorem in self.run.theorems}

    @property
    def proved(self) -> bool:
        """Whether something was selected, every proof is complete, and every model passes."""
        grades = {row.judgement.verdict for report in self.models for row in report.table.rows}
        if not grades.isdisjoint((Grade.SAMPLED, Grade.BOUNDED)):
            return False
        return self.exit_code is Exit.PROVED and all(d.severity != "error" for d in self.run.diagnostics)

    @property
    def exit_code(self) -> Exit:
        """The exit code for the proofs and the models.  It is never 0 if neither was checked."""
        proofs = exit_code(self.run, self.project, self.strict)
        has_errors = any(d.severity == "error" for d in self.run.diagnostics)
        if proofs is Exit.NOTHING and self.models and not has_errors:
            proofs = Exit.PROVED
        return first_of([proofs, self.exit_so_far])

    @property
    def exit_so_far(self) -> Exit:
        """The exit code of the failures that were found.  It stands even if the check was interrupted."""
        known = exit_for(
            self.project,
            [result.verdict for result in self.run.results if isinstance(result.verdict, Refuted | Error)],
            nothing=any(d.severity == "error" for d in self.gaps),
            failed=self.run.contradictory,
        )
        return first_of([known, *(Exit(report.exit) for report in self.models)])

    def transcribe(self, made: Circumstances, texts: Mapping[str, str]) -> Transcript:
        """All that a report says of the proofs and models.  ``texts`` are the sources to show, by path."""
        return replace(
            transcribe(self.run, made, goals((*self.project.cited, *self.project.modules)), texts),
            unread=self.project.unread,
            diagnostics=self.diagnostics,
            advice=self.advice,
            models=tuple(report.table for report in self.models),
        )


def check(
    module: Module,
    selector: str = "",
    *,
    only: str | None = None,
    properties: Sequence[str] = (),
    init: str = "",
    next: str = "",
    cinit: str = "",
    symbolic_depth: int | None = None,
    max_states: int | None = None,
    skip_models: Sequence[Path] = (),
    confirm: bool = False,
    advise: bool = False,
    job: Job | None = None,
) -> CheckResult:
    """Check the proofs of a module, the theorems that they cite, and its TLC models.

    selector     a theorem (``Safety``), a step (``Safety!<1>2``) or a pattern.  No model is checked then.
    only         "proofs" or "models"; None for both.
    properties   the only checks to make in a model; by default, those of its configuration.
    init, next, cinit  the names of the initial predicate, the next-state relation, and a predicate that
                 fixes the constants.  With these or ``properties``, a module needs no configuration.
    symbolic_depth  search so many steps with a solver, as ``--symbolic --depth`` does.  No proof is checked.
    max_states   the number of states to explore in each model; None for all.
    skip_models  configurations, or folders with them, to leave out.
    confirm      whether another solver or encoding proves each obligation again, and the statements of proved
                 theorems are tested in small interpretations.
    advise       whether to look for missing citations and false theorems, as ``verify check`` does.

    Configurations are always read from their files.  Raises UsageProblem if the options are invalid, and
    DiagnosticError if the project's settings are.
    """
    if symbolic_depth is not None:
        if symbolic_depth < 0 or only == "proofs":
            raise UsageProblem("symbolic_depth is a number of steps, and applies only to models")
        only = "models"
    if confirm and only == "models":
        raise UsageProblem("confirm applies to proofs, and only models are checked")
    if max_states is not None and max_states < 1:
        raise UsageProblem("max_states must be at least 1")
    job = job or Job()
    options = replace(job.options, refuter=REFUTER, parts=True)
    names = (properties,) if isinstance(properties, str) else tuple(properties)
    is_symbolic = symbolic_depth is not None
    given = ModelRecord(properties=names, init=init, next=next, cinit=cinit, symbolic=is_symbolic)
    selection = select_module(module, selector, job, only=only, skip_models=skip_models, given=given)
    request = CheckRequest(
        options,
        ModelTask(max_states, options.fail_fast, symbolic_depth=symbolic_depth),
        confirm=confirm,
        advise=advise,
        reuse_models=not (job.texts or isinstance(module, ModuleText)),
    )
    try:
        return check_selection(selection, request, _Reporter(job), job.caches(options), job.token)
    except KeyboardInterrupt:
        if not job.token.cancelled:
            raise
        assert selection.project is not None
        return CheckResult(Run((), selection.project.diagnostics, interrupted=True), selection.project)


def check_selection(
    selection: CheckSelection,
    request: CheckRequest,
    observer: CheckObserver,
    caches: Caches | None,
    token: Cancellation | None = None,
) -> CheckResult:
    """Like ``check``, for any number of modules and models.  Every front end gets its answer from here."""
    with cached_workers(request.options, caches) as pool:
        pool.token = token
        result = _check_proofs(selection, request, observer, caches, pool)
    if result.run.stopped:
        selection = replace(selection, models=(), tables=())
    if selection.models:
        reports, interrupted = check_models(
            selection, result.project, result.run, request, observer=observer, caches=caches, token=token
        )
        result = replace(result, run=replace(result.run, interrupted=interrupted), models=tuple(reports))
    if caches is not None:
        caches.outcomes.close()
    job = Job(request.options, selection.folders.roots, on_progress=observer.on_status)
    result = _check_tables(selection.tables, result, replace(job, token=token or job.token), observer)
    with observer.protect_results():
        return replace(result, gaps=tuple(_account_for_files(selection, result, observer)))


def _check_tables(
    records: Sequence[InductiveRecord], result: CheckResult, job: Job, observer: CheckObserver
) -> CheckResult:
    """Add a report for each ``[[inductive]]`` table."""
    for record in () if result.interrupted else records:
        try:
            report = report_table(record, answer_table(record, job))
        except KeyboardInterrupt:
            return replace(result, run=replace(result.run, interrupted=True))
        with observer.protect_results():
            result = replace(result, models=(*result.models, report))
            observer.on_model(report, None)
    return result


def _check_proofs(
    selection: CheckSelection,
    request: CheckRequest,
    observer: CheckObserver,
    caches: Caches | None,
    pool: WorkerPool,
) -> CheckResult:
    started, options = time.perf_counter(), request.options
    question = (str(Path.cwd()), selection.keywords or "", *(selection.proofs or ()))
    advice = Advice(caches if selection.project is None else None, question)
    project = selection.project or _read_proofs(selection, request, advice, caches, pool)
    project = selection.judge_selectors(project)
    observer.on_read(project)
    run = check_project(
        project,
        options,
        pool,
        observer,
        caches,
        confirm=request.confirm,
        started=started,
        overrides=selection.overrides,
    ).run
    if request.confirm_tlapm and not run.interrupted:
        run = confirmed_by_tlapm(run, project, options)
    project = replace(project, diagnostics=run.diagnostics)
    hints = []
    if request.advise and selection.proofs is not None:
        hints = advice.lines(run, project, CitationSearch(project, run, options, pool, caches))
        run = replace(run, wall_s=time.perf_counter() - started)  # the user has waited for the advice, too
        is_incomplete = run.interrupted or project.unreadable or project.unmatched
        if not is_incomplete and not selection.models and not selection.tables:
            hints += [f"hint: {command}" for command in without_theorems(project.modules)]
    return CheckResult(run, project, tuple(hints), strict=request.strict)


def _read_proofs(
    selection: CheckSelection, request: CheckRequest, advice: Advice, caches: Caches | None, pool: WorkerPool
) -> Project:
    """Read the selected and the cited modules, except those whose results are in the cache."""
    if (proofs := selection.proofs) is None:
        return Project((), partial=True)
    records = None if request.confirm or request.confirm_tlapm else caches  # these need the obligations
    last = records.modules.last if records and not request.options.recheck else None

    def find_or_start_workers(path: Path, roots: Sequence[Path]) -> ModuleRecord | None:
        """If a module must be read and proved, the workers are started at the same time."""
        record = None if records is None else records.find(path, roots)
        if record is None:
            with usage_problems():
                pool.ahead()
        return record

    def read(find: Find) -> Project:
        selected = open_project(proofs, selection.folders, selection.keywords, find, last)
        return add_cited(selected, None if records is None else records.modules.find)

    reuses_advice = records is not None and request.advise and not request.options.fail_fast
    unchanged = advice.unchanged(read) if reuses_advice else None
    return unchanged or read(find_or_start_workers)


def _account_for_files(
    selection: CheckSelection, result: CheckResult, observer: Observer
) -> list[Diagnostic]:
    """An error for each argument that was not checked, and the notes for the summary."""
    problems = []
    if all(report.table.rows for report in result.models):  # the modules of an unread model are unknown
        used = {file for report in result.models for file in report.files}
        problems = [problem for _, problem in unchecked_arguments(selection.texts, result.project, used)]
    if result.project.partial:  # keywords and ids are meant to filter files out
        problems = [replace(problem, severity="note") for problem in problems]
    observer.warn(problems)
    selected = [record.config for record in selection.models if record.config]
    guessed = [(Path(report.files[0]), Path(report.guessed)) for report in result.models if report.guessed]
    notes = selection_notes(left_out_models(selection.texts, selection.folders, selected), guessed)
    for record in selection.left_out:
        notes.append(Diagnostic("model-selection", f"{name_table(record)} left out", severity="note"))
    return problems + notes


def check_project(
    project: Project,
    options: Options,
    pool: WorkerPool,
    observer: Observer,
    caches: Caches | None = None,
    confirm: bool = False,
    started: float | None = None,
    known: Callable[[Obligation], Result | None] = lambda _: None,
    *,
    test: bool = False,
    overrides: ModelRecord | None = None,
) -> CheckResult:
    """Check only the proofs of a project; ``session.run.run_project`` explains the arguments.

    test  whether to test the statements of proved theorems even without ``confirm``.
    """
    run = run_project(
        project, options, pool, caches, observer, started=started, known=known, overrides=overrides
    )
    if confirm and not run.interrupted:
        outcomes = caches.outcomes if caches else None
        confirmed = confirmed_run(run, project.obligations, options, pool, outcomes)
        if alarms := list(disagreeing(confirmed)):
            observer.warn(alarms)
        run = replace(confirmed, diagnostics=(*run.diagnostics, *alarms))
    if (test or confirm) and not run.interrupted:
        reported = len(run.diagnostics)
        run = falsify_proved(run, project, CONFIRM_STEPS if confirm else GATE_STEPS)
        if errors := run.diagnostics[reported:]:
            observer.warn(errors)
    if failures := pool.take_warnings():
        observer.warn(failures)
        run = replace(run, diagnostics=(*run.diagnostics, *failures))
    cancelled = pool.token is not None and pool.token.cancelled
    return CheckResult(replace(run, interrupted=True) if cancelled else run, project)


@contextmanager
def cached_workers(options: Options, caches: Caches | None) -> Iterator[WorkerPool]:
    """Start workers that use the caches.  At the end, their log is merged into the cache file."""
    with WorkerPool(options, None if caches is None else caches.outcomes) as pool:
        yield pool
    if caches is not None:
        caches.outcomes.checkpoint()


class _Reporter(CheckObserver):
    def __init__(self, job: Job) -> None:
        self._job = job

    def watch(self, batch: Sequence[SelectedModule]) -> AbstractContextManager[Callable[[Result], None]]:
        return nullcontext(lambda result: self._job.on_progress(f"{result.id}: {word(result.verdict)}"))

    def on_status(self, line: str) -> None:
        self._job.report(line)
