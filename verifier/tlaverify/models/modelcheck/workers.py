"""Apply functions to chunks of work in several processes (ADR 058).

The workers are forked copies of the exploration, and own nothing but caches.  Whatever they do not deliver,
because they die or meet an error, the calling process computes itself.  So the results, and the exceptions,
are those of one process.
"""

from __future__ import annotations

import gc
import marshal
import mmap
import os
import signal
import sys
import warnings
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from math import inf
from typing import TYPE_CHECKING, Any, Final, NoReturn, TypeVar

from tlaverify.kernel.meter import METER
from tlaverify.models.modelcheck.resources import MemoryWatch
from tlaverify.models.modelcheck.space import StateSpace
from tlaverify.models.modelcheck.value_log import ValueLog

if TYPE_CHECKING:
    from multiprocessing.connection import Connection

A = TypeVar("A")
R = TypeVar("R")

_MAX_CHUNKS: Final = 1 << 16
_POLL_SECONDS: Final = 0.2
_ITERATIONS: Final = 100_000_000
"""After this many iterations in one chunk a worker gives up, and the caller's own limit decides."""


class WaveWorkers:
    """The processes that help with one state space.  There are none before ``start`` and after ``stop``.

    waiting  is called now and then in the calling process.  It may raise KeyboardInterrupt.
    """

    def __init__(self, space: StateSpace, memory: MemoryWatch, waiting: Callable[[], None]) -> None:
        self._space, self.memory, self._waiting = space, memory, waiting
        self._functions: Sequence[Callable[[Any], Any]] = ()
        self._connections: dict[int, Connection] = {}
        self._log: ValueLog | None = None
        self._claimed: mmap.mmap | bytearray = bytearray()
        self._jobs = 1
        self._usable = sys.platform == "linux"  # elsewhere, forking is unsafe or impossible
        self._is_worker = False

    def start(self, jobs: int, functions: Sequence[Callable[[Any], Any]]) -> None:
        """Fork ``jobs - 1`` workers for these functions, unless they run already.

        The functions see all objects as they are now.  Arguments and results must suit ``marshal``.
        """
        if jobs < 2 or not self._usable or functions == self._functions:
            return
        self.stop()
        self._functions, self._jobs = functions, jobs
        with suppress(OSError):  # fewer processes do the same work
            self._claimed = mmap.mmap(-1, _MAX_CHUNKS)
            self._log = ValueLog(self._space.layout)
            for rank in range(1, jobs):
                self._fork(rank)

    def stop(self) -> None:
        log, self._log, self._functions = self._log, None, ()
        if log is not None:
            log.close()
        for pid in list(self._connections):
            self._remove(pid)

    def pulse(self) -> None:
        """Call this during long work in any process.  Raises MemoryLimit and KeyboardInterrupt."""
        self.memory.check()
        if not self._is_worker:
            self._waiting()

    def map(self, function: Callable[[A], R], chunks: Sequence[A]) -> list[R]:
        """The function's result for each chunk."""
        done: dict[int, R] = {}
        if self._connections and 1 < len(chunks) <= _MAX_CHUNKS:
            try:
                done = self._share(function, chunks)
            except BaseException:
                self.stop()  # a late reply must not be taken for that to the next request
                raise
        for index, chunk in enumerate(chunks):
            if index not in done:
                done[index] = function(chunk)
                self.pulse()
        return [done[index] for index in range(len(chunks))]

    def _share(self, function: Callable[[A], R], chunks: Sequence[A]) -> dict[int, R]:
        assert self._log is not None
        self._claimed[: len(chunks)] = bytes(len(chunks))
        request = marshal.dumps((self._functions.index(function), chunks))  # type: ignore[arg-type]
        for pid, connection in list(self._connections.items()):
            try:
                connection.send_bytes(request)
            except OSError:
                self._remove(pid)
        done = {}
        for index in self._claim(0, len(chunks)):
            done[index] = function(chunks[index])
            self.pulse()
        for pid, connection in list(self._connections.items()):
            try:
                while not connection.poll(_POLL_SECONDS):
                    self._waiting()
                results, notes = marshal.loads(connection.recv_bytes())
            except (OSError, EOFError):
                self._remove(pid)
                continue
            self._space.instance.note_all(*notes)
            done.update(results)
        self._log.catch_up()
        return done

    def _claim(self, rank: int, count: int) -> Iterator[int]:
        """Take a run of chunks, whose states are alike, and then help the others from the ends of theirs.

        Two processes may claim a chunk at the same moment.  That only repeats some work.
        """
        first, end = rank * count // self._jobs, (rank + 1) * count // self._jobs
        for index in (*range(first, end), *reversed(range(first)), *reversed(range(end, count))):
            if not self._claimed[index]:
                self._claimed[index] = 1
                yield index

    def _remove(self, pid: int) -> None:
        self._connections.pop(pid).close()
        with suppress(OSError):
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)

    def _fork(self, rank: int) -> None:
        from multiprocessing.connection import Pipe

        ours, theirs = Pipe()
        # A worker keeps all signals blocked, so that it never runs a handler of the caller.
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
        try:
            # Python warns about other threads.  A worker only calculates, and needs none of their locks.
            with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
                parent, pid = os.getpid(), os.fork()
            if not pid:
                self._serve(theirs, rank, parent)
            self._connections[pid] = ours
        finally:
            theirs.close()
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)

    def _serve(self, connection: Connection, rank: int, parent: int) -> NoReturn:
        def end_if_orphaned(*_: object) -> None:
            if os.getppid() != parent:
                os._exit(1)

        try:
            assert self._log is not None
            gc.freeze()  # a collection would copy the pages that are shared with the parent
            signal.signal(signal.SIGALRM, end_if_orphaned)
            signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGALRM})
            signal.setitimer(signal.ITIMER_REAL, _POLL_SECONDS, _POLL_SECONDS)
            METER.alarm, self._is_worker, instance = inf, True, self._space.instance
            self.memory.yield_first()
            while True:
                number, chunks = marshal.loads(connection.recv_bytes())
                self._log.catch_up()
                results = {}
                for index in self._claim(rank, len(chunks)):
                    instance.allow(_ITERATIONS)
                    results[index] = self._functions[number](chunks[index])
                    self.pulse()
                notes = instance.departures, instance.relied, instance.reach.cut
                connection.send_bytes(marshal.dumps((results, notes)))
        finally:
            os._exit(1)
