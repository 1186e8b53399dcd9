"""Start the language server with all its handlers.

Those for open and changed modules, hovers, folding ranges, code lenses and checks are here.
"""

from __future__ import annotations

import shutil
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from lsprotocol import types

from tlaverify.frontends.lsp.actions import STOP
from tlaverify.frontends.lsp.arguments import CHECK, check_command, line_of, lines_of, path_of, uri_of
from tlaverify.frontends.lsp.checker import Setup
from tlaverify.frontends.lsp.edits import register_edits
from tlaverify.frontends.lsp.lookup import definition_text, register_lookup, register_names
from tlaverify.frontends.lsp.lsp import Server
from tlaverify.frontends.lsp.messages import hover
from tlaverify.frontends.lsp.renaming import register_renaming
from tlaverify.frontends.lsp.state import EditorStatus
from tlaverify.frontends.lsp.text import text_of

if TYPE_CHECKING:
    from tlaverify.frontends.lsp.lsp import Server

_CURRENT: Final = "tlaplus.tlaps.currentProofStep.set.lsp"
_MARKERS: Final = "tlaplus.tlaps.proofStepMarkers.fetch.lsp"
_PATHS: Final = "tlaplus.tlaps.moduleSearchPaths.updated.lsp"

_IN_WORDS: Final = {
    EditorStatus.PENDING: "not checked",
    EditorStatus.PROGRESS: "being checked",
    EditorStatus.MISSING: "no proof",
}
"""What the code lenses say where the status alone would not be understood."""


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
            _register_documents,
            _register_views,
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


def _register_documents(server: Server) -> None:
    @server.feature(types.INITIALIZE)
    def initialize(ls: Server, params: types.InitializeParams) -> None:
        ls.start()
        given = params.initialization_options
        paths = given.get("moduleSearchPaths") if isinstance(given, dict) else None
        if isinstance(paths, list):
            ls.shows_marks = True
            ls.checker.look_in(ls.paths.folders([str(p) for p in paths]))
        else:  # the TLA+ extension, which sends the paths, has these features itself
            register_lookup(ls)

    @server.feature(types.TEXT_DOCUMENT_DID_OPEN)
    def opened(ls: Server, params: types.DidOpenTextDocumentParams) -> None:
        document = params.text_document
        path = path_of(document.uri)
        ls.uris[path] = document.uri
        ls.checker.change(path, document.text, document.version)

    @server.feature(types.TEXT_DOCUMENT_DID_CHANGE)
    def changed(ls: Server, params: types.DidChangeTextDocumentParams) -> None:
        ls.change(params.text_document.uri, params.text_document.version)

    @server.feature(types.TEXT_DOCUMENT_DID_CLOSE)
    def closed(ls: Server, params: types.DidCloseTextDocumentParams) -> None:
        ls.close(path_of(params.text_document.uri))
        ls.text_document_publish_diagnostics(types.PublishDiagnosticsParams(params.text_document.uri, []))


def _register_views(server: Server) -> None:
    @server.feature(types.TEXT_DOCUMENT_HOVER)
    async def hovered(ls: Server, params: types.HoverParams) -> types.Hover | None:
        state = await ls.read(params.text_document.uri)
        if state is None:
            return None
        defined = definition_text(state, params.position)
        if defined:
            code = types.MarkupContent(types.MarkupKind.Markdown, f"```tlaplus\n{defined}\n```")
            return types.Hover(code)
        if ls.shows_marks:  # the marks already show the status
            return None
        step = state.at(params.position.line + 1)
        text = "" if step is None else hover(step)
        return types.Hover(types.MarkupContent(types.MarkupKind.PlainText, text)) if text else None

    @server.feature(types.TEXT_DOCUMENT_FOLDING_RANGE)
    async def folded(ls: Server, params: types.FoldingRangeParams) -> list[types.FoldingRange]:
        """A range for each theorem and step with more than one line."""
        state = await ls.read(params.text_document.uri)
        theorems = () if state is None or state.snapshot is None else state.snapshot.outline
        steps = (step for theorem in theorems for step in theorem.walk() if step.last_line > step.place.line)
        return [types.FoldingRange(step.place.line - 1, step.last_line - 1) for step in steps]

    @server.feature(types.TEXT_DOCUMENT_CODE_LENS)
    async def lenses(ls: Server, params: types.CodeLensParams) -> list[types.CodeLens]:
        uri = params.text_document.uri
        state = await ls.read(uri)
        if state is None:
            return []
        ls.show_lenses(path_of(uri), state)
        text = text_of(state.text)
        out = []
        for theorem in state.theorems:
            where = text.range(theorem.outline.head)
            title = f"Check this theorem ({_IN_WORDS.get(theorem.status, theorem.status)})"
            out.append(types.CodeLens(where, check_command(title, uri, state.version, where)))
        return out
