"""Z3 contexts in a worker process.  If Z3 crashes, hangs or uses too much memory, only that process ends.

``Remote`` is the caller's side, ``Contexts`` the worker's.  When the worker dies, its contexts are lost:
using a lost context raises Refused.
"""

from __future__ import annotations

import itertools
import pickle
import weakref
from dataclasses import dataclass
from typing import Final

from tlaverify.solvers.incremental import LocalContext, Refused, SolverContext
from tlaverify.solvers.pool import Pool, death
from tlaverify.solvers.worker import Progress

_HANG_TIMEOUT_S: Final = 600.0
"""Wall seconds after which Z3 counts as hanging.  Resource budgets normally stop a query much earlier."""
_NUMBERS: Final = itertools.count(1)
"""The numbers of contexts.  One worker may serve several ``Remote``s in turn."""


@dataclass(frozen=True, slots=True)
class ContextRequest:
    """SMT-LIB commands for one Z3 context, and the numbers of the contexts to free first."""

    context: int
    text: str
    closed: tuple[int, ...] = ()


class Contexts:
    """The contexts of one worker, by number.  Each is created by its first request."""

    def __init__(self) -> None:
        self._open: Final[dict[int, LocalContext]] = {}

    def answer(self, request: ContextRequest, progress: Progress) -> str:
        """Execute the request and return Z3's output.  Raises Refused."""
        progress(None, _HANG_TIMEOUT_S)
        for number in request.closed:
            self._open.pop(number, None)
        context = self._open.get(request.context)
        if context is None:
            context = self._open[request.context] = LocalContext()
        return context.execute(request.text)

    def clear(self) -> None:
        self._open.clear()


class Remote:
    """Contexts in one worker, which is replaced after it has died."""

    def __init__(self, pool: Pool) -> None:
        """pool: a pool of a single worker, whose handler passes each request to ``Contexts``."""
        self.pool: Final = pool
        self.closed: Final[list[int]] = []
        self.in_use: Final[weakref.WeakSet[SolverContext]] = weakref.WeakSet()

    def open(self) -> SolverContext:
        context = _RemoteContext(self, next(_NUMBERS))
        self.in_use.add(context)
        return context

    def close(self) -> None:
        self.pool.close()


class _RemoteContext:
    def __init__(self, remote: Remote, number: int) -> None:
        self._remote: Final = remote
        self._number: Final = number
        self._worker = 0
        weakref.finalize(self, remote.closed.append, number).atexit = False

    def execute(self, text: str) -> str:
        closed = tuple(self._remote.closed)
        del self._remote.closed[: len(closed)]
        job = _RequestJob(ContextRequest(self._number, text, closed), self._worker)
        for _ in self._remote.pool.run([job]):
            pass
        self._worker = job.worker
        if job.problem:
            raise Refused(job.problem)
        return job.reply


class _RequestJob:
    """The pool's job for one request.  Only the worker that has the context may run it."""

    cancelled: Final = False

    def __init__(self, request: ContextRequest, worker: int) -> None:
        """worker: the number of the worker that has the context; 0 for the first request."""
        self._request: Final = request
        self.worker = worker
        self.reply = ""
        self.problem = ""

    def message(self, worker: int) -> bytes:
        if self.worker not in (0, worker):
            raise Refused("the worker that held this Z3 context has died")
        self.worker = worker
        return pickle.dumps(self._request)

    def progressed(self, event: object) -> None:
        pass

    def finished(self, reply: object) -> None:
        self.reply = str(reply)

    def failed(self, summary: str, trace: str) -> None:
        self.problem = summary.removeprefix("Refused: ")

    def died(self, how: str, detail: str) -> bool:
        _, self.problem = death(how, detail)
        return False
