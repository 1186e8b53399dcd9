"""Start the language server with all its handlers."""

from __future__ import annotations

import shutil
import tempfile
from pathlib import Path
from typing import Any, Final

from lsprotocol import types

from tlaverify.frontends.lsp.actions import STOP
from tlaverify.frontends.lsp.arguments import CHECK, line_of, lines_of, path_of, uri_of
from tlaverify.frontends.lsp.checker import Setup
from tlaverify.frontends.lsp.edits import register_edits
from tlaverify.frontends.lsp.lookup import register_names
from tlaverify.frontends.lsp.lsp import Server
from tlaverify.frontends.lsp.renaming import register_renaming
from tlaverify.frontends.lsp.requests import register_documents, register_views

_CURRENT: Final = "tlaplus.tlaps.currentProofStep.set.lsp"
_MARKERS: Final = "tlaplus.tlaps.proofStepMarkers.fetch.lsp"
_PATHS: Final = "tlaplus.tlaps.moduleSearchPaths.updated.lsp"


def _register_commands(server: Server, folder: Path) -> None:
    @server.command(CHECK)
    def check(ls: Server, document: Any, place: Any) -> None:
        """Prove the selected steps, or the step at a place, with all steps below them."""
        ls.checker.check(path_of(uri_of(document)), *lines_of(place))

    @server.command(STOP)
    def stop(ls: Server) -> None:
        ls.checker.stop()

    @server.command(_CURRENT)
    def current(ls: Server, document: Any, place: Any) -> None:
        ls.point(uri_of(document), line_of(place))

    @server.command(_MARKERS)
    def marks(ls: Server, document: Any) -> None:
        ls.tell(path_of(uri_of(document)))

    @server.command(_PATHS)
    def paths(ls: Server, *paths: Any) -> None:
        ls.checker.look_in(ls.paths.folders([str(p) for p in paths]))

    @server.feature(types.WINDOW_WORK_DONE_PROGRESS_CANCEL)
    def cancelled(ls: Server, params: types.WorkDoneProgressCancelParams) -> None:
        ls.checker.stop()

    @server.feature(types.SHUTDOWN)
    def shutdown(ls: Server, params: None) -> None:
        """Clean up here, because some editors kill the server right after this response."""
        ls.checker.stop()
        shutil.rmtree(folder, ignore_errors=True)


def serve(setup: Setup) -> None:
    """Serve one editor on standard input and output until it disconnects."""
    with tempfile.TemporaryDirectory(prefix="tlaverify-lsp-", ignore_cleanup_errors=True) as folder:
        server = Server(setup, Path(folder))
        for register in (
            register_documents,
            register_views,
            register_edits,
            register_names,
            register_renaming,
        ):
            register(server)
        _register_commands(server, Path(folder))
        try:
            server.start_io()
        finally:
            server.checker.close()
