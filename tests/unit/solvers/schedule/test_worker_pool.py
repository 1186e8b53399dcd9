"""Workers that several runs share: the same processes, each run's own orders, and none left behind."""

import multiprocessing
import os
import signal
import sys
import threading
from collections.abc import Callable

import pytest

from tlaverify.kernel.sequent import Obligation
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run, run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool

Make = Callable[..., Obligation]
Settings = Callable[..., Options]


def processes() -> set[int | None]:
    return {child.pid for child in multiprocessing.active_children()}


def test_runs_share_the_processes(obligation: Make, options: Settings) -> None:
    before = processes()
    with WorkerPool(options(jobs=2)) as pool:
        goals = [obligation("smt: (assert false)", f"o{n}") for n in range(4)]
        assert all(r.proved for r in run(goals, options(jobs=2), pool=pool).results)
        first = processes()
        assert first - before
        assert all(r.proved for r in run(goals, options(jobs=2), pool=pool).results)
        assert processes() == first
    assert processes() <= before


def test_a_run_with_other_options_is_done_by_them_alone(obligation: Make, options: Settings) -> None:
    """What only the encoding beta proves is proved by the run that may use it, on the same processes."""
    goal = obligation("only beta: (assert false)")
    with WorkerPool(options(jobs=1)) as pool:
        batch = [
            run([goal], options(jobs=1, **more), pool=pool).results[0]
            for more in ({}, {"encodings": ("alpha",)}, {})
        ]
    assert [r.proved for r in batch] == [True, False, True]
    assert {a.encoding.split("/")[0] for a in batch[1].attempts} == {"alpha"}


def test_workers_that_are_started_ahead_serve_the_first_run(obligation: Make, options: Settings) -> None:
    before = processes()
    with WorkerPool(options(jobs=1)) as pool:
        pool.ahead()
        started = processes() - before
        assert len(started) == 1
        assert run([obligation("smt: (assert false)")], options(jobs=1), pool=pool).results[0].proved
        assert processes() - before == started
    assert processes() <= before


def test_beside_other_threads_workers_start_with_the_present_environment(
    obligation: Make, options: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Then they are forked from a process that may have been started long before."""
    over = threading.Event()
    other = threading.Thread(target=over.wait)
    other.start()
    try:
        for value in ("one", "two"):
            monkeypatch.setenv("TLAVERIFY_TRIED", value)
            assert run([obligation(f"variable: TLAVERIFY_TRIED={value}")], options(jobs=1)).results[0].proved
    finally:
        over.set()
        other.join()


@pytest.mark.skipif(sys.platform == "win32", reason="signals")
def test_ctrl_c_is_nothing_to_a_worker_that_is_just_starting(obligation: Make, options: Settings) -> None:
    before = processes()
    with WorkerPool(options(jobs=1)) as pool:
        pool.ahead()
        started = processes() - before
        for pid in started:
            assert pid is not None
            os.kill(pid, signal.SIGINT)
        found = run([obligation("smt: (assert false)")], options(jobs=1), pool=pool)
        assert found.results[0].proved and found.restarts == 0
        assert processes() - before == started


@pytest.mark.skipif(sys.platform == "win32", reason="signals")
def test_run_or_raise_raises_after_ctrl_c(obligation: Make, options: Settings) -> None:
    def stop(result: Result) -> None:
        os.kill(os.getpid(), signal.SIGINT)

    goals = [obligation("smt: (assert false)", f"o{n}") for n in range(3)]
    with WorkerPool(options(jobs=1)) as pool:
        assert run(goals, options(jobs=1), stop, pool=pool).interrupted
        assert all(r.proved for r in run_or_raise(goals, options(jobs=1), pool=pool))

        class Interrupting(list[Obligation]):
            def __getitem__(self, index: object) -> Obligation:  # type: ignore[override]
                raise KeyboardInterrupt

        with pytest.raises(KeyboardInterrupt):
            run_or_raise(Interrupting(goals), options(jobs=1), pool=pool)


def test_a_stopped_run_leaves_no_busy_worker(obligation: Make, options: Settings) -> None:
    before = processes()
    goals = [obligation("smt: (assert true)", f"o{n}") for n in range(4)]
    with WorkerPool(options(jobs=2)) as pool:
        outcome = run(goals, options(jobs=2, fail_fast=True), pool=pool)
        assert outcome.stopped and processes() <= before
        assert run([obligation("smt: (assert false)")], options(jobs=2), pool=pool).results[0].proved

    def surprise(_: Result) -> None:
        raise LookupError

    with WorkerPool(options(jobs=2)) as pool:
        with pytest.raises(LookupError):
            run(goals, options(jobs=2), surprise, pool=pool)
        assert processes() <= before


def test_options_that_make_no_sense_are_reported_at_the_first_use(options: Settings) -> None:
    with WorkerPool(options(jobs=0)) as pool, pytest.raises(ValueError, match="jobs"):
        pool.ahead()
