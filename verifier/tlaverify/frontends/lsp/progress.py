"""The editor's progress display, with which the user can stop a task."""

from __future__ import annotations

import uuid
from typing import TYPE_CHECKING, Final

from lsprotocol import types

if TYPE_CHECKING:
    from pygls.lsp.server import LanguageServer

    from tlaverify.frontends.lsp.checker import DocumentChecker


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
