"""Start the language server with all its handlers.

Those for open and changed modules, hovers, folding ranges, code lenses and checks are here.
"""

import shutil
import tempfile
from pathlib import Path
from typing import Any, Final

from lsprotocol import types

from tlaverify.check.session.outcome.results import MAY_BE_VACUOUS
from tlaverify.frontends.lsp.actions import CHECK, STOP, check_command
from tlaverify.frontends.lsp.checker import Setup
from tlaverify.frontends.lsp.edits import register_edits
from tlaverify.frontends.lsp.lookup import definition_text, register_lookup, register_names
from tlaverify.frontends.lsp.lsp import OpenDocument, Server
from tlaverify.frontends.lsp.messages import Messages, hover
from tlaverify.frontends.lsp.renaming import register_renaming
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState, StepState
from tlaverify.frontends.lsp.text import lines_of, path_of

_CURRENT: Final = "tlaplus.tlaps.currentProofStep.set.lsp"
_MARKERS: Final = "tlaplus.tlaps.proofStepMarkers.fetch.lsp"
_PATHS: Final = "tlaplus.tlaps.moduleSearchPaths.updated.lsp"

_IN_WORDS: Final = {
    EditorStatus.PENDING: "not checked",
    EditorStatus.PROGRESS: "being checked",
    EditorStatus.MISSING: "no proof",
}
"""What the code lenses say where the status alone would not be understood."""


def _describe_status(theorem: StepState) -> str:
    if theorem.status is not EditorStatus.PROVED:
        return _IN_WORDS.get(theorem.status, theorem.status)
    doubt = MAY_BE_VACUOUS if theorem.premise.doubts else ""
    return "; ".join((theorem.status, *theorem.premise.bounds)) + doubt


def _register_commands(server: Server) -> None:
    @server.command(CHECK)
    def check(ls: Server, document: types.TextDocumentIdentifier, place: types.Range) -> None:
        """Prove the selected steps, or the step at a place, with all steps below them."""
        ls.checker.check(path_of(document.uri), *lines_of(place))

    @server.command(STOP)
    def stop(ls: Server) -> None:
        ls.checker.stop()

    @server.command(_CURRENT)
    def current(ls: Server, document: types.TextDocumentIdentifier, place: types.Range) -> None:
        ls.point(document.uri, place.start.line + 1, ls.checker.state(path_of(document.uri)))

    @server.command(_MARKERS)
    def marks(ls: Server, document: types.TextDocumentIdentifier) -> None:
        ls.tell(path_of(document.uri))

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
        shutil.rmtree(ls.folder, ignore_errors=True)


def serve(setup: Setup) -> None:
    """Serve one editor on standard input and output until it disconnects."""
    with tempfile.TemporaryDirectory(prefix="tlaverify-lsp-", ignore_cleanup_errors=True) as folder:
        server = Server(setup, Path(folder))
        _register_documents(server)
        _register_views(server)
        register_edits(server)
        register_names(server)
        register_renaming(server)
        _register_commands(server)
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
        ls.documents[path] = OpenDocument(document.uri, Messages(document.uri))
        ls.checker.change(path, document.text, document.version)

    @server.feature(types.TEXT_DOCUMENT_DID_CHANGE)
    def changed(ls: Server, params: types.DidChangeTextDocumentParams) -> None:
        ls.change(params.text_document.uri, params.text_document.version)

    @server.feature(types.TEXT_DOCUMENT_DID_CLOSE)
    def closed(ls: Server, params: types.DidCloseTextDocumentParams) -> None:
        ls.close(path_of(params.text_document.uri))
        ls.text_document_publish_diagnostics(types.PublishDiagnosticsParams(params.text_document.uri, []))


def _register_views(server: Server) -> None:
    def hovered(state: ModuleState, params: types.HoverParams) -> types.Hover | None:
        if defined := definition_text(state, params.position):
            return types.Hover(types.MarkupContent(types.MarkupKind.Markdown, f"```tlaplus\n{defined}\n```"))
        step = state.at(params.position.line + 1)
        if step is None or server.shows_marks:  # the marks already show the status
            return None
        return types.Hover(types.MarkupContent(types.MarkupKind.PlainText, hover(step)))

    def folded(state: ModuleState, _: types.FoldingRangeParams) -> list[types.FoldingRange]:
        """A range for each theorem and step with more than one line."""
        steps = (s for theorem in state.outline for s in theorem.walk() if s.last_line > s.place.line)
        return [types.FoldingRange(step.place.line - 1, step.last_line - 1) for step in steps]

    def lenses(state: ModuleState, params: types.CodeLensParams) -> list[types.CodeLens]:
        uri, out = params.text_document.uri, []
        if document := server.documents.get(path_of(uri)):
            document.lenses = [theorem.status for theorem in state.theorems]
        for theorem in state.theorems:
            where = state.lines.range(theorem.outline.head)
            title = f"Check this theorem ({_describe_status(theorem)})"
            out.append(types.CodeLens(where, check_command(title, uri, state.version, where)))
        return out

    server.answer(types.TEXT_DOCUMENT_HOVER, hovered)
    server.answer(types.TEXT_DOCUMENT_FOLDING_RANGE, folded)
    server.answer(types.TEXT_DOCUMENT_CODE_LENS, lenses)
