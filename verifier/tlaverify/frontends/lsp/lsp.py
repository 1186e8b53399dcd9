"""The language server: it connects the protocol with a ``DocumentChecker``.

It also keeps the editor's progress display, with which the user can stop a task.
"""

import asyncio
import logging
import uuid
from collections.abc import Callable, Coroutine, Generator
from contextlib import suppress
from functools import partial
from operator import attrgetter
from pathlib import Path
from typing import Any, Final

from lsprotocol import types
from msgspec import Struct
from pygls.exceptions import JsonRpcInvalidParams
from pygls.lsp.server import LanguageServer
from pygls.protocol import LanguageServerProtocol, lsp_method
from pygls.protocol.json_rpc import JsonRPCNotification

from tlaverify.check.session.internal import version
from tlaverify.frontends.lsp.checker import DocumentChecker, Setup
from tlaverify.frontends.lsp.messages import Marked, Messages, details
from tlaverify.frontends.lsp.search_paths import SearchPaths, own_modules
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState
from tlaverify.frontends.lsp.text import path_of
from tlaverify.kernel.text_files import encode_text
from tlaverify.kernel.writing import write_atomically

_LOG: Final = logging.getLogger(__name__)

_REST: Final = 0.2
"""The pause in seconds between two updates, because hundreds of results can arrive at once."""
_SHARE: Final = 10
"""After a slow update, the pause is this many times as long as the update."""

_VIEWS: Final = {"behaviour": ("state by state", "picture"), "table": ("the table is", "page")}
"""How messages refer to the text and to the page of a behaviour or a table."""

_MARKS: Final = "tlaplus/tlaps/proofStepMarkers"


class _Protocol(LanguageServerProtocol):
    """The protocol, with the capability that the TLA+ extension of VS Code expects.

    An invalid request gets an error response; pygls would not answer it.
    """

    modules: Path

    @lsp_method(types.INITIALIZE)
    def lsp_initialize(self, params: types.InitializeParams) -> Generator[Any, Any, types.InitializeResult]:
        if params.capabilities.general is not None:  # columns count UTF-16 units, which all editors support
            params.capabilities.general.position_encodings = None
        result: types.InitializeResult = yield from super().lsp_initialize(params)
        result.capabilities.experimental = {"moduleSearchPaths": [str(self.modules)]}
        return result

    def notify_plain(self, method: str, params: Any) -> None:
        """Send a notification whose ``params`` are plain JSON.  This avoids a slow conversion."""
        self._send_data({"jsonrpc": "2.0", "method": method, "params": params})

    def structure_message(self, data: dict[str, Any]) -> Any:
        try:
            return super().structure_message(data)
        except Exception as problem:
            if "id" in data and "method" in data:
                self._send_response(data["id"], error=JsonRpcInvalidParams.of(problem).to_response_error())
            return JsonRPCNotification("$/refused", "2.0", None)


class OpenDocument(Struct):
    """What the editor has been told about an open module.

    lenses  the statuses that it shows above the theorems.
    """

    uri: str
    messages: Messages
    marked: Marked | None = None
    lenses: list[EditorStatus] | None = None


class Server(LanguageServer):
    """The server for one editor."""

    protocol: _Protocol

    def __init__(self, setup: Setup, folder: Path) -> None:
        """Create the server; ``folder`` is for files that are needed while it runs."""
        super().__init__(
            "verify", version(), types.TextDocumentSyncKind.Full, protocol_cls=_Protocol, max_workers=2
        )
        self.protocol.modules = own_modules(folder / "modules")
        self.paths: Final = SearchPaths(folder)
        self.folder: Final = folder
        self.checker: Final = DocumentChecker(lambda path: self.later(partial(self._tell_soon, path)), setup)
        self.display: Final = ProgressDisplay(self)
        self.documents: Final[dict[Path, OpenDocument]] = {}
        self._loop: asyncio.AbstractEventLoop | None = None
        self._dirty: Final[dict[Path, None]] = {}
        self._resting = False
        self.shows_marks = False
        self._cursor: tuple[Path, int] | None = None
        self._changed: Final = asyncio.Event()
        self._tasks: Final[set[asyncio.Task[None]]] = set()

    def report_server_error(self, error: Exception, source: Any) -> None:
        """Write defects to the log instead of showing them to the user."""
        _LOG.error("%s", error, exc_info=error)

    def supports(self, capability: str) -> bool:
        """Whether the editor has a capability such as ``window.work_done_progress``."""
        with suppress(AttributeError):  # the editor has left out the whole group
            return bool(attrgetter(capability)(self.client_capabilities))
        return False

    def _tell_soon(self, path: Path) -> None:
        """Send an update at once, but at most one for each pause; later changes are sent together."""
        self._wake()  # requests that wait for the state are answered at once
        self._dirty[path] = None
        if not self._resting and self._loop is not None:
            self._resting = True
            self._loop.call_soon(self._tell)

    def _tell(self) -> None:
        if not self._dirty or self._loop is None:
            self._resting = False
            return
        began = self._loop.time()
        paths = [*self._dirty]
        self._dirty.clear()
        for path in paths:
            self.tell(path)
        self.display.update()
        took = self._loop.time() - began
        self._loop.call_later(max(_REST, _SHARE * took), self._tell)

    async def read(self, uri: str) -> ModuleState | None:
        """The state of a module after its newest text has been read; None if it is not open."""
        path = path_of(uri)
        while not self.checker.is_read(path):
            await self._changed.wait()
        return self.checker.state(path)

    def answer(self, feature: str, find: Callable[[ModuleState, Any], object]) -> None:
        """Register a feature.  ``find`` gets the state of the module, once it is read, and the parameters."""

        @self.feature(feature)
        async def handler(params: Any) -> object:
            state = await self.read(params.text_document.uri)
            return None if state is None else find(state, params)

    async def newest(self, uri: str) -> ModuleState | None:
        """The state, if it belongs to the editor's current text; edits must not be based on another text."""
        state = await self.read(uri)
        source = self.workspace.get_text_document(uri).source
        return state if state is not None and state.text == source else None

    async def newer_text(self, uri: str, version: int) -> None:
        """Wait until the open module has a newer version, or is closed."""
        while (
            path_of(uri) in self.documents and (self.workspace.get_text_document(uri).version or 0) == version
        ):
            await self._changed.wait()

    def _wake(self) -> None:
        """Resume all waiting tasks, so that they check their condition again."""
        self._changed.set()
        self._changed.clear()

    def begin(self, work: Coroutine[Any, Any, None]) -> None:
        """Start a task that waits for the editor."""
        task = asyncio.ensure_future(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def start(self) -> None:
        """Called when the editor has connected."""
        self._loop = asyncio.get_running_loop()

    def tell(self, path: Path) -> None:
        """Send the state of a module."""
        state, document = self.checker.state(path), self.documents.get(path)
        if state is None or document is None:
            return
        uri, newest = document.uri, self.workspace.get_text_document(document.uri)
        unreadable = state.snapshot is not None and state.snapshot.program is None
        if unreadable and document.marked is None and (first := self.checker.at_first(path)):
            # the first state was replaced before it was sent
            document.marked = Marked(first, Messages(uri).of(first)[0])
        marks, diagnostics = document.messages.of(state)
        unreadable = unreadable and document.marked is not None
        if not unreadable:
            document.marked = Marked(state, marks)
        current = state.version == newest.version
        if current:  # otherwise diagnostics are sent after the text has been read
            self._refresh_lenses(document, state)
            self.text_document_publish_diagnostics(
                types.PublishDiagnosticsParams(uri, diagnostics, state.version)
            )
        if unreadable or not current:
            self.move_marks(path, newest.source)  # an unreadable text has no marks of its own
        else:  # after the diagnostics, so that no step is green and has an error
            self.protocol.notify_plain(_MARKS, [uri, marks])
        if current and self._cursor is not None and self._cursor[0] == path:
            self.point(uri, self._cursor[1], state)

    def _refresh_lenses(self, document: OpenDocument, state: ModuleState) -> None:
        """Ask the editor to update the lines above theorems, if their statuses have changed."""
        is_stale = document.lenses not in (None, [theorem.status for theorem in state.theorems])
        if is_stale and self.supports("workspace.code_lens.refresh_support"):
            document.lenses = None
            self.workspace_code_lens_refresh(None)

    def move_marks(self, path: Path, text: str) -> None:
        """Send the old marks, adjusted to the new text, until it has been read."""
        if (document := self.documents.get(path)) and document.marked:
            self.protocol.notify_plain(_MARKS, [document.uri, document.marked.after(text)])

    def change(self, uri: str, version: int) -> None:
        path, text = path_of(uri), self.workspace.get_text_document(uri).source
        self.move_marks(path, text)
        self.checker.change(path, text, version)
        self._wake()

    def close(self, path: Path) -> None:
        self.checker.forget(path)
        self.documents.pop(path, None)
        self._wake()

    def say(self, text: str, shown: str = "", page: str = "", kind: str = "behaviour") -> None:
        """Show a message.

        shown  a longer text, which the editor opens if it can.
        page   the same as an HTML page, which the user can open in a browser.
        kind   what they show: "behaviour" or "table".
        """
        if shown:
            text_file, page_file = self.folder / f"{kind}.txt", self.folder / f"{kind}.html"
            in_text, in_page = _VIEWS[kind]
            write_atomically(text_file, encode_text(shown))
            write_atomically(page_file, encode_text(page))
            if self.supports("window.show_document.support"):
                self.window_show_document(types.ShowDocumentParams(text_file.as_uri(), take_focus=False))
                self.begin(self._offer_page(text, f"Show the {in_page}", page_file))
                return
            text += f"; {in_text} in {text_file}, as a {in_page} in {page_file}"
        self.window_show_message(types.ShowMessageParams(types.MessageType.Info, text))

    async def _offer_page(self, text: str, label: str, page: Path) -> None:
        """Show a message with a button that opens the page in a browser."""
        button = types.MessageActionItem(label)
        answer = await self.window_show_message_request_async(
            types.ShowMessageRequestParams(types.MessageType.Info, text, [button])
        )
        if answer is not None:
            self.window_show_document(types.ShowDocumentParams(page.as_uri(), external=True))

    def later(self, work: Callable[[], None]) -> None:
        """Run ``work`` in the server's thread; can be called from any thread."""
        if self._loop is not None and not self._loop.is_closed():
            self._loop.call_soon_threadsafe(work)

    def point(self, uri: str, line: int, state: ModuleState | None) -> None:
        """The cursor is at this line (from 1).  Send the state of the step there."""
        self._cursor = path_of(uri), line
        self.protocol.notify("tlaplus/tlaps/currentProofStep", [state and details(state, uri, line)])


class ProgressDisplay:
    """Shows the progress of a server's checker."""

    def __init__(self, server: Server) -> None:
        self._server: Final = server
        self._token: str | None = None
        self._shown = (0, 0)

    def update(self) -> None:
        """Show the current progress: ``37 of 120 obligations``."""
        ls = self._server
        if not ls.supports("window.work_done_progress"):
            return
        counted = ls.checker.progress
        if ls.checker.busy and self._token is None:
            self._token = token = str(uuid.uuid4())
            ls.work_done_progress.create(token, lambda *_: self._begin(token))
        elif not ls.checker.busy and self._token is not None:
            token, self._token = self._token, None
            if token in ls.work_done_progress.tokens:
                ls.work_done_progress.end(token, types.WorkDoneProgressEnd())
        elif counted != self._shown and counted[1]:
            self._shown = counted
            self.say(*_describe_progress(*counted))

    def say(self, text: str, percentage: int | None = None) -> None:
        """Show a message about the progress."""
        progress = self._server.work_done_progress
        if self._token in progress.tokens:
            report = types.WorkDoneProgressReport(message=text, percentage=percentage)
            progress.report(str(self._token), report)

    def _begin(self, token: str) -> None:
        progress = self._server.work_done_progress
        text, percentage = _describe_progress(*self._server.checker.progress)
        begin = types.WorkDoneProgressBegin("verify", cancellable=True, message=text, percentage=percentage)
        progress.begin(token, begin)
        if token != self._token:
            progress.end(token, types.WorkDoneProgressEnd())


def _describe_progress(done: int, total: int) -> tuple[str, int | None]:
    """A message and a percentage."""
    return (f"{done} of {total} obligations", 100 * done // total) if total else ("at work", None)
