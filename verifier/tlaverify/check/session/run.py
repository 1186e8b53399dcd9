"""Prove the selected obligations of a project, using the caches."""

import os
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

from tlaverify.check.audit.dependencies import MISREAD, DependencyGraph
from tlaverify.check.session.batches import Batch, BatchResults, split_batches
from tlaverify.check.session.caching import Caches, disagreements, recheck_modules
from tlaverify.check.session.outcome.results import ModuleRun, Run, TheoremRun
from tlaverify.check.session.selection.cited import in_citation_order, list_assumed
from tlaverify.check.session.selection.misreading import explain_misreading
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.check.session.usage import usage_problems
from tlaverify.check.session.vacuity.contexts import VacuityRun
from tlaverify.check.session.vacuity.idle import with_idle_actions
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.premise import UNEXAMINED, VACUITY_CODES
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Unknown
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import INTERRUPTED, STOPPED, Result, result_for
from tlaverify.solvers.schedule.worker_pool import WorkerPool
lazy from tlaverify.models.states.tlc.record import ModelRecord
lazy from tlaverify.solvers.schedule.run import run as run_obligations


class Observer:
    """Receives the events of a run.  This class ignores them; subclasses display them."""

    def watch(self, batch: Sequence[SelectedModule]) -> AbstractContextManager[Callable[[Result], None]]:
        """Returns a function that is called with each result of the next modules, cached ones included.

        Modules come after those that their proofs can cite.  If the run is stopped, the unanswered
        obligations come last.
        """
        return nullcontext(lambda result: None)

    def warn(self, diagnostics: Iterable[Diagnostic]) -> None:
        """A run found new problems, which are not in the project's original diagnostics."""


def run_project(
    project: Project,
    options: Options,
    pool: WorkerPool,
    caches: Caches | None = None,
    observer: Observer | None = None,
    started: float | None = None,
    known: Callable[[Obligation], Result | None] = lambda _: None,
    overrides: ModelRecord | None = None,
    *,
    wants_notes: bool = True,
) -> Run:
    """Prove the selected obligations, and those of the theorems that they depend on.

    caches   the caches that were used for reading the modules; ``pool`` uses their solver outcomes.
    started  the start of the run, from ``time.perf_counter``; by default, now.
    known    gives an earlier result of an obligation, if any.  A proof is reused only for an equal one.
    overrides  what flags such as ``--set`` say about the TLC model, if anything.  It may be an example.
    wants_notes  whether to search for actions that never happen.  That changes no verdict.

    The run has the project's diagnostics and new ones, such as errors for wrong cache entries that
    ``options.recheck`` finds.
    """
    observer = observer or Observer()
    started = time.perf_counter() if started is None else started
    ordered = in_dependency_order([*project.cited, *project.modules])
    assumed = list_assumed(ordered)
    batches = [*split_batches(ordered)]
    with BatchResults(batches, observer.watch) as proofs:
        halted = _prove(batches, proofs, options, caches, pool, known=known)
    checked: list[SelectedModule] = []
    by_path: dict[Path, dict[str, Result]] = {}
    diagnostics = list(project.diagnostics)
    for batch, by_id in zip(batches, proofs.found, strict=True):
        results = [by_id[name] for module in batch for theorem in module.known for name in theorem.ids]
        if len(by_id) < len(results):  # two obligations would share a verdict
            raise AssertionError("two obligations have one id")
        new = [] if caches is None else disagreements(results, caches)
        try:
            if caches is not None and options.recheck and halted != INTERRUPTED:
                new += recheck_modules(batch, options, caches)
            if not halted:
                memory = None if caches is None or options.recheck else caches.modules
                vacuity = VacuityRun(
                    batch, assumed, results, options, pool, memory=memory, overrides=overrides
                )
                read = [_with_text(m, project) if vacuity.needs_text(m) else m for m in batch]
                batch = [*map(vacuity.examine, read)]
                batch = with_idle_actions(batch) if wants_notes else batch
        except KeyboardInterrupt:
            halted = INTERRUPTED
        new += (d for m in batch for d in m.warnings if d.code in VACUITY_CODES)
        diagnostics += new
        try:
            observer.warn(new)
            if caches is not None and all(d.code in VACUITY_CODES for d in new):
                caches.keep(batch, by_id, finished=not halted)
        except KeyboardInterrupt:
            halted = INTERRUPTED
        checked += batch
        by_path |= {m.path: by_id for m in batch}
    selected, cited, misread = _with_results(checked, by_path)
    diagnostics += misread
    observer.warn(misread)
    return Run(
        tuple(selected[m.path] for m in project.modules),
        tuple(diagnostics),
        project.partial,
        time.perf_counter() - started,
        interrupted=halted == INTERRUPTED,
        stopped=halted == STOPPED,
        cited=cited,
    )


def _with_text(module: SelectedModule, project: Project) -> SelectedModule:
    """Read a cached module, so that its premises can be examined again."""
    snapshot = project.workspace().snapshot(module.path, module.roots)
    if snapshot.program is None:
        raise DiagnosticError(snapshot.refused)
    return replace(module, record=None, snapshot=snapshot, warnings=snapshot.warnings, searched={})


def _prove(
    batches: Sequence[Batch],
    proofs: BatchResults,
    options: Options,
    caches: Caches | None,
    pool: WorkerPool,
    *,
    known: Callable[[Obligation], Result | None],
) -> str:
    """Give ``proofs`` a result for each obligation.  Returns the reason if the run has stopped."""
    theorems = [(n, theorem) for n, batch in enumerate(batches) for m in batch for theorem in m.known]
    obligations = [(n, obligation) for n, theorem in theorems for obligation in theorem.obligations]
    recorded = [(n, result) for n, theorem in theorems for result in theorem.results]
    for number, result in recorded:
        proofs.add(number, result)
    halted = STOPPED if options.fail_fast and not all(result.proved for _, result in recorded) else ""
    try:
        if obligations and not halted:
            for number, obligation in obligations:
                if (earlier := known(obligation)) is not None:
                    proofs.add(
                        number, result_for(obligation, earlier.verdict, earlier.attempts, work=earlier.work)
                    )
            for number, batch in enumerate(batches):
                for result in _cached_results(batch, options, caches).values():
                    proofs.add(number, result)
            proofs.show()
            asked = [(n, obligation) for n, obligation in obligations if obligation.id not in proofs.found[n]]
            halted = _ask_solvers(asked, batches, proofs, options, caches, pool=pool)
        proofs.show()
    except KeyboardInterrupt:
        halted = INTERRUPTED
    if halted:
        for number, obligation in obligations:
            proofs.add(number, result_for(obligation, Unknown(halted)))
        proofs.show()
    return halted


def _ask_solvers(
    asked: Sequence[tuple[int, Obligation]],
    batches: Sequence[Batch],
    proofs: BatchResults,
    options: Options,
    caches: Caches | None,
    *,
    pool: WorkerPool,
) -> str:
    """The same for these obligations, each with the number of its batch."""
    numbers = {(obligation.id, obligation.place): number for number, obligation in asked}

    def on_result(result: Result) -> None:
        proofs.add(numbers[result.id, result.place], result)
        proofs.show()

    expected = {}
    if caches is not None:
        expected = caches.expected([module for batch in batches for module in batch])
        caches.outcomes.close()  # the workers open it again
    with usage_problems():
        outcome = run_obligations(
            [obligation for _, obligation in asked],
            options=options,
            on_result=on_result,
            cache=None if caches is None else caches.outcomes,
            expected=expected,
            pool=pool,
            in_rounds=not options.fail_fast,  # the first failure needs all its passes, and ends the run
        )
    for (number, _), result in zip(asked, outcome.results, strict=True):
        proofs.add(number, result)
    if outcome.interrupted:
        return INTERRUPTED
    return STOPPED if outcome.stopped else ""


def _cached_results(
    batch: Sequence[SelectedModule], options: Options, caches: Caches | None
) -> dict[str, Result]:
    """The cached results, by id.  After an edit, most of a module's obligations are unchanged.

    Empty with ``--recheck``, because the solvers must be asked again.
    """
    results: dict[str, Result] = {}
    if caches is not None and not options.recheck:
        for module in batch:
            results |= caches.modules.results(module.path, [o for t in module.known for o in t.obligations])
    return results


def _with_results(
    modules: Sequence[SelectedModule], results: Mapping[Path, Mapping[str, Result]]
) -> tuple[dict[Path, ModuleRun], tuple[ModuleRun, ...], list[Diagnostic]]:
    """The selected and the cited theorems by module, with their dependencies, and the errors in citations."""
    graph = DependencyGraph()
    theorems = {}
    misread: dict[Place, Diagnostic] = {}
    for module, part in in_citation_order(modules):
        theorem = TheoremRun(part.outline, tuple(results[module.path][n] for n in part.ids), part.left_out)
        absurd = module.contradictions.get(part.outline.id, ())
        dependencies = graph.add(theorem, module.meanings, absurd)
        premise = module.premises.get(part.outline.id, UNEXAMINED)
        theorems[module.path, part.outline.id] = replace(theorem, dependencies=dependencies, premise=premise)
        for fact in dependencies.open:
            if fact.state == MISREAD and fact.place not in misread:
                misread[fact.place] = explain_misreading(module, part.outline, fact, modules)
    runs = {}
    cited = []
    for module in modules:
        own = tuple(theorems[module.path, t.outline.id] for t in module.theorems)
        runs[module.path] = ModuleRun(module.name, str(module.path), own, readable=module.readable)
        in_text_order = sorted(module.cited, key=lambda t: t.outline.place.line)
        if used := tuple(theorems[module.path, t.outline.id] for t in in_text_order):
            cited.append(replace(runs[module.path], theorems=used))
    return runs, tuple(cited), list(misread.values())


def in_dependency_order(modules: Sequence[SelectedModule]) -> list[SelectedModule]:
    """Sort the modules topologically by EXTENDS, INSTANCE and links, keeping the given order otherwise."""
    by_file = {os.path.realpath(m.path): m for m in modules}
    out: dict[str, SelectedModule] = {}

    def place(file: str, module: SelectedModule, around: frozenset[str]) -> None:
        cited = dict.fromkeys(c.place.path for theorem in module.known for c in theorem.rests_on)
        for used in map(os.path.realpath, (*module.files, *cited)):
            if used in by_file and used not in out and used not in around:
                place(used, by_file[used], around | {used})
        out[file] = module

    for file, module in by_file.items():
        if file not in out:
            place(file, module, frozenset({file}))
    return list(out.values())
