"""Run one call in a process of its own, so that a cancellation ends all of its work."""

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

from tlaverify.check.session.exits import Exit
from tlaverify.frontends.mcp.request import ServerMemory, ToolCall
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.report.document import unanswered_document

_COMMAND: Final = (
    sys.executable,
    "-B",
    "-P",
    "-c",
    "from tlaverify.frontends.mcp.calls import serve; serve()",
)
_GRACE_SECONDS: Final = 10.0
"""The time after the limit in which a process must give its partial result."""
_MAX_LINE: Final = 1 << 30
"""A whole document is one line, so this limit only guards against a process that never ends its line."""

Report = Callable[[str], Awaitable[None]]


async def run_call(call: ToolCall, seconds: float, report: Report, memory: ServerMemory) -> dict[str, Any]:
    """The call's document.  After ``seconds`` of wall time, it is a partial one with the exit code 130.

    report  gets each line of progress.
    memory  has the results of earlier calls, and gets the new ones.

    If the calling task is cancelled, the process and its workers are killed.
    """
    process = await anyio.open_process(_COMMAND, stderr=None, start_new_session=True)
    document: dict[str, Any] | None = None
    try:
        with anyio.move_on_after(seconds + _GRACE_SECONDS) as overdue:
            document = await _exchange(process, call, seconds, report, memory)
    finally:
        with anyio.CancelScope(shield=True):
            _kill(process)
            await process.aclose()
    if document is not None:
        return document
    if overdue.cancelled_caught:
        return unanswered_document(call.schema, Exit.INTERRUPTED, (), call.asked).as_object()
    died = Diagnostic("internal", f"the process for this call exited with status {process.returncode}")
    return unanswered_document(call.schema, Exit.INTERNAL, [died], call.asked).as_object()


async def _exchange(
    process: Process, call: ToolCall, seconds: float, report: Report, memory: ServerMemory
) -> dict[str, Any] | None:
    """The other end of ``calls.serve``; None if the process ends without a document."""
    assert process.stdin is not None and process.stdout is not None
    requests, replies = process.stdin, BufferedByteReceiveStream(process.stdout)
    deadline, document = anyio.current_time() + seconds, None

    async def stop_at_deadline() -> None:
        await anyio.sleep_until(deadline)
        with suppress(anyio.BrokenResourceError):
            await requests.send(b"\n")

    async with anyio.create_task_group() as tasks:
        with suppress(anyio.IncompleteRead, anyio.BrokenResourceError):
            await requests.send(pickle.dumps((call, memory.documents)))
            message = json.loads(await replies.receive_until(b"\n", _MAX_LINE))
            tasks.start_soon(stop_at_deadline)
            while isinstance(message, str | list):
                if isinstance(message, str):
                    await report(message)
                else:
                    memory.keep(*message)
                message = json.loads(await replies.receive_until(b"\n", _MAX_LINE))
            document = message
        tasks.cancel_scope.cancel()
    return document


def _kill(process: Process) -> None:
    with suppress(ProcessLookupError, PermissionError):
        if sys.platform == "win32":
            process.kill()  # its workers end with their parent
        else:
            os.killpg(process.pid, signal.SIGKILL)
