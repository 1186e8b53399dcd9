"""The modules of a session as they change.  This is the only part of a session with mutable state."""

import os
import threading
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

from tlaverify.check.session.modules.snapshot import Snapshot, take_snapshot
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.semantics.files import Files
from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.syntax.recover import parse_readable
from tlaverify.language.syntax.source import source_of
from tlaverify.models.states.tlc.project import include_folders
from tlaverify.obligations.outline import StepOutline, outline_of_text

type _Key = tuple[str, Path, tuple[Path, ...]]
"""A module's real path, the path that its places show, and the folders for other modules."""

_MAX_KEPT: Final = 64
"""The files that a thread keeps for later workspaces.  A large one takes 100 MB with its obligations."""


class Readings:
    """What workspaces have read.  Each use first compares all files of the module with their old contents.

    is_busy  whether a module is being read.  After Ctrl-C, that goes on in another thread.
    """

    def __init__(self) -> None:
        self.loaded: Final = KnownModules()
        self.snapshots: Final[dict[_Key, Snapshot]] = {}
        self.is_busy = False


class _Kept(threading.local):
    readings: Readings | None = None


_KEPT: Final = _Kept()


def get_kept_readings() -> Readings:
    """The readings that the calls of this thread share."""
    kept = _KEPT.readings
    if kept is None or kept.is_busy or len(kept.loaded.files) > _MAX_KEPT:
        kept = _KEPT.readings = Readings()
    return kept


class Workspace:
    """Module files, with the unsaved texts of an editor in place of the saved ones.

    A module is read again only if it or one of its dependencies has changed.  Obligations that a change does
    not affect are taken from the previous snapshot.  Only one thread at a time may use a workspace; snapshots
    are safe to share.

    readings  those of other workspaces of this thread, which may have other texts.
    """

    def __init__(self, texts: Iterable[tuple[Path, str]] = (), readings: Readings | None = None) -> None:
        self._readings: Final = readings or Readings()
        self._loaded: Final = self._readings.loaded
        self._texts: Final = {os.path.realpath(path): text for path, text in texts}
        self._last: Final[dict[_Key, Snapshot]] = {}

    def change(self, path: Path, text: str | None, roots: Sequence[Path] = ()) -> Snapshot:
        """Set the text of the module in ``path`` and return a new snapshot; None: use the saved text (again).

        roots: as for ``snapshot``.
        """
        self.edit(path, text)
        return self.snapshot(path, roots)

    def edit(self, path: Path, text: str | None) -> None:
        """Like ``change``, without a snapshot: for changing several modules before any of them is read."""
        if text is None:
            self._texts.pop(os.path.realpath(path), None)
        else:
            self._texts[os.path.realpath(path)] = text

    def outline(self, path: Path, text: str) -> tuple[StepOutline, ...]:
        """The theorems in a text of the module in ``path``, from its syntax alone, which is fast.

        Empty if the syntax is wrong.  The parsed text is reused when the module is read.
        """
        source = source_of(path, text)
        try:
            node = deeply(lambda: parse_readable(source))
        except DiagnosticError:
            return ()
        self._loaded.parsed = {source: node}
        return outline_of_text(node, source)

    def read_library(self, name: str) -> ModuleInfo:
        """Read a module of the package library.  Modules that extend it then load faster."""
        return deeply(lambda: load_module(name, (), self._loaded)).main

    def snapshot(self, path: Path, roots: Sequence[Path] = ()) -> Snapshot:
        """The current state of the module in ``path``, with everything that it EXTENDS and INSTANCEs.

        Errors are in the snapshot's ``diagnostics``.
        roots  the folders that are searched for other modules, after the module's own folder.  Those that
               the settings give to the models in that folder come last.
        """
        try:
            roots = (*roots, *(folder for folder in include_folders(path) if folder not in roots))
        except DiagnosticError as error:
            return Snapshot(path, refused=error.diagnostics)
        key = os.path.realpath(path), path, tuple(roots)
        stored = self._readings.snapshots.get(key)
        self._readings.is_busy = True
        snapshot = take_snapshot(
            path, roots, self._loaded, Files(self._texts), self._last.get(key), stored=stored
        )
        self._readings.is_busy = False
        if snapshot.program is not None:
            self._last[key] = self._readings.snapshots[key] = snapshot
        return snapshot

    def forget(self, path: Path) -> None:
        """Drop the unsaved text of ``path`` and the stored snapshot of the module."""
        self._texts.pop(os.path.realpath(path), None)
        for key in [k for k in self._last if k[0] == os.path.realpath(path)]:
            del self._last[key]
            self._readings.snapshots.pop(key, None)
