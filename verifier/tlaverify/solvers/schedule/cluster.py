"""Proving on the workers of a Dask cluster, with the same tasks and the same verdicts as on one machine.

A Dask task is a batch of neighbouring obligations, with all their data.  The worker's machine proves them as
a local run would (``schedule.node``): in a separate process, with a memory limit and a timeout between
progress messages.  A dead process is replaced.  Losing a machine costs time but changes no verdict.

Every worker of the cluster is trusted.  It must have the same versions of this program and of the solvers:
each task names them, and a worker with other versions refuses the task.
"""

import logging
import pickle
import queue
import threading
import time
import warnings
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import Future, wait
from functools import partial
from itertools import count
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.verdict import Cause
from tlaverify.solvers.pool import WorkerJob
from tlaverify.solvers.schedule.identity import versions
from tlaverify.solvers.schedule.node import BatchReply, VersionMismatch, call_here, prove_here
from tlaverify.solvers.schedule.tools import Plan

_CONNECT_SECONDS: Final = 15.0
_CLUSTER_TIMEOUT_S: Final = 60.0
"""Seconds to wait for the scheduler, and for a new worker when none is left."""

_POLL_INTERVAL_S: Final = 0.5
_TASKS_PER_THREAD: Final = 2
"""Tasks queued for each thread of the cluster, so that no thread is idle."""

_MAX_BATCH: Final = 64
"""Obligations in one task.  Their definitions are sent once, and take longer to pack than dozens of goals."""

_MAX_REFUSALS: Final = 3
"""A worker of another version refuses its tasks.  Without a limit, a task could return to it for ever."""


class ClusterProblem(ValueError):
    """The cluster cannot be used; the message says why."""


class _Flight(Struct):
    jobs: Sequence[WorkerJob]
    future: Any
    refusals: int = 0


class ClusterPool:
    """The workers of the scheduler at ``address``, with the interface of ``solvers.pool.Pool``.

    Raises ClusterProblem if there is no scheduler, no worker, or a worker with other versions.
    """

    def __init__(self, address: str, plan: Plan | None) -> None:
        try:
            from distributed import Client
        except ImportError:
            raise ClusterProblem(
                "--cluster needs Dask's distributed package: pip install 'tlaverify[cluster]'"
            ) from None
        logging.getLogger("distributed").setLevel(logging.CRITICAL)  # errors are reported by verdicts
        self._settings: Final = pickle.dumps(plan)
        self._done: Final[queue.SimpleQueue[Any]] = queue.SimpleQueue()
        self._flights: dict[str, _Flight] = {}
        self._again: deque[WorkerJob] = deque()
        self._batch_size = 1
        self._batch_numbers: Final = count(-1, -1)
        self._threads = 0
        self._threads_known_until = 0.0
        self._bereft: float | None = None
        self.restarts = 0
        try:
            self._client = Client(address, timeout=_CONNECT_SECONDS, set_as_default=False)
        except (OSError, TimeoutError, ValueError) as problem:
            raise ClusterProblem(f"there is no Dask scheduler at {address}: {problem}") from None
        try:
            self._matching_workers(strict=True)
        except BaseException:
            self.close()
            raise

    @property
    def client(self) -> Any:
        """Dask's client, for work other than obligations.  A pool for such work needs no plan."""
        return self._client

    def __enter__(self) -> ClusterPool:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Drop the unfinished jobs.  The cluster keeps running."""
        for flight in self._flights.values():
            flight.future.cancel()
        self._flights.clear()
        self._again.clear()
        self._client.close(timeout=2)

    def count_workers(self) -> int:
        """The number of processes.  Raises ClusterProblem."""
        return len(self._matching_workers(strict=False))

    def submit(self, function: Callable[[Any], Any], arguments: Sequence[Any], priority: int) -> list[Any]:
        """Start a call for each argument.  Returns the futures for ``gather``.  Raises ClusterProblem."""
        call, pickled = partial(call_here, versions(), function), [*map(pickle.dumps, arguments)]
        try:
            with warnings.catch_warnings(action="ignore"):  # Dask advises against large arguments
                return list(self._client.map(call, pickled, pure=False, priority=priority))
        except Exception as problem:
            raise ClusterProblem(f"the cluster is not responding: {problem}") from None

    def gather(self, futures: list[Any], waiting: Callable[[], None]) -> list[Any]:
        """The results.  Dask repeats the calls of a lost worker.  Raises ClusterProblem.

        waiting  is called now and then.
        """
        # The wait has its own thread, because a result may be lost with its worker even after it is ready.
        outcome: Future[list[bytes]] = Future()
        threading.Thread(target=self._fetch, args=(futures, outcome), daemon=True).start()
        while not wait([outcome], _POLL_INTERVAL_S).done:
            waiting()
            if self._is_lost():
                raise ClusterProblem("the cluster has no worker left")
        return [*map(pickle.loads, outcome.result())]

    def _fetch(self, futures: list[Any], outcome: Future[list[bytes]]) -> None:
        try:
            outcome.set_result(self._client.gather(futures))
        except BaseException as problem:  # asyncio's CancelledError is no Exception
            outcome.set_exception(ClusterProblem(str(problem) or type(problem).__name__))

    def run(self, jobs: Iterable[WorkerJob | None]) -> Iterator[WorkerJob]:
        """Run all ``jobs`` as ``Pool.run`` does; yield each when it has ended."""
        source = iter(jobs)
        exhausted = False
        while True:
            while (self._again or not exhausted) and len(self._flights) < self._capacity():
                batch = [self._again.popleft() for _ in range(min(self._batch_size, len(self._again)))]
                while not exhausted and len(batch) < self._batch_size:
                    job = next(source, None)
                    exhausted = job is None
                    batch += filter(None, [job])
                yield from self._send(batch)
            if exhausted and not self._flights and not self._again:
                return
            for ended in self._wait():
                exhausted = False
                yield ended

    def _capacity(self) -> int:
        """The number of tasks to keep in flight.  Asking the scheduler takes longer than an easy proof."""
        if time.monotonic() >= self._threads_known_until:
            self._threads = sum(int(w["nthreads"]) for w in self._workers().values())
            self._threads_known_until = time.monotonic() + _POLL_INTERVAL_S
        return max(1, _TASKS_PER_THREAD * self._threads)

    def _workers(self) -> dict[str, Any]:
        workers: dict[str, Any] = self._client.scheduler_info(n_workers=-1)["workers"]
        return workers

    def _send(
        self, jobs: Sequence[WorkerJob], refusals: int = 0, only: list[str] | None = None
    ) -> Iterator[WorkerJob]:
        """Send the jobs as one task.  Yields those that cannot be sent, and have failed."""
        number = next(self._batch_numbers)
        sent: list[WorkerJob] = []
        messages: list[bytes] = []
        for job in jobs:
            try:
                messages.append(job.message(number))
                sent.append(job)
            except Exception as problem:
                job.failed(f"{type(problem).__name__}: {problem}")
                yield job
        if sent:
            batch = pickle.dumps(messages)  # Dask would walk through a list
            future = self._client.submit(
                prove_here, self._settings, batch, versions(), pure=False, workers=only
            )
            self._flights[future.key] = _Flight(sent, future, refusals)
            future.add_done_callback(self._done.put)

    def _wait(self) -> Iterator[WorkerJob]:
        unwanted = [flight for flight in self._flights.values() if all(job.cancelled for job in flight.jobs)]
        for lost in unwanted:  # a machine may still work on it, but its reply is ignored
            del self._flights[lost.future.key]
            lost.future.cancel()
            for job in lost.jobs:
                job.died(Cause.NONE, "was stopped")
                yield job
        if unwanted:
            return
        try:
            future = self._done.get(timeout=_POLL_INTERVAL_S)
        except queue.Empty:
            yield from self._give_up_lost()
            return
        if (flight := self._flights.pop(future.key, None)) is not None:
            self._bereft = None
            yield from self._report_outcome(flight)

    def _report_outcome(self, flight: _Flight) -> Iterator[WorkerJob]:
        """Report the outcome to the jobs, and yield those that have ended."""
        jobs, future = flight.jobs, flight.future
        if future.status != "finished":
            problem = future.exception() if future.status == "error" else None
            if problem is not None and type(problem).__name__ != "KilledWorker":
                yield from _fail(jobs, f"on the cluster: {type(problem).__name__}: {problem}")
                return
            self.restarts += 1
            self._batch_size = 1  # one of the jobs may be to blame
            for job in jobs:
                if job.died(Cause.NONE, "was lost with its machine"):
                    yield from self._send([job])
                else:
                    yield job
        elif not isinstance(reply := future.result(), VersionMismatch):
            yield from self._finish(jobs, pickle.loads(reply))
        elif fit := self._matching_workers(strict=False) if flight.refusals < _MAX_REFUSALS else []:
            yield from self._send(jobs, flight.refusals + 1, fit)
        else:
            yield from _fail(
                jobs, f"the cluster's workers have different versions: {_difference(reply.versions)}"
            )

    def _finish(self, jobs: Sequence[WorkerJob], reply: BatchReply) -> Iterator[WorkerJob]:
        """A worker leaves the rest of a slow batch to others.  After a quick one, the batches grow."""
        done = len(reply.reports)
        self._batch_size = done if reply.was_slow else min(max(self._batch_size, 2 * done), _MAX_BATCH)
        self._again += jobs[done:]
        for job, report in zip(jobs, reply.reports, strict=False):
            job.finished(report)
            yield job

    def _is_lost(self) -> bool:
        """Whether the scheduler or all workers have been gone for too long."""
        try:
            alive = self._client.status == "running" and bool(self._workers())
        except Exception:
            alive = False
        if alive:
            self._bereft = None
            return False
        now = time.monotonic()
        self._bereft = now if self._bereft is None else self._bereft
        return now - self._bereft >= _CLUSTER_TIMEOUT_S

    def _give_up_lost(self) -> Iterator[WorkerJob]:
        """End the jobs in flight if the cluster is lost."""
        if not self._is_lost():
            return
        lost = [*self._again, *(job for flight in self._flights.values() for job in flight.jobs)]
        self._again.clear()
        self._flights.clear()
        for job in lost:
            while job.died(Cause.NONE, "was lost: the cluster has no worker left"):
                pass
            yield job

    def _matching_workers(self, strict: bool) -> list[str]:
        """The workers with the versions of this machine.  strict: raise ClusterProblem if any has others."""
        try:
            replies: dict[str, Any] = self._client.run(versions, on_error="return")
        except Exception as problem:
            raise ClusterProblem(f"the cluster is not responding: {problem}") from None
        if strict and not replies:
            raise ClusterProblem("the cluster has no workers")
        own = versions()
        for worker, reply in replies.items():
            if strict and reply != own:
                what = _difference(reply)
                raise ClusterProblem(f"the cluster's worker {worker} has different versions: {what}")
        return [worker for worker, reply in replies.items() if reply == own]


def _fail(jobs: Sequence[WorkerJob], summary: str) -> Iterator[WorkerJob]:
    for job in jobs:
        job.failed(summary)
        yield job


def _difference(reply: object) -> str:
    """The differences between a worker's versions and those of this machine, as text."""
    if not isinstance(reply, tuple):  # the worker could not determine its versions
        return f"{type(reply).__name__}: {reply}"
    there = dict(reply)
    own = [(name, version) for name, version in versions() if there.get(name) != version]
    parts = [f"{name} {there.get(name, 'none')} (here {version})" for name, version in own]
    return ", ".join(parts) or "none"
