"""Run each call in another process, so that a cancellation ends all of its work."""

import json
import os
import pickle
import signal
import sys
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any, Final

import anyio
from anyio.abc import Process
from anyio.streams.buffered import BufferedByteReceiveStream
from msgspec import Struct

from tlaverify.check.session.exits import Exit
from tlaverify.frontends.mcp.request import KEEP, STOP, ServerMemory, ToolCall
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.report.document import unanswered_document

_COMMAND: Final = (
    sys.executable,
    "-B",
    "-P",
    "-c",
    "from tlaverify.kernel.imports import defer_imports; defer_imports()\n"
    "from tlaverify.frontends.mcp.calls import serve; serve()",
)
_GRACE_SECONDS: Final = 10.0
"""The time after the limit in which a process must give its partial result."""
_MAX_LINE: Final = 1 << 30
"""A whole document is one line, so this limit only guards against a process that never ends its line."""
_BROKEN: Final = (anyio.BrokenResourceError, anyio.ClosedResourceError)

Report = Callable[[str], Awaitable[None]]


class CallProcesses:
    """Starts the processes of one server.  The last one that has finished a call waits for the next.

    It has the imports, and the modules that it has read.  A process that was stopped is never used again.
    """

    def __init__(self) -> None:
        self._memory: Final = ServerMemory()
        self._idle: Process | None = None

    async def run_call(self, call: ToolCall, seconds: float, report: Report) -> dict[str, Any]:
        """The call's document.  After ``seconds`` of wall time, it is a partial one with the exit code 130.

        report  gets each line of progress.

        If the calling task is cancelled, the process and its workers are killed.
        """
        kept, self._idle = self._idle, None
        exchange = _Exchange(call, anyio.current_time() + seconds, report, self._memory)
        with anyio.move_on_after(seconds + _GRACE_SECONDS) as overdue:
            if kept is not None:
                await self._use(kept, exchange)
            if not exchange.has_started:  # the kept process may have ended meanwhile
                await self._use(
                    await anyio.open_process(_COMMAND, stderr=None, start_new_session=True), exchange
                )
        if exchange.document is not None:
            return exchange.document
        if overdue.cancelled_caught:
            return unanswered_document(call.schema, Exit.INTERRUPTED, (), call.asked).as_object()
        died = Diagnostic("internal", f"the process for this call exited with status {exchange.status}")
        return unanswered_document(call.schema, Exit.INTERNAL, [died], call.asked).as_object()

    async def close(self) -> None:
        """End the waiting process."""
        kept, self._idle = self._idle, None
        if kept is not None:
            await _end(kept)

    async def _use(self, process: Process, exchange: _Exchange) -> None:
        assert process.stdin is not None
        ending: Process | None = process
        try:
            await exchange.run(process)
            if exchange.has_ended_well:
                with suppress(*_BROKEN):
                    await process.stdin.send(KEEP)
                    ending, self._idle = self._idle, process
        finally:
            if ending is not None:
                exchange.status = await _end(ending)


class _Exchange(Struct):
    """The other end of ``calls.serve``, for one call.

    memory    has the results of earlier calls, and gets the new ones.
    document  None if the process has ended without one; ``status`` is then its exit status.
    """

    call: ToolCall
    deadline: float
    report: Report
    memory: ServerMemory
    has_started: bool = False
    was_stopped: bool = False
    document: dict[str, Any] | None = None
    status: int | None = None

    @property
    def has_ended_well(self) -> bool:
        return self.document is not None and not self.was_stopped and self.document["exit"] != Exit.INTERNAL

    async def run(self, process: Process) -> None:
        assert process.stdin is not None and process.stdout is not None
        requests, replies = process.stdin, BufferedByteReceiveStream(process.stdout)

        async def stop_at_deadline() -> None:
            await anyio.sleep_until(self.deadline)
            self.was_stopped = True
            with suppress(*_BROKEN):
                await requests.send(STOP)

        async with anyio.create_task_group() as tasks:
            with suppress(anyio.IncompleteRead, *_BROKEN):
                await requests.send(pickle.dumps((self.call, self.memory.documents)))
                message = json.loads(await replies.receive_until(b"\n", _MAX_LINE))
                self.has_started = True
                tasks.start_soon(stop_at_deadline)
                while isinstance(message, str | list):
                    if isinstance(message, str):
                        await self.report(message)
                    else:
                        self.memory.keep(*message)
                    message = json.loads(await replies.receive_until(b"\n", _MAX_LINE))
                self.document = message
            tasks.cancel_scope.cancel()


async def _end(process: Process) -> int | None:
    """Kill the process and its workers, and return its exit status."""
    with anyio.CancelScope(shield=True):
        _kill(process)
        await process.aclose()
    return process.returncode


def _kill(process: Process) -> None:
    with suppress(ProcessLookupError, PermissionError):
        if sys.platform == "win32":
            process.kill()  # its workers end with their parent
        else:
            os.killpg(process.pid, signal.SIGKILL)
