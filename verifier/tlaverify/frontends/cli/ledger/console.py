"""What the ledger commands share: the progress of the gate on the console."""

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

from tlaverify.api.check_observer import GateObserver
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.frontends.cli.check.printer import ConsoleObserver
from tlaverify.frontends.cli.output.reply import asked_for
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.solvers.schedule.result import Result


class FullGateObserver(ConsoleObserver, GateObserver):
    """Shows all errors and the progress of the proofs, like ``verify all``."""

    def on_read(self, project: Project) -> None:
        self.warn(project.diagnostics)

    def on_false(self, violation: Diagnostic) -> None:
        for text in self._console.rendered([violation], sys.stderr):
            self._console.progress(text)
        self._console.progress("checking the other modules; the report follows")

    def on_proving(self, project: Project) -> None:
        asked_for(project.asked)

    def watch_model(self, configuration: Path) -> AbstractContextManager[None]:
        return self._console.during(f"testing {configuration}")


class BriefGateObserver(FullGateObserver):
    """Shows the first errors of each file, and nothing of single steps.

    Unless the output is for programs, the errors about unknown names are collected in ``unknown_names``
    instead.  After a renaming they are part of the gate's verdict.
    """

    unknown_names: Sequence[Diagnostic] = ()

    def on_read(self, project: Project) -> None:
        errors = [*_first_errors(project.diagnostics)]
        if not self._console.machine:
            self.unknown_names = [d for d in errors if d.code == "unknown-identifier"]
        self.warn(d for d in errors if d not in self.unknown_names)

    def watch(self, batch: Sequence[SelectedModule]) -> AbstractContextManager[Callable[[Result], None]]:
        return nullcontext(lambda result: None)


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
