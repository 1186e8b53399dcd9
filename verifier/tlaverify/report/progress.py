"""The display during a run: a live tree on a terminal, plain lines in a pipe."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Self

from msgspec import Struct

from tlaverify.check.session.outcome.results import VERDICTS, ModuleRun, TheoremRun
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import word
from tlaverify.kernel.words import plural
from tlaverify.report.tree import COLOURS, Line, module_line, theorem_lines
from tlaverify.solvers.schedule.result import Result

if TYPE_CHECKING:
    from rich.console import Console as RichConsole
    from rich.console import RenderableType

Plan = Sequence[tuple[ModuleRun, TheoremRun, Sequence[str]]]
"""The theorems to run, still without results.  Each has its module and the ids of its obligations.

A theorem comes after everything that it can depend on.
"""

AddDependencies = Callable[[ModuleRun, TheoremRun], TheoremRun | None]
"""Adds the dependencies to a theorem that has its results; returns None if it must not be shown."""

Details = Callable[[TheoremRun], Sequence[str]]
"""Returns the lines to print below a theorem's tree."""


class View(Struct, frozen=True):
    """How to display a run.

    width         the number of columns; None: no limit.
    failing_only  print only the steps that lead to something unproved.
    folded        print a module when it is finished, with one line for all its proved theorems.
    details       returns the lines to print below a theorem's tree (its failures).
    stream        called with each result at once.
    judged        called with each finished theorem, in the order of the plan.
    """

    width: int | None = None
    colour: bool = False
    failing_only: bool = False
    folded: bool = False
    details: Details = lambda _: ()
    stream: Callable[[Result], None] = lambda _: None
    judged: AddDependencies = lambda _, theorem: theorem


class Progress:
    """Prints each theorem's tree in the order of the text, as soon as it and all earlier ones are finished.

    Use it as a context manager, and call it with each result.

    write  prints a line.
    """

    def __init__(self, plan: Plan, write: Callable[[str], None], view: View) -> None:
        self._write, self._view = write, view
        self._found: dict[str, Result] = {}
        self._queue = plan
        self._next = 0
        self._done: list[TheoremRun] = []
        self._module: ModuleRun | None = None
        self._in_trees = False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        return None

    def __call__(self, result: Result) -> None:
        self._view.stream(result)
        self._found[result.id] = result
        self._print_ready()

    def _print_ready(self) -> None:
        while self._next < len(self._queue):
            module, theorem, ids = self._queue[self._next]
            if not all(name in self._found for name in ids):
                return
            self._next += 1
            whole = replace(theorem, results=tuple(self._found[name] for name in ids))
            done = self._view.judged(module, whole)
            self._done += [] if done is None else [done]
            if self._view.folded and any(
                later is module for later, _, _ in self._queue[self._next : self._next + 1]
            ):
                continue
            self._print(module, self._done)
            self._done = []

    def _print(self, module: ModuleRun, theorems: Sequence[TheoremRun]) -> None:
        trees = [(t, list(theorem_lines(t, self._view.failing_only or self._view.folded))) for t in theorems]
        proved = sum(not lines for _, lines in trees) if not self._view.failing_only else 0
        if not proved and not any(lines for _, lines in trees):
            return
        in_trees = proved < len(trees)
        if module is not self._module:
            if self._module is not None and (in_trees or self._in_trees):
                self._write("")
            if in_trees:
                self._write(module_line(module))
            self._module, self._in_trees = module, in_trees
        if proved:
            name = plural(proved, "theorem")
            line = Line("proved", 0, name) if in_trees else Line("proved", 0, module_line(module), name)
            self._write(line.text(self._view.width, self._view.colour))
        for theorem, lines in trees:
            for line in lines:
                self._write(line.text(self._view.width, self._view.colour))
            for text in self._view.details(theorem) if lines else ():
                self._write(text)


class LiveProgress(Progress):
    """Prints the same trees on a terminal, with the active theorems and a progress bar below them."""

    def __init__(self, plan: Plan, view: View, stderr: bool = False) -> None:
        from rich.console import Console as RichConsole
        from rich.live import Live

        self._console: RichConsole = RichConsole(
            stderr=stderr,
            color_system="auto" if view.colour else None,
            highlight=False,
            markup=False,
            emoji=False,
            width=view.width,
        )
        super().__init__(plan, self._print_above, view)
        self._left = {theorem.outline.id: len(ids) for _, theorem, ids in plan}
        self._sizes = dict(self._left)
        self._names = {t.outline.id: f"{t.outline.keyword} {t.outline.name}" for _, t, _ in plan}
        self._owner = {name: theorem.outline.id for _, theorem, ids in plan for name in ids}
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
        from rich.text import Text

        self._console.print(Text.from_ansi(line), soft_wrap=True)

    def _render(self) -> RenderableType:
        from rich.console import Group
        from rich.progress_bar import ProgressBar
        from rich.table import Table
        from rich.text import Text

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
