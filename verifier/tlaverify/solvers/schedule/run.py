"""Prove many obligations with worker processes."""

from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from contextlib import closing, nullcontext
from functools import partial
from heapq import heappop, heappush
from typing import Any, Final, cast

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Error, Omitted, Unknown, Verdict, prove_trivial
from tlaverify.solvers.pool import WorkerJob
from tlaverify.solvers.schedule.calls import CallJob, WorkerCall
from tlaverify.solvers.schedule.job import Goal, ObligationJob
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import INTERRUPTED, STOPPED, Result, RunResult, result_for
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.tally import Tally
from tlaverify.solvers.schedule.tools import Plan, plan_of
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_MICROSECONDS_PER_ATTEMPT = 10_000
"""``Result.work`` leaves out the fixed cost of an attempt: messages, and a new solver context."""
_SECONDS_PER_WORK = 1.6
"""``Result.work`` underrates the encoder, which takes half of the time of the short queries of a search."""
_MAX_WORK: Final = 0.8
_MAX_WORK_PER_ANSWER: Final = 0.25
"""``Result.work`` overrates very long texts, so it counts only up to the sum of these."""


def run(
    obligations: Sequence[Obligation],
    options: Options | None = None,
    on_result: Callable[[Result], None] | None = None,
    cache: SqliteCache | None = None,
    expected: Mapping[str, float] | None = None,
    pool: WorkerPool | None = None,
    *,
    in_rounds: bool = False,
) -> RunResult:
    """Try to prove each obligation; return the results in the order given.

    on_result is called in this process, once for each obligation, as soon as its verdict is known.  The order
    depends on timing.  An exception that it raises stops the run.
    cache is pickled to the workers.  They look up an outcome there before they run a query.
    expected holds the seconds that each obligation took last time, by id.  The longest ones start first;
    verdicts do not depend on it.
    pool provides the worker processes.  They keep running after a run that ends normally.
    in_rounds gives each round of the portfolio to all obligations before the next.  No verdict depends on it.
    Encoding and solving happen in the workers.
    KeyboardInterrupt does not escape: the result has ``interrupted`` set and contains what was finished.
    Raises ValueError for invalid options (unknown solver or portfolio, jobs < 1).
    """
    chosen = options or Options()
    seconds = expected or {}
    order = sorted(range(len(obligations)), key=lambda n: -seconds.get(obligations[n].id, 0.0))
    found: dict[int, Result] = {}
    paused: dict[int, Result] = {}
    stopped = False
    interrupted = False

    def on_pause(number: int, result: Result) -> None:
        paused[order[number]] = result

    with nullcontext(pool) if pool else WorkerPool(chosen, cache) as lent:
        workers = lent.workers()
        earlier_restarts = workers.restarts
        goals = (Goal(obligations[n], lent.token, tally=Tally() if in_rounds else None) for n in order)
        try:
            with closing(_results(goals, lent, plan_of(chosen, cache), on_pause)) as arriving:
                for number, result in arriving:
                    found[order[number]] = result
                    if on_result is not None:
                        on_result(result)
                    if stopped := chosen.fail_fast and not result.proved:
                        break
        except KeyboardInterrupt:
            interrupted = True
    not_run = Unknown(INTERRUPTED if interrupted else STOPPED)
    for index, obligation in enumerate(obligations):
        if index not in found:
            so_far = paused.get(index) if interrupted else None
            found[index] = so_far or result_for(obligation, immediate_verdict(obligation) or not_run)
    kept = tuple(found[index] for index in sorted(found))
    if not interrupted:
        charge(Operation.SOLVER_MICROSECOND, sum(map(nominal_microseconds, kept)))
    return RunResult(kept, interrupted, stopped, workers.restarts - earlier_restarts)


def run_or_raise(
    obligations: Sequence[Obligation],
    options: Options,
    cache: SqliteCache | None = None,
    pool: WorkerPool | None = None,
) -> tuple[Result, ...]:
    """Return the results of ``run``, but raise KeyboardInterrupt after Ctrl-C.

    For callers that draw conclusions from the results: an interrupted run says nothing about the obligations.
    """
    outcome = run(obligations, options, cache=cache, pool=pool)
    if outcome.interrupted:
        raise KeyboardInterrupt
    return outcome.results


def immediate_verdict(obligation: Obligation) -> Verdict | None:
    """Return the verdict if it needs no worker, otherwise None."""
    if obligation.refused:
        return Error(obligation.refused, reported=True)
    if obligation.omitted:
        return Omitted()
    return prove_trivial(obligation)


def results(
    goals: Iterable[Goal], pool: WorkerPool, options: Options, cache: SqliteCache | None = None
) -> Iterator[tuple[int, Result]]:
    """Yield each goal's index (from 0) and result as soon as it is known; the order depends on timing.

    ``goals`` is read only when a worker is free.  So it may be endless, or depend on earlier results.
    Options and cache are as for ``run``.  Stopping the iteration early ends the workers of ``pool``.  To keep
    them, cancel the goals' tokens and iterate to the end.
    """
    work = 0
    with closing(_results(goals, pool, plan_of(options, cache))) as arriving:
        for number, result in arriving:
            work += nominal_microseconds(result)
            yield number, result
    charge(Operation.SOLVER_MICROSECOND, work)  # only now are the workers free for another search


def nominal_microseconds(result: Result) -> int:
    """The nominal work of the encoder and the solvers."""
    answers = sum(attempt.outcome is not None for attempt in result.attempts)
    work = min(result.work, _MAX_WORK + _MAX_WORK_PER_ANSWER * answers)
    return round(1e6 * _SECONDS_PER_WORK * work) + _MICROSECONDS_PER_ATTEMPT * len(result.attempts)


def _results(
    goals: Iterable[Goal],
    pool: WorkerPool,
    plan: Plan,
    on_pause: Callable[[int, Result], None] = lambda *_: None,
) -> Generator[tuple[int, Result]]:
    """Yield each goal's index and result as soon as it is known.  A paused goal waits for all others."""
    own = None if plan == pool.plan else plan
    workers = pool.workers()
    sender = pool.sender
    paused: list[tuple[int, int, ObligationJob]] = []
    ready: list[tuple[int, Result]] = []

    def jobs() -> Iterator[WorkerJob | None]:
        for number, goal in enumerate(goals):
            verdict = immediate_verdict(goal.obligation)
            if verdict is None:
                yield ObligationJob(number, goal, sender, own)
            else:
                ready.append((number, result_for(goal.obligation, verdict)))
        while True:
            yield heappop(paused)[-1] if paused else None

    try:
        for job in workers.run(jobs()):
            while ready:
                yield ready.pop(0)
            done = cast(ObligationJob, job)
            result = done.result()
            if done.paused_after:
                heappush(paused, (done.paused_after, done.index, done))
                on_pause(done.index, result)
            else:
                pool.note_failures(result)
                yield done.index, result
        yield from ready
    except BaseException:  # the workers may still be busy, also if the caller stops early
        pool.close()
        raise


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
