"""The function that runs on a cluster's workers: it proves one obligation in a separate process."""

import multiprocessing
import pickle
import threading
from collections.abc import Callable
from typing import Any, Final, cast

from msgspec import Struct

from tlaverify.solvers.pool import Pool
from tlaverify.solvers.schedule.calls import CallJob, WorkerCall
from tlaverify.solvers.schedule.identity import versions
from tlaverify.solvers.schedule.job import Goal, ObligationJob
from tlaverify.solvers.schedule.options import RUNNER
from tlaverify.solvers.schedule.task import Task
from tlaverify.solvers.schedule.tools import Plan
from tlaverify.solvers.schedule.wire import Receiver, Sender, pickle_message

Versions = tuple[tuple[str, str], ...]


class VersionMismatch(Struct, frozen=True):
    """The reply of a machine that has different versions and therefore did not run the task."""

    versions: Versions


_IDLE: Final[dict[bytes, list[Pool]]] = {}
"""Idle pools of one worker process each, by their pickled settings."""

_LOCK: Final = threading.Lock()


def call_here(expected: Versions, function: Callable[[Any], Any], argument: bytes) -> bytes:
    """Call a function with a pickled argument, and pickle its result.  Dask would walk through both."""
    if versions() != expected:
        raise ValueError("a worker has different versions")
    return pickle.dumps(function(pickle.loads(argument)))


def prove_here(settings: bytes, message: bytes, expected: Versions) -> bytes | VersionMismatch:
    """Prove the obligation of a Task as a local worker would.  Returns a pickled Report, or Refused.

    settings  the pickled Plan.
    message   the pickled Task, with all definitions; or a WorkerCall.
    """
    if versions() != expected:
        return VersionMismatch(versions())
    task = cast(Task | WorkerCall, pickle.loads(message))
    pool = _pool_for(settings)
    try:
        report = _run(task, pool)
    except BaseException:
        pool.close()
        raise
    with _LOCK:
        _IDLE.setdefault(settings, []).append(pool)
    return pickle_message(report)


def _run(task: Task | WorkerCall, pool: Pool) -> object:
    if isinstance(task, Task):
        goal = Goal(Receiver().unpack(task.message), prior=task.prior, tally=task.tally)
        job = ObligationJob(0, goal, Sender(), task.plan)
        list(pool.run([job]))
        return job.report()
    results: list[object] = []
    list(pool.run([CallJob(task, results.append)]))
    return results


def _pool_for(settings: bytes) -> Pool:
    """A pool with these settings.  Idle pools with other settings are closed."""
    with _LOCK:
        for other in [key for key in _IDLE if key != settings]:
            for pool in _IDLE.pop(other):
                pool.close()
        waiting = _IDLE.get(settings)
        if waiting:
            return waiting.pop()
    # A Dask worker under a nanny is a daemon, which may not have children.  Our workers exit with their
    # parent.
    multiprocessing.current_process()._config.pop("daemon", None)  # type: ignore[attr-defined]
    plan = cast(Plan, pickle.loads(settings))
    return Pool(RUNNER, plan, 1, plan.options.memory)
