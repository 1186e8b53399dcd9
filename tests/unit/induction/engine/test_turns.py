"""The scheduler: bounded turns, one budget, and an order that depends only on counted work."""

from collections.abc import Callable
from math import inf

import pytest

from tlaverify.induction.engine.turns import (
    BUDGET,
    BudgetSpent,
    ScheduledJob,
    Scheduler,
    is_overdue,
    limit_seconds,
    suspend_checkpoints,
)
from tlaverify.kernel.meter import METER, Operation, charge, checkpoint


def work(seconds: float, checkpoints: bool = True) -> None:
    for _ in range(round(10 * seconds)):
        charge(Operation.SOLVER_MICROSECOND, 100_000)
        if checkpoints:
            checkpoint()


def finishing(name: str, seconds: float, log: list[str], checkpoints: bool = True) -> Callable[[], bool]:
    def run() -> bool:
        work(seconds, checkpoints)
        log.append(name)
        return True

    return run


def endless(spent: list[float]) -> Callable[[], bool]:
    def run() -> bool:
        seconds = 0.0
        try:
            while True:
                work(0.1)
                seconds += 0.1
        except BudgetSpent:
            spent.append(seconds)
            return False

    return run


def run_all(*jobs: ScheduledJob, budget: float = 1.0) -> None:
    scheduler = Scheduler(budget)
    for job in jobs:
        scheduler.add(job)
    scheduler.run()


def test_a_quick_job_does_not_wait_for_a_long_one() -> None:
    log: list[str] = []
    run_all(
        ScheduledJob(finishing("long", 30, log), "lemmas"), ScheduledJob(finishing("quick", 3, log), "lemmas")
    )
    assert log == ["quick", "long"]


@pytest.mark.parametrize(("shares", "order"), [("lemmas", ["long", "quick"]), ("states", ["quick", "long"])])
def test_jobs_that_share_objects_alternate_only_at_checkpoints(shares: str, order: list[str]) -> None:
    log: list[str] = []
    run_all(
        ScheduledJob(finishing("long", 30, log, checkpoints=False), "lemmas"),
        ScheduledJob(finishing("quick", 1, log), shares),
    )
    assert log == order


def test_a_search_without_checkpoints_ends_although_another_waits_for_its_share() -> None:
    log: list[str] = []
    run_all(
        ScheduledJob(finishing("long", 1.5 * BUDGET, log, checkpoints=False), "lemmas"),
        ScheduledJob(finishing("quick", 1, log), "lemmas"),
    )
    assert "long" not in log


def test_checkpoints_can_be_suspended() -> None:
    log: list[str] = []

    def run() -> bool:
        with suspend_checkpoints():
            return finishing("long", 30, log)()

    run_all(ScheduledJob(run, "lemmas"), ScheduledJob(finishing("quick", 1, log), "lemmas"))
    assert log == ["long", "quick"]


@pytest.mark.parametrize("budget", [0.5, 2])
def test_searches_without_an_answer_share_the_budget_and_end(budget: float) -> None:
    spent: list[float] = []
    run_all(ScheduledJob(endless(spent), "lemmas"), ScheduledJob(endless(spent), "lemmas"), budget=budget)
    assert spent == pytest.approx([budget * BUDGET / 2] * 2, abs=2)


def test_many_hopeless_searches_do_not_starve_a_quick_one() -> None:
    log: list[str] = []
    hopeless = [ScheduledJob(endless([]), "lemmas") for _ in range(40)]
    run_all(*hopeless, ScheduledJob(finishing("quick", 7, log), "lemmas"))
    assert log == ["quick"]


def test_answered_searches_count_for_the_budget() -> None:
    spent: list[float] = []
    run_all(ScheduledJob(endless(spent), "lemmas"), ScheduledJob(finishing("slow", 30, []), "lemmas"))
    assert spent == pytest.approx([BUDGET - 30], abs=3)


def test_a_job_outside_the_budget_is_never_cut_short() -> None:
    log: list[str] = []
    run_all(
        ScheduledJob(endless([]), "lemmas"),
        ScheduledJob(finishing("explored", 500, log), "states", budgeted=False),
    )
    assert log == ["explored"]


def test_a_part_of_a_job_can_have_a_limit_of_its_own() -> None:
    spent: list[float] = []

    def run() -> bool:
        with limit_seconds(4):
            return endless(spent)()

    run_all(ScheduledJob(run, "lemmas"))
    assert spent == pytest.approx([5], abs=1.5)


def test_a_job_without_checkpoints_can_tell_that_its_limit_has_passed() -> None:
    seen: list[bool] = []

    def run() -> None:
        with limit_seconds(4), suspend_checkpoints():
            for seconds in (3, 2):
                work(seconds)
                seen.append(is_overdue())
        seen.append(is_overdue())

    run_all(ScheduledJob(run, "lemmas"))
    assert seen == [False, True, False]


def test_an_interrupt_ends_all_jobs_and_leaves_no_alarm() -> None:
    log: list[str] = []

    def interrupted() -> bool:
        work(2)
        raise KeyboardInterrupt

    def other() -> bool:
        try:
            return finishing("finished", 50, log)()
        finally:
            log.append("cleaned up")

    with pytest.raises(KeyboardInterrupt):
        run_all(ScheduledJob(other, "states"), ScheduledJob(interrupted, "lemmas"))
    assert (log, METER.alarm) == (["cleaned up"], inf)
