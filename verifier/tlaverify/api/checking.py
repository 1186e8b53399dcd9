"""Check the proofs in a module, as ``verify all`` and ``verify check`` do."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass, replace
from pathlib import Path

from tlaverify.api.job import Job, Module
from tlaverify.check.session.caching import Caches, open_caches
from tlaverify.check.session.cited import add_cited
from tlaverify.check.session.confirm import confirmed_run, disagreeing
from tlaverify.check.session.hints import hint_lines, trace_hints
from tlaverify.check.session.project import Project, SelectedModule
from tlaverify.check.session.results import Run
from tlaverify.check.session.run import Observer, run_project
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.verdict import word
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.worker_pool import WorkerPool


@dataclass(frozen=True, slots=True)
class CheckResult:
    """``run`` has the result of each selected obligation of ``project``, by module and theorem.

    advice  hints about missing citations and false theorems, if they were requested.
    """

    run: Run
    project: Project
    advice: tuple[str, ...] = ()

    @property
    def diagnostics(self) -> tuple[Diagnostic, ...]:
        return self.run.diagnostics

    @property
    def interrupted(self) -> bool:
        return self.run.interrupted

    @property
    def verdicts(self) -> dict[str, str]:
        """By theorem id: proved, conditional, partial, refuted, unknown, omitted or error."""
        return {theorem.outline.id: theorem.verdict for theorem in self.run.theorems}

    @property
    def proved(self) -> bool:
        """Whether something was selected, all of it is proved, and it rests on nothing unproved."""
        run = self.run
        clean = not run.interrupted and all(d.severity != "error" for d in run.diagnostics)
        return (
            clean
            and bool(run.results)
            and all(r.proved for r in run.results)
            and not any(t.open for t in run.theorems)
        )


def check(
    module: Module, selector: str = "", *, confirm: bool = False, advise: bool = False, job: Job | None = None
) -> CheckResult:
    """Check the selected proofs, and the theorems that they cite.

    selector  a theorem (``Safety``), a step (``Safety!<1>2``) or a pattern; "" selects all theorems.
    confirm   whether another solver or encoding proves each obligation again, and the statements of proved
              theorems are tested in small interpretations.
    advise    whether to look for missing citations and false theorems, as ``verify check`` does.

    Raises UsageProblem if the options are invalid.
    """
    job = job or Job()
    options, project = (
        replace(job.options, refuter=REFUTER, parts=True),
        add_cited(job.project(module, selector)),
    )
    result = CheckResult(Run((), project.diagnostics, interrupted=True), project)
    with job.workers(options) as pool:
        result = check_project(project, options, pool, _Reporter(job), job.caches(options), confirm=confirm)
        if advise:
            hints = *hint_lines(result.run, project, options, pool), *trace_hints(result.run, project.modules)
            result = replace(result, advice=hints)
    return result


def check_project(
    project: Project,
    options: Options,
    pool: WorkerPool,
    observer: Observer,
    caches: Caches | None = None,
    confirm: bool = False,
    started: float | None = None,
    known: Mapping[str, Result] | None = None,
    *,
    test: bool = False,
) -> CheckResult:
    """Like ``check``, for any number of modules; ``session.run.run_project`` explains the arguments.

    test  whether to test the statements of proved theorems even without ``confirm``.
    """
    run = run_project(project, options, pool, caches, observer, started=started, known=known)
    if confirm and not run.interrupted:
        confirmed = confirmed_run(
            run, project.obligations, options, pool, caches.outcomes if caches else None
        )
        if alarms := list(disagreeing(confirmed)):
            observer.warn(alarms)
        run = replace(confirmed, diagnostics=(*run.diagnostics, *alarms))
    if (test or confirm) and not run.interrupted:
        from tlaverify.check.session.testing import CONFIRM_STEPS, GATE_STEPS, falsify_proved

        reported = len(run.diagnostics)
        run = falsify_proved(run, project, CONFIRM_STEPS if confirm else GATE_STEPS)
        if errors := run.diagnostics[reported:]:
            observer.warn(errors)
    cancelled = pool.token is not None and pool.token.cancelled
    return CheckResult(replace(run, interrupted=True) if cancelled else run, project)


def load_caches(
    folder: Path | None, options: Options, warn: Callable[[Iterable[Diagnostic]], None]
) -> Caches | None:
    """Like ``open_caches``, but passes the problems of the cache on disk to ``warn``."""
    caches, problems = open_caches(folder, options)
    warn(Diagnostic("cache", text.removeprefix("cache: "), severity="warning") for text in problems)
    return caches


@contextmanager
def cached_workers(options: Options, caches: Caches | None) -> Iterator[WorkerPool]:
    """Start workers that use the caches.  At the end, their log is merged into the cache file."""
    with WorkerPool(options, None if caches is None else caches.outcomes) as pool:
        yield pool
    if caches is not None:
        caches.outcomes.checkpoint()


class _Reporter(Observer):
    def __init__(self, job: Job) -> None:
        self._job = job

    def watch(self, batch: Sequence[SelectedModule]) -> AbstractContextManager[Callable[[Result], None]]:
        return nullcontext(lambda result: self._job.on_progress(f"{result.id}: {word(result.verdict)}"))
