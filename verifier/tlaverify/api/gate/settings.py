"""The settings of the gate, and the events that it reports."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from msgspec import Struct

from tlaverify.check.session.run import Observer
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.solvers.schedule.options import Options


class Gate(Struct, frozen=True):
    """What the gate checks, and how.

    ledger_folder  the folder of the committed ledgers.
    max_states     the number of states to explore in a TLC model.
    skip_models    TLC configurations, or folders with them, to ignore.
    confirm        whether to prove each obligation again, with another solver and another encoding.
    cache          whether to use cached results; ``cache_dir`` is None for the user's cache folder.
    """

    ledger_folder: Path
    folders: Folders
    options: Options
    max_states: int
    skip_models: tuple[Path, ...] = ()
    confirm: bool = False
    cache: bool = False
    cache_dir: Path | None = None


class GateObserver(Observer):
    """Receives the events of the gate.  This class ignores them; subclasses display them."""

    def on_read(self, project: Project) -> None:
        """The modules have been read."""

    def on_false(self, violation: Diagnostic) -> None:
        """A property is false, and other modules are still to be checked.  The report will repeat it."""

    def on_proving(self, project: Project) -> None:
        """The proofs are about to be checked."""

    @contextmanager
    def watch_model(self, configuration: Path) -> Iterator[Callable[[str], None]]:
        """Yields a function that is called with the progress of the model's exploration."""
        yield lambda line: None
