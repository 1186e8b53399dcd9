"""Run other work than obligations in the workers, which limit its memory and may be on a cluster."""

from collections.abc import Callable, Iterable
from typing import Any, Final, cast

from msgspec import Struct

from tlaverify.kernel.verdict import Cause
from tlaverify.solvers.schedule.wire import pickle_message
from tlaverify.solvers.worker import Progress

_SILENCE_S: Final = 3_600.0
"""Budgets end the work, not the clock.  This only ends a worker that hangs."""


class WorkerCall(Struct, frozen=True):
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


class CallFailure(Struct, frozen=True):
    """The last result of a call whose worker has died or, if ``is_defect``, has raised an exception."""

    reason: str
    is_defect: bool = False


class CallJob:
    """The pool's job for a call.  ``on_result`` gets each result as soon as it arrives."""

    def __init__(
        self,
        call: WorkerCall,
        on_result: Callable[[Any], None],
        is_cancelled: Callable[[], bool] = lambda: False,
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

    def failed(self, summary: str) -> None:
        self._on_result(CallFailure(summary, is_defect=not summary.startswith("MemoryError")))

    def died(self, cause: Cause, reason: str) -> bool:
        self._on_result(CallFailure(reason))
        return False
