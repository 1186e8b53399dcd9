"""The language server: it connects the protocol with a ``DocumentChecker``.

It also keeps the editor's progress display, with which the user can stop a task.
"""

from __future__ import annotations

import asyncio
import logging
import uuid
from collections.abc import Callable, Coroutine, Generator
from pathlib import Path
from typing import Any, Final

from lsprotocol import types
from pygls.exceptions import JsonRpcInvalidParams
from pygls.lsp.server import LanguageServer
from pygls.protocol import LanguageServerProtocol, lsp_method
from pygls.protocol.json_rpc import JsonRPCNotification

from tlaverify.check.session.internal import version
from tlaverify.frontends.lsp.arguments import path_of
from tlaverify.frontends.lsp.checker import DocumentChecker, Setup
from tlaverify.frontends.lsp.messages import Marked, Messages, details
from tlaverify.frontends.lsp.search_paths import SearchPaths, own_modules
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState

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


class Server(LanguageServer):
    """The server for one editor."""

    protocol: _Protocol

    def __init__(self, setup: Setup, folder: Path) -> None:
        """Create the server; ``folder`` is for files that are needed while it runs."""
        super().__init__(
            "verify", version(), types.TextDocumentSyncKind.Full, protocol_cls=_Protocol, max_workers=2
        )
        self.protocol.modules = own_modules(folder / "modules")
        (folder / "paths").mkdir()
        self.paths: Final = SearchPaths(folder / "paths")
        self._folder: Final = folder
        self.checker: Final = DocumentChecker(self._news, setup)
        self.display: Final = ProgressDisplay(self, self.checker)
        self.uris: Final[dict[Path, str]] = {}
        self._loop: asyncio.AbstractEventLoop | None = None
        self._dirty: Final[dict[Path, None]] = {}
        self._messages: Final[dict[Path, Messages]] = {}
        self._resting = False
        self.shows_marks = False
        self._cursor: tuple[Path, int] | None = None
        self._lenses: Final[dict[Path, tuple[EditorStatus, ...]]] = {}
        self._marked: Final[dict[Path, Marked]] = {}
        self._waiting: Final[list[asyncio.Future[None]]] = []
        self._tasks: Final[set[asyncio.Task[None]]] = set()

    def report_server_error(self, error: Exception, source: Any) -> None:
        """Write defects to the log instead of showing them to the user."""
        _LOG.error("%s", error, exc_info=error)

    def _news(self, path: Path) -> None:
        self.later(lambda: self._tell_soon(path))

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
            await self._wait()
        return self.checker.state(path)

    async def newest(self, uri: str) -> ModuleState | None:
        """The state, if it belongs to the editor's current text; edits must not be based on another text."""
        state = await self.read(uri)
        source = self.workspace.get_text_document(uri).source
        return state if state is not None and state.text == source else None

    async def newer_text(self, path: Path, version: int) -> None:
        """Wait until the open module has a newer version, or is closed."""

        def current() -> int:
            return self.workspace.get_text_document(self.uris[path]).version or 0

        while path in self.uris and current() == version:
            await self._wait()

    async def _wait(self) -> None:
        self._waiting.append(asyncio.get_running_loop().create_future())
        await self._waiting[-1]

    def _wake(self) -> None:
        """Resume all waiting tasks, so that they check their condition again."""
        while self._waiting:
            if not (future := self._waiting.pop()).done():
                future.set_result(None)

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
        state, uri = self.checker.state(path), self.uris.get(path)
        if state is None or uri is None:
            return
        newest = self.workspace.get_text_document(uri)
        messages = self._messages.setdefault(path, Messages(uri))
        unreadable = state.snapshot is not None and state.snapshot.program is None
        first = self.checker.at_first(path) if unreadable and path not in self._marked else None
        if first is not None:  # the first state was replaced before it was sent
            self._marked[path] = Marked(first, Messages(uri).of(first)[0])
        marks, diagnostics = messages.of(state)
        unreadable = unreadable and path in self._marked
        if not unreadable:
            self._marked[path] = Marked(state, marks)
        current = state.version == newest.version
        if current:  # otherwise diagnostics are sent after the text has been read
            self._refresh_lenses(path, state)
            self.text_document_publish_diagnostics(
                types.PublishDiagnosticsParams(uri, diagnostics, state.version)
            )
        if unreadable or not current:
            self.move_marks(path, newest.source)  # an unreadable text has no marks of its own
        else:  # after the diagnostics, so that no step is green and has an error
            self.protocol.notify_plain(_MARKS, [uri, marks])
        if current and self._cursor is not None and self._cursor[0] == path:
            self.tell_step(state, uri)

    def show_lenses(self, path: Path, state: ModuleState) -> None:
        """Record the statuses that the editor shows above theorems."""
        self._lenses[path] = tuple(theorem.status for theorem in state.theorems)

    def _refresh_lenses(self, path: Path, state: ModuleState) -> None:
        """Ask the editor to update the lines above theorems, if their statuses have changed."""
        workspace = self.client_capabilities.workspace
        capability = None if workspace is None else workspace.code_lens
        shown = self._lenses.get(path)
        if capability is None or not capability.refresh_support or shown is None:
            return
        if shown != tuple(theorem.status for theorem in state.theorems):
            del self._lenses[path]
            self.workspace_code_lens_refresh(None)

    def move_marks(self, path: Path, text: str) -> None:
        """Send the old marks, adjusted to the new text, until it has been read."""
        known, uri = self._marked.get(path), self.uris.get(path)
        if known is not None and uri is not None:
            self.protocol.notify_plain(_MARKS, [uri, known.after(text)])

    def change(self, uri: str, version: int) -> None:
        path, text = path_of(uri), self.workspace.get_text_document(uri).source
        self.move_marks(path, text)
        self.checker.change(path, text, version)
        self._wake()

    def close(self, path: Path) -> None:
        self.checker.forget(path)
        self.uris.pop(path, None)
        self._marked.pop(path, None)
        self._messages.pop(path, None)
        self._lenses.pop(path, None)
        self._wake()

    def tell_step(self, state: ModuleState | None, uri: str) -> None:
        """Send the state of the step at the cursor."""
        found = details(state, uri, self._cursor[1]) if state is not None and self._cursor else None
        self.protocol.notify("tlaplus/tlaps/currentProofStep", [found])

    def say(self, text: str, shown: str = "", page: str = "", kind: str = "behaviour") -> None:
        """Show a message.

        shown  a longer text, which the editor opens if it can.
        page   the same as an HTML page, which the user can open in a browser.
        kind   what they show: "behaviour" or "table".
        """
        if shown:
            text_file, page_file = self._folder / f"{kind}.txt", self._folder / f"{kind}.html"
            in_text, in_page = _VIEWS[kind]
            text_file.write_text(shown, encoding="utf-8")
            page_file.write_text(page, encoding="utf-8")
            window = self.client_capabilities.window
            if window is not None and window.show_document is not None and window.show_document.support:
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

    def point(self, uri: str, line: int) -> None:
        """The cursor has moved to this line (from 1)."""
        path = path_of(uri)
        self._cursor = path, line
        self.tell_step(self.checker.state(path), uri)


class ProgressDisplay:
    """Shows the progress of a server's checker."""

    def __init__(self, server: LanguageServer, checker: DocumentChecker) -> None:
        self._server: Final = server
        self._checker: Final = checker
        self._token: str | None = None
        self._shown = (0, 0)

    def update(self) -> None:
        """Show the current progress: ``37 of 120 obligations``."""
        ls = self._server
        window = ls.client_capabilities.window
        if window is None or not window.work_done_progress:
            return
        counted = self._checker.progress
        if self._checker.busy and self._token is None:
            self._token = token = str(uuid.uuid4())
            ls.work_done_progress.create(token, lambda *_: self._begin(token))
        elif not self._checker.busy and self._token is not None:
            token, self._token = self._token, None
            if token in ls.work_done_progress.tokens:
                ls.work_done_progress.end(token, types.WorkDoneProgressEnd())
        elif counted != self._shown and counted[1]:
            self._shown = counted
            self.say(_message(counted), _percentage(counted))

    def say(self, text: str, percentage: int | None = None) -> None:
        """Show a message about the progress."""
        progress = self._server.work_done_progress
        if self._token in progress.tokens:
            report = types.WorkDoneProgressReport(message=text, percentage=percentage)
            progress.report(str(self._token), report)

    def _begin(self, token: str) -> None:
        progress, counted = self._server.work_done_progress, self._checker.progress
        begin = types.WorkDoneProgressBegin(
            "verify", cancellable=True, message=_message(counted), percentage=_percentage(counted)
        )
        progress.begin(token, begin)
        if token != self._token:
            progress.end(token, types.WorkDoneProgressEnd())


def _message(counted: tuple[int, int]) -> str:
    done, total = counted
    return f"{done} of {total} obligations" if total else "at work"


def _percentage(counted: tuple[int, int]) -> int | None:
    done, total = counted
    return 100 * done // total if total else None
