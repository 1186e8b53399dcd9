"""The processes, memory and random behaviours that an exploration may use."""

import os
import time
from collections.abc import Callable, Sequence
from typing import Any, Final, Protocol

from msgspec import Struct

from tlaverify.kernel.memory import available, resident

CELLS_FROM: Final = 500
NO_MEMORY: Final = "the machine has no more memory"
_RESERVE_MIB: Final = 128
"""The memory that stays free on the machine, for the growth between two measurements."""
_TIGHT_SHARE: Final = 0.6
_INTERVAL_SECONDS: Final = 0.05
"""A measurement reads several files, so it is not repeated at once."""


class Cluster(Protocol):
    """Other machines, as ``solvers.schedule.cluster.ClusterPool`` offers them.  Failures are ValueErrors."""

    def submit(
        self, function: Callable[[Any], Any], arguments: Sequence[Any], priority: int
    ) -> list[Any]: ...
    def gather(self, futures: list[Any], waiting: Callable[[], None]) -> list[Any]: ...
    def count_workers(self) -> int: ...
    def close(self) -> None: ...


class Resources(Struct, frozen=True):
    """How to explore.  Only ``memory`` can change a result, except near the limit on iterations (ADR 058).

    jobs    the number of processes, including the calling one.
    memory  the MiB by which each of them may grow; 0 for as much as the machine has.
    cluster  connects to the machines that expand states and take walks, in place of further processes.

    The others say when a faster method is worth its start.  Tests and comparisons lower them.

    cells_from    the number of evaluations after which an action or formula may be cached by cells.
    waves_from    the number of states from which many are expanded at once.
    workers_from  the number of states from which further processes help.
    trial_seconds  the length of a period in the trial of a cluster; 0 to use the cluster without a trial.
    """

    jobs: int = 1
    memory: int = 2048
    cells_from: float = CELLS_FROM
    waves_from: float = 2_000
    workers_from: float = 5_000
    cluster: Callable[[], Cluster] | None = None
    trial_seconds: float = 2.0


ONE_PROCESS: Final = Resources()


class Simulation(Struct, frozen=True):
    """``runs`` random behaviours of at most ``depth`` steps each.  The ``seed`` determines them."""

    runs: int = 1000
    depth: int = 100
    seed: int = 0

    def config(self) -> dict[Any, int | str]:
        """The fields of ``TLCGet("config")``."""
        return {"mode": "simulate", "traces": self.runs, "depth": self.depth, "seed": str(self.seed)}


class MemoryLimit(Exception):
    """More work would take too much memory or disk space.  The message says which limit was reached."""


class DiskLimit(MemoryLimit):
    """A file cannot be written.  More memory would not help."""


class MemoryWatch:
    """Compares the growth of this process with a limit in MiB, and with what the machine has left."""

    def __init__(self, limit: int) -> None:
        self._limit, self._start = limit, resident(os.getpid()) or 0
        self._reserve, self._due = _RESERVE_MIB, 0.0
        self.used = 0
        """The growth in MiB at the last measurement."""
        self.planned = 0
        """The bytes that the process may soon allocate at once."""

    def yield_first(self) -> None:
        """Let this process stop before the others when the machine runs short, which frees its memory."""
        self._reserve *= 3

    @property
    def is_tight(self) -> bool:
        """Whether it is time to move states to the disk, which takes some memory itself."""
        needed = self.used + (self.planned >> 20)
        return needed >= _TIGHT_SHARE * self._limit > 0

    def check(self) -> None:
        """Raise MemoryLimit unless there is room for more."""
        if time.monotonic() < self._due:
            return
        planned = self.planned >> 20
        self.used = (resident(os.getpid()) or 0) - self._start
        if self.used + planned >= self._limit > 0:
            raise MemoryLimit(f"the memory limit of {self._limit} MiB was reached (--memory)")
        if (free := available()) is not None and free - planned < self._reserve:
            raise MemoryLimit(NO_MEMORY)
        self._due = time.monotonic() + _INTERVAL_SECONDS
