"""The interface of a set of worker processes, on this machine or on a cluster."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Final, Protocol

if TYPE_CHECKING:
    from tlaverify.solvers.pool import WorkerJob

RUNNER: Final = "tlaverify.solvers.schedule.task:make_runner"
"""The factory of the function that a worker process applies to each task."""


class Workers(Protocol):
    """A pool that runs jobs: processes on this machine (``solvers.pool.Pool``) or a cluster."""

    restarts: int

    def run(self, jobs: Iterable[WorkerJob]) -> Iterator[WorkerJob]: ...

    def close(self) -> None: ...
