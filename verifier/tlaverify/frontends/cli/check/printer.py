"""Print the results of proofs and models as they arrive."""

from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager, nullcontext

from tlaverify.api.check_observer import CheckObserver
from tlaverify.api.settings import Settings
from tlaverify.check.audit.dependencies import DependencyGraph
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.outcome.transcribe import checked
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.frontends.cli.flags import RunFlags
from tlaverify.frontends.cli.output.console import Console
from tlaverify.frontends.cli.output.reply import asked_for
from tlaverify.frontends.cli.signals import reporting
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.report.diagnostics import Lines, source_lines
from tlaverify.report.progress import LiveProgress, Progress, View
from tlaverify.report.tree import should_fold
from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.api.exploring import ExploredModel
lazy from tlaverify.api.model_cache import ModelReport
lazy from tlaverify.frontends.cli.check.model_output import write_files
lazy from tlaverify.models.modelcheck.results import Check, Finding
lazy from tlaverify.report.answers.coverage import coverage_lines
lazy from tlaverify.report.answers.explored import trace_text
lazy from tlaverify.report.json_report import result_line


class ConsoleObserver(CheckObserver):
    """Shows a run on the console."""

    def __init__(self, settings: Settings, console: Console, folded: bool = True) -> None:
        self._settings, self._console, self._folded = settings, console, folded
        self._dependency_graph = DependencyGraph()

    def watch(self, batch: Sequence[SelectedModule]) -> AbstractContextManager[Callable[[Result], None]]:
        console, graph = self._console, self._dependency_graph
        live = console.live and any(t.obligations for m in batch for t in m.known)
        view = View(
            console.width,
            console.colour,
            failing_only=self._settings.quiet and not live,
            folded=self._folded,
            render=lambda failures: console.rendered(failures, source=_sources(batch)),
            stream=self._stream,
        )
        if live:
            return LiveProgress(batch, graph, view, console.machine)
        return nullcontext(Progress(batch, graph, console.text, view))

    def _stream(self, theorem: StepOutline, result: Result) -> None:
        if self._settings.output_format == "jsonl":
            self._console.document(result_line(checked(theorem, result)))

    def on_status(self, line: str) -> None:
        self._console.activity(line)

    def warn(self, diagnostics: Iterable[Diagnostic]) -> None:
        self._console.diagnostics(diagnostics)


class CheckPrinter(ConsoleObserver):
    """Shows the proofs, and then a table for each model."""

    def __init__(self, settings: Settings, flags: RunFlags, console: Console) -> None:
        super().__init__(settings, console, folded=False)
        self._flags = flags
        self._has_results = False
        self._traces: set[str] = set()
        """The traces of the current model that were printed as soon as they were found."""

    def on_read(self, project: Project) -> None:
        self._folded = should_fold(project.modules)
        self._has_results = any(theorem.ids for theorem in project.theorems)
        self._console.diagnostics(project.diagnostics)
        asked_for(project.asked)

    def on_violation(self, check: Check, finding: Finding) -> None:
        self._print_trace(trace_text(check, finding, self._console.text_width))

    def on_model(self, report: ModelReport, explored: ExploredModel | None) -> None:
        console, table = self._console, report.table
        console.status()
        console.diagnostics([*report.remarks, *(d for d in report.failures if d.code == "internal")])
        if report.exit != Exit.PROVED or not console.quiet or self._flags.reach:
            for row in table.rows:
                self._print_trace(row.trace)
            self._separate()
            console.lines(report.lines)
            if self._flags.verbose and table.coverage:
                console.lines(["", *coverage_lines(table.coverage)])
        self._has_results = True
        self._traces.clear()
        if explored is not None:
            write_files(explored, self._flags, self._settings.ledger_folder, console)

    def protect_results(self) -> AbstractContextManager[None]:
        return reporting()

    def _print_trace(self, text: str) -> None:
        if text and text not in self._traces:
            self._separate()
            self._traces.add(text)
            self._console.lines([text, ""])

    def _separate(self) -> None:
        self._console.status()
        if self._has_results and not self._traces:
            self._console.lines([""])


def _sources(batch: Sequence[SelectedModule]) -> Lines:
    """The texts of the modules as they were read, because a file may have changed during the run."""
    read = {m.info.source.path: m.info.source for m in batch if m.info is not None}
    return lambda path: read[path].text.split("\n") if path in read else source_lines(path)
