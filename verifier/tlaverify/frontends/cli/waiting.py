"""A line on a terminal while a search runs: what it does now, and for how long."""

from __future__ import annotations

from rich.console import Console
from rich.progress import Progress, SpinnerColumn, TextColumn, TimeElapsedColumn


class Waiting:
    """Shows one line on standard error until ``end`` is called; the time begins with the first text."""

    def __init__(self) -> None:
        self._progress = Progress(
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

    def show(self, text: str) -> None:
        """Replace the text."""
        self._progress.update(self._task, description=text)

    def print(self, line: str) -> None:
        """Print a line that stays, above the other."""
        self._progress.console.print(line, soft_wrap=True)

    def end(self) -> None:
        """Remove the line."""
        self._progress.stop()
