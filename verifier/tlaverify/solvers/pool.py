"""A pool of worker processes.  This is the parent's side: it watches, kills and replaces them.

``Pool.run`` gives jobs to the workers.  The caller implements ``WorkerJob``: the pool asks it for a message
when a worker is free, and reports the outcome to it.  A crash, a hang or excessive memory use ends only the
worker concerned; the job then decides whether another worker gets it.
"""

import contextlib
import itertools
import multiprocessing
import os
import pickle
import signal
import sys
import threading
import time
import types
from collections import deque
from collections.abc import Iterable, Iterator
from multiprocessing import resource_tracker
from multiprocessing.connection import Connection, wait
from typing import Any, Final, Protocol

from tlaverify.kernel.memory import cpu_seconds, resident
from tlaverify.kernel.verdict import Cause
from tlaverify.solvers.worker import Done, Event, Failed, Inheritance, serve

START_TIMEOUT_S: Final = 120.0
"""Timeout in wall seconds for a worker's first response after it starts or receives a message."""

_STARTING: Final = threading.Lock()

_POLL_INTERVAL_S: Final = 0.25
"""Seconds between two checks of memory and deadlines."""

_MAX_WARM_WORKER_WAIT_S: Final = 0.03
"""Seconds to wait for a busy, warm worker before starting a cold one, which must load its libraries."""

_SHORT_RUN_S: Final = 0.8
"""A run gets no second worker until the first has used so many CPU seconds, or waited so long for one job.

Starting a worker costs as much as ten small queries.
"""


class WorkerJob(Protocol):
    """One piece of work for a worker."""

    @property
    def cancelled(self) -> bool:
        """Whether the job is cancelled.  The pool then kills its worker and calls ``died``."""

    def message(self, worker: int) -> bytes:
        """The message for worker number ``worker``.  Numbers of dead workers are not used again.

        A negative number stands for a batch, whose messages go to one machine of a cluster together.
        """

    def progressed(self, event: object) -> None:
        """The worker reported ``event``."""

    def finished(self, reply: object) -> None:
        """The worker's handler returned ``reply``."""

    def failed(self, summary: str) -> None:
        """The worker's handler raised an exception: its summary in one line."""

    def died(self, cause: Cause, reason: str) -> bool:
        """The worker died, or the job is cancelled.  Return True to retry on another worker.

        cause  TIMEOUT or MEMORY if the pool has killed the worker for that; else NONE.
        """


class _Worker:
    """A worker process, its pipe, and its current job."""

    def __init__(self, number: int, factory: str, settings: bytes, memory: int) -> None:
        context: Any = multiprocessing.get_context(_start_method())
        forked = context.get_start_method() == "fork"
        if context.get_start_method() == "forkserver":
            # this has no effect once the fork server is running
            context.set_forkserver_preload([factory.partition(":")[0]])
        self._inherited: Final = (resident(os.getpid()) or 0) if forked else 0
        ours, theirs = context.Pipe()
        self.number: Final = number
        self.connection: Final[Connection] = ours
        self.process: Final = context.Process(
            target=serve,
            args=(theirs, factory, settings, memory, None if forked else Inheritance.of_this_process()),
            name=f"tlaverify-{number}",
            daemon=True,
        )
        with _without_main_module(), _interrupts_blocked(tracked=not forked):
            self.process.start()
        theirs.close()
        self.job: WorkerJob | None = None
        self.deadline = 0.0
        self.given = 0.0
        """When it got its last job; 0 for a cold worker, which has had none."""

    def give(self, job: WorkerJob) -> None:
        """Send ``job``.  Raises OSError if the worker is already dead."""
        self.job = job
        packed = job.message(self.number)
        self.given = time.monotonic()
        self.deadline = self.given + START_TIMEOUT_S
        self.connection.send_bytes(packed)

    def memory(self) -> int:
        """The MiB in use, without the pages that the worker shares with a parent that may be large."""
        return (resident(self.process.pid or 0) or 0) - self._inherited

    def kill(self) -> None:
        with contextlib.suppress(OSError, ValueError):
            self.process.kill()
        self.process.join()
        self.connection.close()

    def exit_reason(self) -> str:
        self.process.join(5)
        code = self.process.exitcode
        if code is None:
            return "lost its connection"
        return f"crashed (signal {-code})" if code < 0 else f"ended with code {code}"


def _start_method() -> str:
    """Choose the ``multiprocessing`` start method for workers.

    Forking this process is a hundred times faster than starting Python.  It is unsafe while another thread
    may hold a lock: the copy would never release it.  In that case, workers are forked from a fork server,
    which has no threads and has imported their modules.  The system libraries of macOS support neither.
    """
    if sys.platform != "linux":
        return "spawn"
    return "fork" if threading.active_count() == 1 else "forkserver"


@contextlib.contextmanager
def _without_main_module() -> Iterator[None]:
    # spawn runs the parent's main script again in the child, so that functions defined there can be found.
    # The workers need none of them.  This is not for speed: a caller's script without a __main__ guard would
    # start workers again in each child, and fail.
    with _STARTING:
        main = sys.modules["__main__"]
        blank = types.ModuleType("__main__")
        blank.__spec__ = None
        sys.modules["__main__"] = blank
        try:
            yield
        finally:
            sys.modules["__main__"] = main


@contextlib.contextmanager
def _interrupts_blocked(tracked: bool) -> Iterator[None]:
    # A child inherits the blocked signals.  Otherwise Ctrl-C could print a traceback before the child ignores
    # the signal.  (Starting multiprocessing's resource tracker unblocks it.)
    if not hasattr(signal, "pthread_sigmask"):
        yield
        return
    if tracked:
        resource_tracker.ensure_running()
    before = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


class Pool:
    """Up to ``jobs`` worker processes, whose message handler is ``factory(settings)``.

    memory: MiB that a worker may use; a worker that exceeds it is killed.
    Use it as a context manager: leaving it kills the workers.
    """

    def __init__(self, factory: str, settings: object, jobs: int, memory: int) -> None:
        if jobs < 1:
            raise ValueError("jobs must be at least 1")
        self._factory = factory
        self._settings = pickle.dumps(settings)
        self._jobs = jobs
        self._memory = memory
        self._workers: list[_Worker] = []
        self._numbers = itertools.count(1)
        self._looked = 0.0
        self.restarts = 0

    def close(self) -> None:
        """Kill all workers."""
        while self._workers:
            self._workers.pop().kill()

    def start(self, most: int) -> None:
        """Start workers in advance, until there are ``most``."""
        while len(self._workers) < min(most, self._jobs):
            self._start()

    def run(self, jobs: Iterable[WorkerJob | None]) -> Iterator[WorkerJob]:
        """Run all ``jobs``.  Yield each when it has finished, failed, or died without being repeated.

        ``jobs`` is read only when a worker is free.  None stands for "no job until another one has ended",
        so the run is over if no worker is busy then.  The caller may stop iterating at any time.
        """
        source = iter(jobs)
        again: deque[WorkerJob] = deque()
        exhausted = False
        while True:
            patience = _POLL_INTERVAL_S
            while (worker := self._idle()) is not None or len(self._workers) < self._jobs:
                if not exhausted and self._should_wait(worker):
                    patience = _MAX_WARM_WORKER_WAIT_S
                    break
                job = again.popleft() if again else None
                if job is None and not exhausted:
                    job = next(source, None)
                if job is None:
                    exhausted = True
                    break
                yield from self._give(job, worker, again)
            if exhausted and not again and all(w.job is None for w in self._workers):
                return
            for ended in self._wait(again, patience):
                exhausted = False
                yield ended

    def _give(self, job: WorkerJob, worker: _Worker | None, again: deque[WorkerJob]) -> Iterator[WorkerJob]:
        """Give the job to the worker, or to a new one.  Yields the job if it has ended already."""
        if job.cancelled:
            job.died(Cause.NONE, "cancelled before it started")
            yield job
            return
        worker = worker or self._start()
        try:
            worker.give(job)
        except OSError:
            yield from self._remove(worker, Cause.NONE, worker.exit_reason(), again)
        except Exception as problem:  # the job cannot be pickled
            worker.job = None
            job.failed(f"{type(problem).__name__}: {problem}")
            yield job

    def _idle(self) -> _Worker | None:
        """An idle worker, if possible one that has already run a job."""
        return max((w for w in self._workers if w.job is None), key=lambda w: w.given, default=None)

    def _should_wait(self, worker: _Worker | None) -> bool:
        """Whether to wait for a busy worker instead of giving the next job to ``worker`` or to a new one."""
        if worker is not None and worker.given:
            return False
        began = max((w.given for w in self._workers if w.job is not None), default=0.0)
        waited = time.monotonic() - began
        if waited < _MAX_WARM_WORKER_WAIT_S:
            return True
        if len(self._workers) != 1:
            return False
        return max(waited, cpu_seconds(self._workers[0].process.pid)) < _SHORT_RUN_S

    def _start(self) -> _Worker:
        worker = _Worker(next(self._numbers), self._factory, self._settings, self._memory)
        self._workers.append(worker)
        return worker

    def _remove(
        self, worker: _Worker, cause: Cause, why: str, again: deque[WorkerJob]
    ) -> Iterator[WorkerJob]:
        """Remove a busy worker that is dead or must be killed.  Yields its job unless that is repeated."""
        job, worker.job = worker.job, None
        assert job is not None
        self._workers.remove(worker)
        worker.kill()
        self.restarts += 1
        if job.died(cause, why):
            again.append(job)
        else:
            yield job

    def _wait(self, again: deque[WorkerJob], patience: float) -> Iterator[WorkerJob]:
        busy = {w.connection: w for w in self._workers if w.job is not None}
        for ready in wait(list(busy), patience):
            yield from self._receive(busy[ready], again)  # type: ignore[index]
        now = time.monotonic()
        if is_due := now >= self._looked + _POLL_INTERVAL_S:
            self._looked = now
        for worker in busy.values():
            if worker.job is None or worker not in self._workers:
                continue
            if worker.job.cancelled:
                yield from self._remove(worker, Cause.NONE, "was stopped", again)
            # If a message is waiting, the worker has answered, and only this process is late.
            elif is_due and now > worker.deadline and not worker.connection.poll():
                yield from self._remove(worker, Cause.TIMEOUT, "safety timeout: killed", again)
            elif is_due and self._memory and worker.memory() > self._memory:
                why = f"memory limit: more than {self._memory} MiB"
                yield from self._remove(worker, Cause.MEMORY, why, again)

    def _receive(self, worker: _Worker, again: deque[WorkerJob]) -> Iterator[WorkerJob]:
        """Read one message from ``worker``.  Yields its job if that has ended."""
        job = worker.job
        if job is None:
            return
        try:
            received = worker.connection.recv()
        except Exception:  # the pipe broke, or its data is not a message
            yield from self._remove(worker, Cause.NONE, worker.exit_reason(), again)
            return
        if isinstance(received, Event):
            worker.deadline = time.monotonic() + received.guard
            job.progressed(received.event)
            return
        worker.job = None
        if isinstance(received, Failed):
            job.failed(received.summary)
        elif isinstance(received, Done):
            job.finished(received.reply)
            if received.retire:
                self._workers.remove(worker)
                worker.process.join(5)
                worker.kill()
        else:
            job.failed(f"a worker sent {type(received).__name__}")
        yield job
