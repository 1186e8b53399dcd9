"""The display during a run: a live tree on a terminal, plain lines in a pipe."""

from collections import deque
from collections.abc import Callable, Sequence
from typing import Self

from msgspec import Struct
lazy from rich.console import Console as RichConsole
lazy from rich.console import Group, RenderableType
lazy from rich.live import Live
lazy from rich.progress_bar import ProgressBar
lazy from rich.table import Table
lazy from rich.text import Text

from tlaverify.check.audit.dependencies import DependencyGraph
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.results import VERDICTS, TheoremRun, failing
from tlaverify.check.session.outcome.transcribe import checked_theorem, goals
from tlaverify.check.session.selection.cited import in_citation_order
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import word
from tlaverify.kernel.words import plural
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.report.failures import failure
from tlaverify.report.tree import COLOURS, Line, theorem_lines
from tlaverify.solvers.schedule.result import Result


class View(Struct, frozen=True):
    """How to display a run.

    width         the number of columns; None: no limit.
    failing_only  print only the steps that lead to something unproved.
    folded        print a module when it is finished, with one line for all its proved theorems.
    render        turns the failures below a theorem's tree into text.
    stream        called at once with each result of a selected theorem.
    """

    width: int | None
    colour: bool
    failing_only: bool
    folded: bool
    render: Callable[[Sequence[Diagnostic]], Sequence[str]]
    stream: Callable[[StepOutline, Result], None]


class Progress:
    """Prints each theorem's tree in the order of the text, as soon as it and all earlier ones are finished.

    Call it with each result.  A theorem that is only cited is printed if one of its steps fails.  One that
    a stopped run has not reached is left out.

    graph  has the theorems of earlier batches.
    write  prints a line.
    """

    def __init__(
        self,
        batch: Sequence[SelectedModule],
        graph: DependencyGraph,
        write: Callable[[str], None],
        view: View,
    ) -> None:
        self._graph, self._write, self._view = graph, write, view
        self._goal = goals(batch)
        self._outlines = {name: t.outline for m in batch for t in m.theorems for name in t.ids}
        self._selected = {(m.path, t.outline.id) for m in batch for t in m.theorems}
        self._found: dict[str, Result] = {}
        self._queue = deque((module, theorem, theorem.ids) for module, theorem in in_citation_order(batch))
        self._done: list[TheoremRun] = []
        self._module: SelectedModule | None = None
        self._in_trees = False

    def __call__(self, result: Result) -> None:
        if result.id in self._outlines:
            self._view.stream(self._outlines[result.id], result)
        self._found[result.id] = result
        self._print_ready()

    def _print_ready(self) -> None:
        while self._queue and all(name in self._found for name in self._queue[0][2]):
            module, theorem, ids = self._queue.popleft()
            run = TheoremRun(theorem.outline, tuple(self._found[name] for name in ids), theorem.left_out)
            run = replace(run, dependencies=self._graph.add(run, module.meanings))
            answered = [result for result in run.results if not result.is_unanswered]
            is_selected = (module.path, theorem.outline.id) in self._selected
            if failing(answered) or (is_selected and (answered or not run.results)):
                self._done.append(run)
            if not (self._view.folded and self._queue and self._queue[0][0] is module):
                self._print(module, self._done)
                self._done = []

    def _print(self, module: SelectedModule, theorems: Sequence[TheoremRun]) -> None:
        trees = [(t, list(theorem_lines(t, self._view.failing_only or self._view.folded))) for t in theorems]
        proved = sum(not lines for _, lines in trees) if not self._view.failing_only else 0
        if not proved and not any(lines for _, lines in trees):
            return
        in_trees, title = proved < len(trees), f"{module.name}  {shown_path(module.path)}"
        if module is not self._module:
            if self._module is not None and (in_trees or self._in_trees):
                self._write("")
            if in_trees:
                self._write(title)
            self._module, self._in_trees = module, in_trees
        if proved:
            name = plural(proved, "theorem")
            line = Line("proved", 0, name) if in_trees else Line("proved", 0, title, name)
            self._write(line.text(self._view.width, self._view.colour))
        for theorem, lines in trees:
            for line in lines:
                self._write(line.text(self._view.width, self._view.colour))
            if lines:
                self._print_failures(theorem)

    def _print_failures(self, theorem: TheoremRun) -> None:
        # Dependent theorems are reported once, in the last lines.
        obligations = checked_theorem(theorem, self._goal, self._view.width).obligations
        found = (failure(obligation) for obligation in obligations if not obligation.is_unanswered)
        if shown := [d for d in found if d is not None and d.code != "omitted"]:
            for text in ("", *self._view.render(shown)):
                self._write(text)


class LiveProgress(Progress):
    """Prints the same trees on a terminal, with the active theorems and a progress bar below them.

    Use it as a context manager.
    """

    def __init__(
        self, batch: Sequence[SelectedModule], graph: DependencyGraph, view: View, stderr: bool
    ) -> None:
        self._console: RichConsole = RichConsole(
            stderr=stderr,
            color_system="auto" if view.colour else None,
            highlight=False,
            markup=False,
            emoji=False,
            width=view.width,
        )
        super().__init__(batch, graph, self._print_above, view)
        self._left = {theorem.outline.id: len(ids) for _, theorem, ids in self._queue}
        self._sizes = dict(self._left)
        self._names = {t.outline.id: f"{t.outline.keyword} {t.outline.name}" for _, t, _ in self._queue}
        self._owner = {name: theorem.outline.id for _, theorem, ids in self._queue for name in ids}
        # create all keys now, because another thread reads the dictionary
        self._counts = dict.fromkeys(VERDICTS, 0)
        self._total = len(self._owner)
        self._live = Live(
            console=self._console,
            refresh_per_second=8,
            transient=True,
            get_renderable=self._render,
            redirect_stdout=False,
            redirect_stderr=False,
        )

    def __enter__(self) -> Self:
        self._live.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._live.stop()

    def __call__(self, result: Result) -> None:
        self._counts[word(result.verdict)] += 1
        owner = self._owner.get(result.id)
        if owner is not None:
            self._left[owner] -= 1
        super().__call__(result)

    def _print_above(self, line: str) -> None:
        self._console.print(Text.from_ansi(line), soft_wrap=True)

    def _render(self) -> RenderableType:
        done = sum(self._counts.values())
        busy = [name for name, left in self._left.items() if left > 0]
        shown = busy[: max(1, min(6, self._console.size.height - 4))]
        rows: list[RenderableType] = [
            Text.assemble(
                ("  … ", "dim"),
                f"{self._names[name]}  ",
                (f"{self._sizes[name] - self._left[name]}/{self._sizes[name]}", "dim"),
                overflow="ellipsis",
                no_wrap=True,
            )
            for name in shown
        ]
        bar = Table.grid(padding=(0, 1), expand=False)
        counts = Text(f"{done}/{self._total}", no_wrap=True)
        for verdict, number in self._counts.items():
            if number and verdict != "proved":
                counts.append(f"  {number} {verdict}", style=_STYLES[COLOURS[verdict]])
        bar.add_row(ProgressBar(total=max(1, self._total), completed=done, width=30), counts)
        return Group(*rows, bar)


_STYLES = {"31": "red", "32": "green", "33": "yellow", "35": "magenta", "36": "cyan"}
