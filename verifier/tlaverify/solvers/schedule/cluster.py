"""Proving on the workers of a Dask cluster, with the same tasks and the same verdicts as on one machine.

Each obligation is one Dask task that contains all its data.  The worker's machine proves it as a local run
would (``schedule.node``): in a separate process, with a memory limit and a timeout between progress
messages.  A dead process is replaced.  Losing a machine costs time but changes no verdict.

Every worker of the cluster is trusted.  It must have the same versions of this program and of the solvers:
each task names them, and a worker with other versions refuses the task.
"""

import logging
import pickle
import queue
import threading
import time
import warnings
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import Future, wait
from functools import partial
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.verdict import Cause
from tlaverify.solvers.pool import WorkerJob
from tlaverify.solvers.schedule.identity import versions
from tlaverify.solvers.schedule.node import VersionMismatch, call_here, prove_here
from tlaverify.solvers.schedule.tools import Plan

_CONNECT_SECONDS: Final = 15.0
_CLUSTER_TIMEOUT_S: Final = 60.0
"""Seconds to wait for the scheduler, and for a new worker when none is left."""

_POLL_INTERVAL_S: Final = 0.5
_TASKS_PER_THREAD: Final = 2
"""Tasks queued for each thread of the cluster, so that no thread is idle."""

_MAX_REFUSALS: Final = 3
"""A worker of another version refuses its tasks.  Without a limit, a task could return to it for ever."""


class ClusterProblem(ValueError):
    """The cluster cannot be used; the message says why."""


class _Flight(Struct):
    job: WorkerJob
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
            while not exhausted and len(self._flights) < self._capacity():
                job = next(source, None)
                if job is None:
                    exhausted = True
                elif not self._send(job):
                    yield job
            if not self._flights:
                if exhausted:
                    return
                continue
            for ended in self._wait():
                exhausted = False
                yield ended

    def _capacity(self) -> int:
        return max(1, _TASKS_PER_THREAD * sum(int(w["nthreads"]) for w in self._workers().values()))

    def _workers(self) -> dict[str, Any]:
        workers: dict[str, Any] = self._client.scheduler_info(n_workers=-1)["workers"]
        return workers

    def _send(self, job: WorkerJob, refusals: int = 0, only: list[str] | None = None) -> bool:
        """Send ``job``.  If that is impossible, report the failure to the job and return False."""
        try:
            message = job.message(0)
        except Exception as problem:
            job.failed(f"{type(problem).__name__}: {problem}")
            return False
        future = self._client.submit(
            prove_here, self._settings, message, versions(), pure=False, workers=only
        )
        self._flights[future.key] = _Flight(job, future, refusals)
        future.add_done_callback(self._done.put)
        return True

    def _wait(self) -> Iterator[WorkerJob]:
        unwanted = [flight for flight in self._flights.values() if flight.job.cancelled]
        for lost in unwanted:  # a machine may still work on it, but its reply is ignored
            del self._flights[lost.future.key]
            lost.future.cancel()
            lost.job.died(Cause.NONE, "was stopped")
            yield lost.job
        if unwanted:
            return
        try:
            future = self._done.get(timeout=_POLL_INTERVAL_S)
        except queue.Empty:
            yield from self._give_up_lost()
            return
        flight = self._flights.pop(future.key, None)
        if flight is None:
            return
        self._bereft = None
        if self._report_outcome(flight):
            yield flight.job

    def _report_outcome(self, flight: _Flight) -> bool:
        """Report the outcome to the job.  Returns whether the job has ended."""
        job, future = flight.job, flight.future
        if future.status != "finished":
            problem = future.exception() if future.status == "error" else None
            if problem is not None and type(problem).__name__ != "KilledWorker":
                job.failed(f"on the cluster: {type(problem).__name__}: {problem}")
                return True
            self.restarts += 1
            return not (job.died(Cause.NONE, "was lost with its machine") and self._send(job))
        reply = future.result()
        if not isinstance(reply, VersionMismatch):
            job.finished(pickle.loads(reply))
            return True
        fit = self._matching_workers(strict=False) if flight.refusals < _MAX_REFUSALS else []
        if not fit:
            job.failed(f"the cluster's workers have different versions: {_difference(reply.versions)}")
            return True
        return not self._send(job, flight.refusals + 1, fit)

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
        for flight in list(self._flights.values()):
            del self._flights[flight.future.key]
            while flight.job.died(Cause.NONE, "was lost: the cluster has no worker left"):
                pass
            yield flight.job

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


def _difference(reply: object) -> str:
    """The differences between a worker's versions and those of this machine, as text."""
    if not isinstance(reply, tuple):  # the worker could not determine its versions
        return f"{type(reply).__name__}: {reply}"
    there = dict(reply)
    own = [(name, version) for name, version in versions() if there.get(name) != version]
    parts = [f"{name} {there.get(name, 'none')} (here {version})" for name, version in own]
    return ", ".join(parts) or "none"
