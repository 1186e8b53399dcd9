"""The TLC models of ``verify check`` and ``verify all``: explore them, and print a table for each."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from tlaverify.api.model_task import roots_beside
from tlaverify.check.session.caching import Caches, user_cache_folder
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.project import Project
from tlaverify.check.session.results import Run
from tlaverify.check.session.transcript import CheckTable
from tlaverify.frontends.cli.config import Settings
from tlaverify.frontends.cli.console import Console
from tlaverify.frontends.cli.flags import RunFlags
from tlaverify.frontends.cli.signals import reporting
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.language.semantics.files import state_of
from tlaverify.models.states.tlc.record import ModelRecord

if TYPE_CHECKING:
    from tlaverify.api.exploring import ModelExplorer
    from tlaverify.frontends.cli.model_cache import CachedModel, ModelReport
    from tlaverify.models.modelcheck.results import Check, Finding


@dataclass
class CheckedModels:
    """The results of the models.  ``codes`` are the exit codes of what is known, even after Ctrl-C.

    files    their configurations and modules.
    guessed  each configuration whose module is a guess, with that module.
    """

    tables: list[CheckTable] = field(default_factory=list)
    diagnostics: list[Diagnostic] = field(default_factory=list)
    codes: list[Exit] = field(default_factory=list)
    files: set[str] = field(default_factory=set)
    guessed: list[tuple[Path, Path]] = field(default_factory=list)
    interrupted: bool = False


@dataclass
class ModelRunner:
    """Checks the models of one command.  The slow imports wait until a model is not in the cache."""

    project: Project
    run: Run
    settings: Settings
    flags: RunFlags
    console: Console
    caches: Caches | None

    def __post_init__(self) -> None:
        self._checked = CheckedModels(interrupted=self.run.interrupted)
        self._task = self.flags.task(self.settings.max_states, self.settings.fail_fast)
        self._printed: set[str] = set()
        """The traces of the current model that were printed as soon as they were found."""

    def check(self, records: Sequence[ModelRecord], texts: Sequence[str]) -> CheckedModels:
        """Check the models that the selectors ``texts`` have selected."""
        folders = (path for path in ([*map(Path, texts)] or self.settings.paths or [Path()]) if path.is_dir())
        roots = (*self.settings.roots, *folders)
        with self.console.during("") if records else nullcontext():
            for record in records:
                assert record.config is not None
                own = roots_beside(record.module or record.config, self.project, roots)
                self._printed.clear()
                entry = self._cache_entry(record, own)
                if entry is not None and (report := entry.find()) is not None:
                    self._add(record.config, report)
                else:
                    self._explore(record, own, entry)
        if self.caches is not None:
            self.caches.outcomes.close()
        return self._checked

    def _cache_entry(self, record: ModelRecord, roots: Sequence[Path]) -> CachedModel | None:
        from tlaverify.frontends.cli.model_cache import CachedModel

        settings, flags = self.settings, self.flags
        if self.caches is None or self._checked.interrupted or settings.confirm or settings.recheck:
            return None
        if flags.simulate or flags.itf or flags.graph:
            return None
        question = self._task, [*roots], self.console.text_width, self._theorems
        return CachedModel(self.caches.outcomes, record, question)

    @cached_property
    def _theorems(self) -> list[object]:
        """Identifies the proved theorems, which may cover checks."""
        found: list[object] = []
        for module, results in zip(self.project.modules, self.run.modules, strict=True):
            if proved := [theorem.outline.id for theorem in results.theorems if theorem.verdict == "proved"]:
                found.append((proved, sorted(state_of(Path(file)) for file in module.files)))
        return found

    @cached_property
    def _explorer(self) -> ModelExplorer:
        from tlaverify.api.exploring import ModelExplorer
        from tlaverify.check.session.find_model import resources_of

        settings = self.settings
        folder = (settings.cache_dir or user_cache_folder()) / "checkpoints"
        return ModelExplorer(
            self.project,
            self.run,
            self._task,
            resources_of(settings.jobs, settings.memory, settings.cluster),
            checkpoints=None if self.caches is None else folder,
            tell=self.console.diagnostics,
        )

    def _explore(self, record: ModelRecord, roots: Sequence[Path], entry: CachedModel | None) -> None:
        from tlaverify.api.exploring import ExploredModel
        from tlaverify.frontends.cli.model_output import report_model, write_files
        from tlaverify.models.modelcheck.exploration import ExplorationListener

        assert record.config is not None
        result = ExploredModel(record.config, interrupted=True)
        if not self._checked.interrupted:
            listener = ExplorationListener(self._print_violation, self.console.activity)
            result = self._explorer.explore(record, roots, listener)
        with reporting():
            report = report_model(result, self._task, self.console.text_width)
            self._add(record.config, report)
            self._checked.interrupted |= result.interrupted
            write_files(result, self.flags, self.settings.ledger_folder, self.console)
            if entry is not None and result.model is not None and result.is_reproducible:
                data = result.model.exploration.files
                entry.keep(
                    report, {**result.model.model.program.states, **data.states}, data.reads_environment
                )

    def _print_violation(self, check: Check, finding: Finding) -> None:
        """The other checks may take much longer, so the trace does not wait for them."""
        from tlaverify.report.answers.explored import trace_text

        self._print_trace(trace_text(check, finding, self.console.text_width))

    def _print_trace(self, text: str) -> None:
        if text and text not in self._printed:
            self._separate()
            self._printed.add(text)
            self.console.lines([text, ""])

    def _separate(self) -> None:
        self.console.status()
        if not self._printed and (self._checked.tables or self.run.results):
            self.console.lines([""])

    def _add(self, config: Path, report: ModelReport) -> None:
        """Print the result of a model, and add it to the others."""
        checked, console, table = self._checked, self.console, report.table
        console.status()
        # Several models, and the proofs, may have the same module.
        new = [d for d in report.remarks if d not in self.run.diagnostics and d not in checked.diagnostics]
        console.diagnostics([*new, *(d for d in report.failures if d.code == "internal")])
        if report.exit != Exit.PROVED or not console.quiet or self.flags.reach:
            for row in table.rows:
                self._print_trace(row.trace)
            self._separate()
            console.lines(report.lines)
            if self.flags.verbose and table.coverage:
                from tlaverify.report.answers.coverage import coverage_lines

                console.lines(["", *coverage_lines(table.coverage)])
        checked.tables.append(table)
        checked.diagnostics += (*new, *report.failures)
        checked.codes.append(Exit(report.exit))
        checked.files.update(report.files)
        if report.guessed:
            checked.guessed.append((config, Path(report.guessed)))
