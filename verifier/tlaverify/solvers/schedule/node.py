"""The function that runs on a cluster's workers: it proves a batch of obligations in a separate process."""

import multiprocessing
import pickle
import threading
import time
from collections.abc import Callable, Sequence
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


class BatchReply(Struct, frozen=True):
    """The reports of the first jobs of a batch.  ``was_slow``: the others were left for that reason."""

    reports: list[object]
    was_slow: bool


_BATCH_SECONDS: Final = 0.5
"""A batch begins no further job after this time, so that hard obligations do not wait for each other.

It decides only which worker gets a job.
"""
_IDLE: Final[dict[bytes, list[Pool]]] = {}
"""Idle pools of one worker process each, by their pickled settings."""

_LOCK: Final = threading.Lock()


def call_here(expected: Versions, function: Callable[[Any], Any], argument: bytes) -> bytes:
    """Call a function with a pickled argument, and pickle its result.  Dask would walk through both."""
    if versions() != expected:
        raise ValueError("a worker has different versions")
    return pickle.dumps(function(pickle.loads(argument)))


def prove_here(settings: bytes, batch: bytes, expected: Versions) -> bytes | VersionMismatch:
    """Prove the obligations of a batch as a local worker would.  Returns a pickled BatchReply.

    settings  the pickled Plan.
    batch     a pickled list of messages, each a Task or a WorkerCall.  A Task may refer to earlier ones.
    """
    if versions() != expected:
        return VersionMismatch(versions())
    pool = _pool_for(settings)
    try:
        reply = _run_batch(pickle.loads(batch), pool)
    except BaseException:
        pool.close()
        raise
    with _LOCK:
        _IDLE.setdefault(settings, []).append(pool)
    return pickle_message(reply)


def _run_batch(messages: Sequence[bytes], pool: Pool) -> BatchReply:
    receiver, sender = Receiver(), Sender()
    deadline = time.monotonic() + _BATCH_SECONDS
    reports = []
    for message in messages:
        reports.append(_run(pickle.loads(message), pool, receiver, sender))
        if time.monotonic() > deadline:
            return BatchReply(reports, was_slow=True)
    return BatchReply(reports, was_slow=False)


def _run(task: Task | WorkerCall, pool: Pool, receiver: Receiver, sender: Sender) -> object:
    if isinstance(task, Task):
        goal = Goal(receiver.unpack(task.message), prior=task.prior, tally=task.tally)
        job = ObligationJob(0, goal, sender, task.plan)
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
