"""The worker processes of a command.  Its runs share them, because starting one is slow."""

from functools import cached_property
from importlib import import_module
from pkgutil import walk_packages
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, warn_of
from tlaverify.kernel.memory import count_processors
from tlaverify.kernel.verdict import Answer, Cause
from tlaverify.solvers.schedule.options import RUNNER, Options
lazy from tlaverify.solvers.pool import Pool
lazy from tlaverify.solvers.schedule.cancel import Cancellation
lazy from tlaverify.solvers.schedule.cluster import ClusterPool
lazy from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
lazy from tlaverify.solvers.schedule.tools import Plan, plan_of
lazy from tlaverify.solvers.schedule.wire import Sender
lazy from tlaverify.solvers.worker import resolve

_SHARED: Final = (
    "tlaverify.solvers.schedule.task",
    "tlaverify.encodings.encode",
    "tlaverify.obligations.generate",
    "tlaverify.language.semantics.load",
)

_WORKERS_PACKAGES: Final = ("tlaverify.encodings", "tlaverify.obligations")

_MAX_PRESTARTED: Final = 8
"""The largest number of workers to start before the number of obligations is known."""


def import_for_workers() -> None:
    """Import all that an ordinary proof may need, in a process that will fork workers again and again.

    Each new worker would otherwise spend as long on its imports as on ten easy obligations.
    """
    for name in _WORKERS_PACKAGES:
        for module in walk_packages(import_module(name).__path__, f"{name}."):
            import_module(module.name)


class WorkerPool:
    """The worker pool that the runs of one command share.

    The workers start when they are first needed.  Use it as a context manager: leaving it ends the workers.
    options, cache: as for ``schedule.run.run``.  The first use raises ValueError if they are invalid.
    """

    def __init__(self, options: Options, cache: SqliteCache | None = None) -> None:
        self._options: Final = options
        self._cache: Final = cache
        self._workers: Pool | ClusterPool | None = None
        self._sender: Sender | None = None
        self.token: Cancellation | None = None
        """If set, cancelling this token ends all work of the pool."""
        self._failures: Final[dict[str, str]] = {}

    @cached_property
    def plan(self) -> Plan:
        """The settings that apply to every task that brings none of its own."""
        return plan_of(self._options, self._cache)

    @property
    def sender(self) -> Sender:
        """What the workers have received.  All runs share it, because a search makes thousands."""
        self._sender = self._sender or Sender()
        return self._sender

    def note_failures(self, result: Result) -> None:
        """Remember each solver that has crashed or refused a query.  Another may have answered instead."""
        for outcome in (attempt.outcome for attempt in result.attempts):
            if outcome is not None and outcome.answer is Answer.ERROR and outcome.cause is not Cause.DEFECT:
                self._failures.setdefault(outcome.solver, outcome.reason)

    def take_warnings(self) -> tuple[Diagnostic, ...]:
        """A warning for each solver that has failed since the last call."""
        note = "without its answers, a true step may stay unknown"
        warnings = tuple(
            warn_of("solver-failed", f"{solver} has failed: {reason}", note=note)
            for solver, reason in sorted(self._failures.items())
        )
        self._failures.clear()
        return warnings

    def __enter__(self) -> WorkerPool:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def workers(self) -> Pool | ClusterPool:
        """The running workers, or new ones.  Raises ClusterProblem, a ValueError."""
        if self._workers is None and self._options.cluster:
            self._workers = ClusterPool(self._options.cluster, self.plan)
        elif self._workers is None:
            self._workers = self._local_pool()
        return self._workers

    def ahead(self) -> None:
        """Start some workers now, so that they are ready when the modules have been read.

        This first imports the modules that the workers need, so that forked workers share them.
        """
        if self._workers is None and not self._options.cluster:
            self._workers = pool = self._local_pool()
            for name in _SHARED:
                import_module(name)
            pool.start(_MAX_PRESTARTED)

    def close(self) -> None:
        """End the workers, even those that are busy."""
        if self._workers is not None:
            self._workers.close()
            self._workers = None
        self._sender = None  # new workers will have the same numbers

    def _local_pool(self) -> Pool:
        resolve(RUNNER)  # this process needs that module, too, so forked workers should inherit it
        jobs = self._options.jobs if self._options.jobs is not None else count_processors()
        return Pool(RUNNER, self.plan, jobs, self._options.memory)
