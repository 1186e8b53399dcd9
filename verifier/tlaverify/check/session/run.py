"""Prove the selected obligations of a project, module by module, using the caches."""

import os
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import Final

from tlaverify.check.audit.dependencies import MISREAD, DependencyGraph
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
from tlaverify.solvers.schedule.result import Result, result_for
from tlaverify.solvers.schedule.worker_pool import WorkerPool
lazy from tlaverify.models.states.tlc.record import ModelRecord
lazy from tlaverify.solvers.schedule.run import run as run_obligations

INTERRUPTED: Final = "interrupted"
STOPPED: Final = "not run: an earlier obligation was not proved"


class Observer:
    """Receives the events of a run.  This class ignores them; subclasses display them."""

    def watch(self, batch: Sequence[SelectedModule]) -> AbstractContextManager[Callable[[Result], None]]:
        """Returns a function that is called with each result of the next modules, cached ones included.

        Modules come after those that their proofs can cite.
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
) -> Run:
    """Prove the selected obligations, and those of the theorems that they depend on.

    caches   the caches that were used for reading the modules; ``pool`` uses their solver outcomes.
    started  the start of the run, from ``time.perf_counter``; by default, now.
    known    gives an earlier result of an obligation, if any.  A proof is reused only for an equal one.
    overrides  what flags such as ``--set`` say about the TLC model, if anything.  It may be an example.

    The run has the project's diagnostics and new ones, such as errors for wrong cache entries that
    ``options.recheck`` finds.
    """
    observer = observer or Observer()
    started = time.perf_counter() if started is None else started
    checked: list[SelectedModule] = []
    by_path: dict[Path, dict[str, Result]] = {}
    diagnostics = list(project.diagnostics)
    halted = ""
    ordered = in_dependency_order([*project.cited, *project.modules])
    assumed = list_assumed(ordered)
    for batch in _batches(ordered):
        results = [r for m in batch for t in m.known for r in t.results]
        with observer.watch(batch) as show:
            for result in results:
                show(result)
            if options.fail_fast and not halted and not all(r.proved for r in results):
                halted = STOPPED
            found, halted = _run(batch, options, show, caches, pool, halted=halted, known=known)
        results += found
        cache_errors: list[Diagnostic] = []
        if caches is not None:
            cache_errors += disagreements(results, caches)
            if options.recheck and halted != INTERRUPTED:
                cache_errors += recheck_modules(batch, options, caches)
        if cache_errors:
            diagnostics += cache_errors
            observer.warn(cache_errors)
        if not halted:
            try:
                memory = None if caches is None or options.recheck else caches.modules
                vacuity = VacuityRun(
                    batch, assumed, results, options, pool, memory=memory, overrides=overrides
                )
                read = [_with_text(m, project) if vacuity.needs_text(m) else m for m in batch]
                batch = with_idle_actions([*map(vacuity.examine, read)])
            except KeyboardInterrupt:
                halted = INTERRUPTED
            new = [d for m in batch for d in m.warnings if d.code in VACUITY_CODES]
            diagnostics += new
            observer.warn(new)
        by_id = {r.id: r for r in results}
        if len(by_id) < len(results):  # two obligations would share a verdict
            raise AssertionError("two obligations have one id")
        if caches is not None and not cache_errors:
            caches.keep(batch, by_id, finished=not halted)
        checked += batch
        by_path |= {m.path: by_id for m in batch}
    modules, misread = _with_results(checked, by_path)
    diagnostics += misread
    observer.warn(misread)
    return Run(
        tuple(modules[m.path] for m in project.modules),
        tuple(diagnostics),
        project.partial,
        time.perf_counter() - started,
        interrupted=halted == INTERRUPTED,
        stopped=halted == STOPPED,
    )


def _with_text(module: SelectedModule, project: Project) -> SelectedModule:
    """Read a cached module, so that its premises can be examined again."""
    snapshot = project.workspace().snapshot(module.path, module.roots)
    if snapshot.program is None:
        raise DiagnosticError(snapshot.refused)
    return replace(module, record=None, snapshot=snapshot, warnings=snapshot.warnings, searched={})


def _run(
    batch: Sequence[SelectedModule],
    options: Options,
    show: Callable[[Result], None],
    caches: Caches | None,
    pool: WorkerPool,
    halted: str,
    known: Callable[[Obligation], Result | None],
) -> tuple[list[Result], str]:
    """The results of the obligations, cached or new, and the reason if the run has stopped."""
    obligations = [o for m in batch for t in m.known for o in t.obligations]
    if halted:
        results = [result_for(o, Unknown(halted)) for o in obligations]
        for result in results:
            show(result)
        return results, halted
    if not obligations:
        return [], ""
    given = ((o, earlier) for o in obligations if (earlier := known(o)) is not None)
    cached = _cached_results(batch, options, caches)
    cached |= {o.id: result_for(o, r.verdict, r.attempts, work=r.work) for o, r in given}
    for result in cached.values():
        show(result)
    outcomes, expected = None, {}
    if caches is not None:
        outcomes, expected = caches.outcomes, caches.expected(batch)
        caches.outcomes.close()  # the workers open it again
    with usage_problems():
        asked = [o for o in obligations if o.id not in cached]
        outcome = run_obligations(
            asked, options=options, on_result=show, cache=outcomes, expected=expected, pool=pool
        )
    halted = STOPPED if outcome.stopped else ""
    if outcome.interrupted:
        halted = INTERRUPTED
    found = cached | {result.id: result for result in outcome.results}
    return [found[o.id] for o in obligations], halted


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
) -> tuple[dict[Path, ModuleRun], list[Diagnostic]]:
    """The selected theorems of each module, with their dependencies, and the errors in citations."""
    graph, theorems = DependencyGraph(), {}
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
    for module in modules:
        own = tuple(theorems[module.path, t.outline.id] for t in module.theorems)
        runs[module.path] = ModuleRun(module.name, str(module.path), own, readable=module.readable)
    return runs, list(misread.values())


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


def _batches(modules: Sequence[SelectedModule]) -> Iterator[list[SelectedModule]]:
    """Split the modules into groups with unique ids, because two files may contain modules of one name."""
    batch: list[SelectedModule] = []
    taken: set[str] = set()
    for module in modules:
        names = {module.name, *(t.outline.id for t in module.known)}
        if not taken.isdisjoint(names):
            yield batch
            batch, taken = [], set()
        batch.append(module)
        taken |= names
    if batch:
        yield batch
