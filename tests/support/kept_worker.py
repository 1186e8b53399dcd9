"""One worker process serves the commands of many tests, one after the other.

Starting and ending a worker takes 35 ms, which is more than most commands ask of it.  So a pool that closes
leaves an idle worker to the next pool.  That worker then gets the new settings, folder and environment, and
forgets its solvers and its database.  It keeps only the caches that change no result.
"""

import os
import pickle
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final, NamedTuple
from unittest.mock import patch

from tlaverify.kernel.memory import resident
from tlaverify.solvers import pool
from tlaverify.solvers import worker as worker_loop
from tlaverify.solvers.schedule import sqlite_cache, tools
from tlaverify.solvers.schedule.options import RUNNER
from tlaverify.solvers.schedule.task import make_runner
from tlaverify.solvers.worker import Done, Handler, Progress
from tlaverify.solvers.z3_engine import Z3Engine

_MAX_MIB: Final = 300
"""A larger worker ends, because the next command would have less memory than it was promised."""
_GC_THRESHOLD: Final = 4_000_000
"""Allocations between collections.  Most workers reach ``_MAX_MIB`` first, and a new one is cheaper."""
_start, _close = pool.Pool._start, pool.Pool.close
_idle: Final[dict[int, Any]] = {}
"""By its limit of memory, the worker that waits for the next pool."""


class _NextCommand(NamedTuple):
    plan: bytes
    folder: str
    environment: dict[str, str]


def make_handler(plan: tools.Plan) -> Handler:
    """Like ``make_runner``, but the handler also accepts a ``_NextCommand``."""
    vars(worker_loop)["_GC_THRESHOLD"] = _GC_THRESHOLD
    runner = make_runner(plan)

    def handle(message: object, progress: Progress) -> object:
        nonlocal runner
        if not isinstance(message, _NextCommand):
            return runner(message, progress)
        os.chdir(message.folder)
        os.environ.clear()
        os.environ.update(message.environment)
        while tools._ENGINES:  # a shared context would remember the queries of the last command
            if isinstance(engine := tools._ENGINES.pop()[1], Z3Engine):
                engine._library.run(engine._end_sharing)
        sqlite_cache._close_all()  # a relative path now means another cache
        sqlite_cache._unpickle.cache_clear()
        runner = make_runner(pickle.loads(message.plan))
        return None

    return handle


def _start_or_reuse(workers: pool.Pool) -> Any:
    if workers._factory != RUNNER:
        return _start(workers)
    worker = _idle.pop(workers._memory, None)
    if worker is None or not _renew(worker, workers._settings):
        worker = pool._Worker(0, f"{__name__}:make_handler", workers._settings, workers._memory)
        worker.is_reusable = True  # type: ignore[attr-defined]
    vars(worker).update(number=next(workers._numbers), given=0.0)
    workers._workers.append(worker)
    return worker


def _renew(worker: Any, plan: bytes) -> bool:
    try:
        worker.connection.send(_NextCommand(plan, os.getcwd(), dict(os.environ)))  # noqa: PTH109
        if worker.connection.recv() == Done(None):
            return True
    except EOFError, OSError:
        pass
    worker.kill()
    return False


def _close_but_keep_one(workers: pool.Pool) -> None:
    for worker in workers._workers[:1]:
        is_idle = hasattr(worker, "is_reusable") and worker.job is None
        if is_idle and workers._memory not in _idle and (resident(worker.process.pid or 0) or 0) < _MAX_MIB:
            _idle[workers._memory] = workers._workers.pop(0)
    _close(workers)


@contextmanager
def keeping_a_worker() -> Iterator[None]:
    """Inside the ``with``, the pools of this process pass a worker on."""
    if sys.platform != "linux":
        yield
        return
    with (
        patch.multiple(pool.Pool, _start=_start_or_reuse, close=_close_but_keep_one),
        # A forked worker would be a copy of one test, with all that it has patched.
        patch.object(pool, "_start_method", lambda: "forkserver"),
    ):
        yield


def end_idle_workers() -> None:
    while _idle:
        _idle.popitem()[1].kill()
