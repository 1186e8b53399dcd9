"""Check the selected TLC models.  The slow imports wait until a model is not in the cache."""

from functools import cache
from pathlib import Path

from tlaverify.api.check_observer import CheckObserver
from tlaverify.api.check_request import CheckRequest, roots_beside
from tlaverify.api.model_cache import CachedModel, ModelReport
from tlaverify.api.selection import CheckSelection
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.files import DISK
from tlaverify.models.states.tlc.record import ModelRecord
from tlaverify.solvers.schedule.cancel import Cancellation
lazy from tlaverify.api.exploring import ExploredModel, ModelExplorer, report_model
lazy from tlaverify.models.modelcheck.exploration import ExplorationListener


def check_models(
    selection: CheckSelection,
    project: Project,
    run: Run,
    request: CheckRequest,
    *,
    observer: CheckObserver,
    caches: Caches | None,
    token: Cancellation | None = None,
) -> tuple[list[ModelReport], bool]:
    """A report for each model, and whether the work was interrupted.  Proved theorems may cover checks."""
    places = [*map(Path, selection.texts)] or selection.folders.paths or [Path()]
    roots = (*selection.folders.roots, *(place for place in places if place.is_dir()))
    afresh = request.confirm or request.options.recheck or request.task.simulation or not request.reuse_models
    theorems = _identify_theorems(project, run)
    reports: list[ModelReport] = []
    interrupted, known = run.interrupted, [*run.diagnostics]

    @cache
    def make_explorer() -> ModelExplorer:
        return ModelExplorer(project, run, request, observer.warn, token)

    def add(report: ModelReport, explored: ExploredModel | None = None) -> None:
        # Several models, and the proofs, may have the same module.
        report = replace(report, remarks=tuple(d for d in report.remarks if d not in known))
        known.extend(report.remarks)
        reports.append(report)
        observer.on_model(report, explored)

    def initialise(record: ModelRecord) -> list[ModelRecord]:
        assert record.config is not None
        try:
            return make_explorer().initialise(
                record, roots_beside(record.module or record.config, project, roots)
            )
        except DiagnosticError as error:
            refused = ExploredModel(record.config, problems=tuple(error.diagnostics))
            add(report_model(refused, request.task, request.width))
            return []

    for record in (*(initialise(r) if r.cinit else [r]) for r in selection.models):
        assert record.config is not None
        own, entry = roots_beside(record.module or record.config, project, roots), None
        if caches is not None and not (afresh or interrupted or record.cinit):
            entry = CachedModel(caches.outcomes, record, (request.task, [*own], request.width, theorems))
            if (report := entry.find()) is not None:
                add(report)
                continue
        if interrupted:
            explored = ExploredModel(record.config, interrupted=True)
        else:
            listener = ExplorationListener(observer.on_violation, observer.on_status)
            explored = make_explorer().explore(record, own, listener)
        with observer.protect_results():
            interrupted = explored.interrupted
            report = report_model(explored, request.task, request.width)
            add(report, explored)
            if entry is not None and explored.model is not None and explored.is_reproducible:
                data = explored.model.exploration.files
                files = {**explored.model.model.program.states, **data.states}
                entry.keep(report, files, data.reads_environment)
    return reports, interrupted


def _identify_theorems(project: Project, run: Run) -> list[object]:
    """The proved theorems, with the state of their files."""
    found: list[object] = []
    for module, results in zip(project.modules, run.modules, strict=True):
        if proved := [theorem.outline.id for theorem in results.theorems if theorem.verdict == "proved"]:
            found.append((proved, sorted(DISK.state(Path(file)) for file in module.files)))
    return found
