"""Run the gate: find the ledgers and modules, check the proofs, and test the TLC models."""

import time
from collections.abc import Sequence
from functools import cached_property
from pathlib import Path

from msgspec import Struct

from tlaverify.api.accounting import unchecked_arguments
from tlaverify.api.check_observer import GateObserver
from tlaverify.api.checking import cached_workers, check_project
from tlaverify.api.gate.inductive import select_inductive
from tlaverify.api.gate.models import ModelSelection, check_models, select_models
from tlaverify.api.gate.triage import Triage, triage_changes
from tlaverify.api.job import Job
from tlaverify.api.settings import Settings
from tlaverify.check.ledger.files import LedgerProblem, read_ledgers
from tlaverify.check.ledger.model import Ledger, Recorded
from tlaverify.check.ledger.record import record
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.selection.cited import add_cited, with_cited
from tlaverify.check.session.selection.find_modules import find_modules
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.project import Project, open_project
from tlaverify.check.session.selection.selectors import PathSelector, parse_selector
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.files import may_be_file
from tlaverify.models.states.tlc.find import module_for


class Listed(Struct, frozen=True):
    """A readable ledger with its file.  ``module`` is the module's file, according to the ledger."""

    file: Path
    ledger: Ledger
    module: Path


class GateRun(Struct, dict=True):
    """The selected ledgers, with the project and its run.

    damaged  the ledgers of modules that are unusable themselves.
    missing  those of unreadable modules.
    """

    folder: Path
    listed: list[Listed]
    damaged: dict[Path, LedgerProblem]
    project: Project
    run: Run
    missing: list[Listed]
    models: ModelSelection
    job: Job
    triage: Triage

    @property
    def open_theorems(self) -> list[str]:
        """The theorems of the run that are unproved, or proved only under a condition."""
        return [t.outline.id for m in self.run.modules for t in m.theorems if t.verdict != "proved"]

    @property
    def all_damaged(self) -> dict[Path, LedgerProblem]:
        """The unusable ledgers of all three kinds."""
        return self.damaged | self.models.damaged | self.models.inductive.damaged

    @property
    def ledger_count(self) -> int:
        return sum(map(len, (self.listed, self.damaged, self.models.listed, self.models.inductive.listed)))

    @cached_property
    def new_ledgers(self) -> list[tuple[Path, Recorded]]:
        """One for each readable module with theorems, with the module's resolved path."""
        found = []
        for module, run in zip(self.project.modules, self.run.modules, strict=True):
            if module.info is None or module.program is None or not run.theorems:
                continue
            obligations = {o.id: o for t in module.theorems for o in t.obligations}
            try:
                now = record(run, module.info, module.program, obligations, self.folder)
            except ValueError as error:
                message = f"{module.path} cannot be named from {self.folder}: {error}"
                raise UsageProblem(message, "put both on one drive") from None
            found.append(((self.folder / now.ledger.path).resolve(), now))
        return found

    @cached_property
    def old_ledgers(self) -> dict[Path, Ledger]:
        return {one.module: one.ledger for one in self.listed}


def run_gate(
    texts: Sequence[str], settings: Settings, observer: GateObserver, thorough: bool = False
) -> GateRun:
    """Read the ledgers, prove the selected modules with those that they cite, and check the TLC models.

    texts     the selected paths; if empty, the configured paths and all modules in the ledgers.
    thorough  whether all steps of a newly broken theorem get the whole portfolio.

    Raises UsageProblem if a part of a module is selected, or if the solvers cannot be used.
    """
    started, options = time.perf_counter(), replace(settings.make_options(parts=True), fail_fast=False)
    if any(not isinstance(parse_selector(text), PathSelector) for text in texts):
        raise UsageProblem(
            "a ledger covers whole modules", "name files or folders, or leave them out to select everything"
        )
    folder = settings.ledger_folder
    ledgers, damaged = read_ledgers(folder, Ledger)
    listed = [Listed(file, ledger, (folder / ledger.path).resolve()) for file, ledger in ledgers.items()]
    models = select_models(texts, settings)
    paths = _module_paths(texts, listed, models, settings.folders)
    project = add_cited(with_cited(open_project(paths, settings.folders), paths, settings.folders))
    if texts:
        read = {m.path.resolve() for m in project.modules}
        listed = [
            one for one in listed if one.module in read or _is_selected(one.module, texts, settings.folders)
        ]
    models.inductive = select_inductive(texts, project, settings)
    observer.on_read(project)
    caches = settings.open_caches(options, observer.warn)
    job = Job(options, cache=caches.outcomes if caches else None)
    known = Triage()
    if not thorough:
        known = triage_changes(project, [one.ledger for one in listed], folder, job, observer.on_false)
    observer.on_proving(project)
    with cached_workers(options, caches) as pool:
        run = check_project(
            project,
            options,
            pool,
            observer,
            caches,
            confirm=settings.confirm,
            started=started,
            known=lambda o: known.results.get(o.id),
            test=True,
        ).run
    try:
        if not run.interrupted:
            check_models(models, project, run, settings, observer)
    except KeyboardInterrupt:
        run = replace(run, interrupted=True)
    if not (run.interrupted or models.unreadable or models.gone):
        used = [*map(str, models.files), *(f for one in models.recorded.values() for f in one.model.files)]
        used += (str(one.module) for one in listed)
        used += map(str, (*models.inductive.recorded, *models.inductive.listed))
        unchecked = dict(unchecked_arguments(texts, project, used))
        observer.warn(unchecked.values())
        project = replace(project, unmatched=(*project.unmatched, *unchecked))
        run = replace(run, diagnostics=(*run.diagnostics, *unchecked.values()))
    readable = {m.path.resolve() for m in project.modules if m.info is not None}
    missing = [one for one in listed if one.module not in readable]
    return GateRun(
        folder, listed, damaged, project, run, missing=missing, models=models, job=job, triage=known
    )


def _module_paths(
    texts: Sequence[str], listed: Sequence[Listed], models: ModelSelection, folders: Folders
) -> list[str]:
    """The selected modules and folders, and the modules whose theorems cover a selected model."""
    if not texts:
        return _all_paths(listed, folders)
    selected = [str(module_for(Path(t))) if t.endswith(".cfg") else t for t in texts]
    covering = (one.module for one in listed if one.ledger.module in models.provers)
    return [*selected, *(shown_path(file) for file in covering if may_be_file(file))]


def _is_selected(module: Path, texts: Sequence[str], folders: Folders) -> bool:
    """Whether the paths select the module, even if its file does not exist."""
    if any(module.is_relative_to(Path(text).resolve()) for text in texts):
        return True
    found = find_modules([parse_selector(t) for t in texts], folders)
    return any(module == f.path.resolve() for f in found.files)


def _all_paths(listed: Sequence[Listed], folders: Folders) -> list[str]:
    """The configured paths, and the modules outside them that the ledgers list."""
    words = [str(p) for p in folders.paths or (Path(),) if p.is_dir() or may_be_file(p)]
    tops = [Path(w).resolve() for w in words]
    modules = (one.module for one in listed if may_be_file(one.module))
    words += (str(module) for module in modules if not any(map(module.is_relative_to, tops)))
    return words
