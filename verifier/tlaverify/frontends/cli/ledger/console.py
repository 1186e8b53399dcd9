"""What the ledger commands share: the progress of the gate on the console."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

from tlaverify.api.check_observer import GateObserver
from tlaverify.api.settings import Settings
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.frontends.cli.check.printer import ConsoleObserver
from tlaverify.frontends.cli.output.console import Console
from tlaverify.frontends.cli.output.reply import asked_for
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.solvers.schedule.result import Result


class BriefGateObserver(GateObserver):
    """Shows the first errors of each file, and nothing of single steps.

    postpone  whether the errors about unknown names are collected in ``unknown_names`` instead.  After a
              renaming they are part of the gate's verdict.
    """

    def __init__(self, console: Console, postpone: bool = False) -> None:
        self._console, self._postpone = console, postpone
        self.unknown_names: list[Diagnostic] = []

    def on_read(self, project: Project) -> None:
        errors = [*_first_errors(project.diagnostics)]
        self.unknown_names = [d for d in errors if self._postpone and d.code == "unknown-identifier"]
        self.warn(d for d in errors if d not in self.unknown_names)

    def on_false(self, violation: Diagnostic) -> None:
        for text in self._console.rendered([violation], sys.stderr):
            self._console.progress(text)
        self._console.progress("checking the other modules; the report follows")

    def on_proving(self, project: Project) -> None:
        asked_for(project.asked)

    def warn(self, diagnostics: Iterable[Diagnostic]) -> None:
        self._console.diagnostics(diagnostics)

    @contextmanager
    def watch_model(self, configuration: Path) -> Iterator[Callable[[str], None]]:
        with self._console.during(f"testing {configuration}"):
            yield self._console.activity


class FullGateObserver(BriefGateObserver):
    """Shows all errors and the progress of the proofs, like ``verify all``."""

    def __init__(self, settings: Settings, console: Console) -> None:
        super().__init__(console)
        self._settings = settings

    def on_read(self, project: Project) -> None:
        self.warn(project.diagnostics)
        self._proofs = ConsoleObserver(self._settings, self._console, folded=True)

    def watch(self, batch: Sequence[SelectedModule]) -> AbstractContextManager[Callable[[Result], None]]:
        return self._proofs.watch(batch)


def _first_errors(diagnostics: Sequence[Diagnostic]) -> Iterator[Diagnostic]:
    """The diagnostics, with only the first unknown name of each file: a renaming causes one in every step."""
    seen: set[str] = set()
    for diagnostic in diagnostics:
        if diagnostic.code == "unknown-identifier":
            path = diagnostic.annotations[0].place.path if diagnostic.annotations else ""
            if path in seen:
                continue
            seen.add(path)
        yield diagnostic
