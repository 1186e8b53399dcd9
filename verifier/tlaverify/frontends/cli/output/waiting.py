"""A line on a terminal while a search runs: what it does now, and for how long."""

from collections.abc import Iterator, Sequence
from typing import Final

from rich.console import Console, RenderableType
from rich.progress import Progress, SpinnerColumn, TextColumn, TimeElapsedColumn
from rich.text import Text

_MARGINS: Final = len("- ") + len(" 10:00:00")
"""The columns of the spinner and the time, which a longer text would push out."""


class _ProgressBelowLines(Progress):
    lines: Sequence[str] = ()

    def get_renderables(self) -> Iterator[RenderableType]:
        yield from (Text(line, no_wrap=True, overflow="ellipsis") for line in self.lines)
        yield from super().get_renderables()


class Waiting:
    """Shows one line on standard error until ``end`` is called; the time begins with the first text."""

    def __init__(self) -> None:
        self._progress = _ProgressBelowLines(
            SpinnerColumn(),
            TextColumn("{task.description}", markup=False),
            TimeElapsedColumn(),
            console=Console(stderr=True, highlight=False, markup=False, emoji=False),
            transient=True,
            redirect_stdout=False,
            redirect_stderr=False,
        )
        self._task = self._progress.add_task("", total=None)
        self._progress.start()

    def show(self, text: str, above: Sequence[str] = ()) -> None:
        """Replace the text, and the lines above it."""
        self._progress.lines = above
        fitting = Text(text)
        fitting.truncate(self._progress.console.width - _MARGINS, overflow="ellipsis")
        self._progress.update(self._task, description=fitting.plain)

    def print(self, line: str) -> None:
        """Print a line that stays, above the other."""
        self._progress.console.print(line, soft_wrap=True)

    def end(self) -> None:
        """Remove the line."""
        self._progress.stop()
