"""Run other work than obligations in the workers, which limit its memory and may be on a cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, Final, cast

from tlaverify.solvers.pool import WorkerJob, death
from tlaverify.solvers.schedule.wire import pickle_message
from tlaverify.solvers.worker import Progress

if TYPE_CHECKING:
    from tlaverify.solvers.schedule.worker_pool import WorkerPool

_SILENCE_S: Final = 3_600.0
"""Budgets end the work, not the clock.  This only ends a worker that hangs."""


@dataclass(frozen=True, slots=True)
class WorkerCall:
    """A generator function with its argument.  Both can be pickled, and it always yields the same results."""

    function: Callable[[Any], Iterable[object]]
    argument: object

    def answer(self, progress: Progress) -> list[object]:
        """Run in the worker.  A cluster passes on no progress, so the reply repeats all results."""
        results = []
        progress(None, _SILENCE_S)
        for result in self.function(self.argument):
            results.append(result)
            progress(result, _SILENCE_S)
        return results


@dataclass(frozen=True, slots=True)
class CallFailure:
    """The last result of a call whose worker has died or, if ``is_defect``, has raised an exception."""

    reason: str
    is_defect: bool = False


class CallJob:
    """The pool's job for a call.  ``on_result`` gets each result as soon as it arrives."""

    def __init__(
        self, call: WorkerCall, on_result: Callable[[Any], None], is_cancelled: Callable[[], bool]
    ) -> None:
        self._call, self._on_result, self._is_cancelled = call, on_result, is_cancelled
        self._received = 0

    @property
    def cancelled(self) -> bool:
        return self._is_cancelled()

    def message(self, worker: int) -> bytes:
        return pickle_message(self._call)

    def progressed(self, event: object) -> None:
        if event is not None:
            self._received += 1
            self._on_result(event)

    def finished(self, reply: object) -> None:
        for result in cast(list[object], reply)[self._received :]:
            self.progressed(result)

    def failed(self, summary: str, trace: str) -> None:
        self._on_result(CallFailure(summary, is_defect=not summary.startswith("MemoryError")))

    def died(self, how: str, detail: str) -> bool:
        self._on_result(CallFailure(death(how, detail)[1]))
        return False


def run_calls(calls: Sequence[WorkerCall], pool: WorkerPool, on_result: Callable[[int, Any], None]) -> None:
    """Run the calls in parallel, and report each result with the index of its call.

    The results come in the order of the calls, so that nothing depends on the number of workers.  Raises
    KeyboardInterrupt if the pool's token is cancelled, and what ``on_result`` raises.
    """
    waiting: list[list[object]] = [[] for _ in calls]
    running = list(range(len(calls)))

    def release() -> None:
        for index, results in enumerate(waiting[: running[0] + 1] if running else waiting):
            while results and not is_cancelled():
                on_result(index, results.pop(0))

    def receive(index: int, result: object) -> None:
        waiting[index].append(result)
        release()

    def is_cancelled() -> bool:
        return pool.token is not None and pool.token.cancelled

    jobs: list[WorkerJob] = [CallJob(call, partial(receive, i), is_cancelled) for i, call in enumerate(calls)]
    try:
        for job in pool.workers().run(jobs) if jobs else ():
            running.remove(jobs.index(job))
            release()
    finally:
        if running:
            pool.close()
    if is_cancelled():
        raise KeyboardInterrupt
