"""Run several searches in bounded turns within one budget (ADR 053).

The job with the lowest rank runs next, and a job's rank grows with the work that it has done.  So cheap
answers come first, and a hard question delays an easy one by at most a few turns.  This is "least attained
service" scheduling (Schrage, "The queue M/G/1 with feedback to lower priority queues", 1967).

All work is counted by ``kernel.meter``, and the jobs are coroutines of one thread.  So the order of the
turns, and with it every result, depends neither on the machine nor on the number of workers.
"""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from enum import IntEnum
from itertools import count
from math import inf
from typing import Final, cast

from greenlet import getcurrent, greenlet
from msgspec import Struct

from tlaverify.kernel.meter import METER, SECOND

BUDGET: Final = 60.0
"""The nominal seconds for all searches of a model, at budget 1.  With the exploration, a run has 75."""
_TURN: Final = 3 * SECOND // 2
"""Most proofs without lemmas fit into one turn.  A proof that is not interrupted can share its lemmas."""
_GRACE: Final = SECOND // 10
"""A job that must reach a checkpoint for the sake of another job is looked at again after this much work."""
_LEAST_SHARE: Final = 0.125
"""Each search gets this share of the budget, however many others there are.

A model with many checks would otherwise finish none.
"""


class Cost(IntEnum):
    """The nominal seconds that the next part of a search is expected to take."""

    PLAIN = 0
    WRITTEN = 1
    SEARCH = 2
    PROOF = 3
    FALLBACK = 5
    FULL_PROOF = 7
    LONG_SEARCH = 12


class BudgetSpent(BaseException):
    """The search must end, and report what it has.

    Like KeyboardInterrupt, it passes ``except Exception``.
    """


class ScheduledJob(Struct, frozen=True):
    """Work for the scheduler.

    run        does the work.
    shares     jobs with the same value share objects, so they alternate only at checkpoints.
    rank       maps the nominal seconds that the job has spent to its rank.
    budgeted   whether the job's work counts for the budget.  If not, the job must end by itself.
    on_resume  is called in the job after each pause at a checkpoint.  It may raise an exception to end the
               job.
    least_seconds  the nominal seconds that it gets even if the other jobs have used up the patience.
    extend_patience  returns the nominal seconds by which it may outlast the patience.
    """

    run: Callable[[], object]
    shares: Hashable
    rank: Callable[[float], float] = lambda seconds: seconds
    budgeted: bool = True
    on_resume: Callable[[], None] = lambda: None
    least_seconds: float = 1.0
    extend_patience: Callable[[], float] = lambda: 0.0


class _Coroutine(greenlet):
    """A job and its progress.

    spent     its work in the meter's units, without the current turn.
    expected  the cost that it has announced last.
    queued    orders the jobs of equal rank.
    blocking  whether it is paused between checkpoints, which keeps the jobs that share its objects waiting.
    atomic    whether it is inside ``suspend_checkpoints``.
    deadline  the value of ``spent`` from which it gets BudgetSpent at a checkpoint.
    """

    def __init__(self, job: ScheduledJob, scheduler: Scheduler, queued: int) -> None:
        super().__init__(job.run, scheduler.home)
        self.job: Final = job
        self.scheduler: Final = scheduler
        self.queued = queued
        self.spent = 0
        self.expected: float = Cost.PLAIN
        self.blocking = False
        self.atomic = False
        self.deadline = inf


class Scheduler:
    """Runs jobs until all have ended.  A job may add further jobs.

    budget    multiplies BUDGET.
    patience  the nominal seconds after the last ``note_progress`` at which the searches end.
    head_start  the nominal seconds before the patience begins to run out.
    """

    def __init__(self, budget: float = 1.0, patience: float = inf, head_start: float = 0.0) -> None:
        self._patience: Final = patience * SECOND
        self._last_progress = int(head_start * SECOND)
        self.home: Final = getcurrent()
        self._budget: Final = budget * BUDGET * SECOND
        self._jobs: Final[list[_Coroutine]] = []
        self._tickets: Final = count()
        self._spent = 0
        self._turn_began = 0
        self._unblocking = False
        self._overtime = 0
        """The work of searches beyond their share, on their way to a checkpoint."""

    def add(self, job: ScheduledJob) -> None:
        self._jobs.append(_Coroutine(job, self, next(self._tickets)))

    @property
    def searching(self) -> bool:
        """Whether a budgeted job has not ended."""
        return any(coroutine.job.budgeted for coroutine in self._jobs)

    def run(self) -> None:
        """Run all jobs.  An exception from one of them, such as KeyboardInterrupt, ends the others."""
        outer = METER.alarm, METER.on_alarm
        METER.on_alarm = self._on_alarm
        try:
            while self._jobs:
                if self._is_spent():
                    self._end_searches()
                else:
                    self._take_turn()
        finally:
            METER.alarm = inf
            while self._jobs:
                self._jobs.pop().throw()
            METER.alarm, METER.on_alarm = outer

    def _is_entitled(self, coroutine: _Coroutine) -> bool:
        """Whether the budget allows the job another turn."""
        if not coroutine.job.budgeted:
            return True
        if self._spent - self._last_progress > self._patience + coroutine.job.extend_patience() * SECOND:
            return max(coroutine.spent, self._overtime) < coroutine.job.least_seconds * SECOND
        if self._spent < self._budget:
            return True
        return max(coroutine.spent, self._overtime) < _LEAST_SHARE * self._budget

    def _is_spent(self) -> bool:
        return self.searching and not any(self._is_entitled(c) for c in self._jobs if c.job.budgeted)

    def _end_searches(self) -> None:
        """Raise BudgetSpent in all searches at once, because one may leave shared objects inconsistent."""
        METER.alarm = inf
        for coroutine in [c for c in self._jobs if c.job.budgeted]:
            self._jobs.remove(coroutine)
            try:
                coroutine.throw(BudgetSpent)
            except BudgetSpent:
                continue

    def _take_turn(self) -> None:
        first = min(
            filter(self._is_entitled, self._jobs),
            key=lambda c: (c.job.rank(c.spent / SECOND) + c.expected, c.queued),
        )
        chosen = next((c for c in self._jobs if c.blocking and c.job.shares == first.job.shares), first)
        self._unblocking = chosen is not first
        self._turn_began = METER.spent
        METER.alarm = METER.spent + (0 if self._unblocking else _TURN)
        chosen.blocking = False
        chosen.switch()
        METER.alarm = inf
        used = METER.spent - self._turn_began
        if not self._is_entitled(chosen):
            self._overtime += used
        chosen.spent += used
        chosen.queued = next(self._tickets)
        if chosen.job.budgeted:
            self._spent += used
        if chosen.dead:
            self._jobs.remove(chosen)

    def _on_alarm(self, at_checkpoint: bool) -> None:
        """The turn is over.  Between checkpoints it goes on a little, in the hope of reaching one."""
        at_checkpoint = at_checkpoint and not cast(_Coroutine, getcurrent()).atomic
        grace = _TURN if self._unblocking else _GRACE
        if at_checkpoint or METER.spent >= METER.alarm + grace:
            self.pause(at_checkpoint)

    def pause(self, at_checkpoint: bool) -> None:
        """End the turn of the running job.  Returns in its next turn."""
        coroutine = cast(_Coroutine, getcurrent())
        if coroutine not in self._jobs:  # it has caught BudgetSpent, and must not begin anything new
            raise BudgetSpent
        coroutine.blocking = not at_checkpoint
        self.home.switch()
        if at_checkpoint:
            coroutine.job.on_resume()
            if coroutine.spent >= coroutine.deadline:
                raise BudgetSpent

    def note_progress(self) -> None:
        self._last_progress = max(self._last_progress, self._spent + METER.spent - self._turn_began)
        self._overtime = 0

    def get_share_left(self) -> float:
        return max(0.0, 1 - (self._spent + METER.spent - self._turn_began) / self._budget)

    def measure_work(self, coroutine: _Coroutine) -> int:
        """The work of the running job, including this turn."""
        return coroutine.spent + METER.spent - self._turn_began


def pause(cost: float) -> None:
    """Announce the cost of the next part of a job, and let cheaper work go first.  This is a checkpoint."""
    if isinstance(coroutine := getcurrent(), _Coroutine):
        coroutine.expected = cost
        coroutine.scheduler.pause(at_checkpoint=True)


def pause_if_due() -> None:
    """Pause if the turn is over.  Unlike ``checkpoint``, this also counts inside ``suspend_checkpoints``."""
    if isinstance(coroutine := getcurrent(), _Coroutine) and METER.spent >= METER.alarm:
        coroutine.scheduler.pause(at_checkpoint=True)


@contextmanager
def limit_seconds(seconds: float) -> Iterator[None]:
    """Inside the ``with``, the job gets BudgetSpent at the first pause after this many nominal seconds."""
    coroutine = getcurrent()
    if not isinstance(coroutine, _Coroutine):  # outside a job, nothing pauses
        yield
        return
    before = coroutine.deadline
    coroutine.deadline = min(before, coroutine.scheduler.measure_work(coroutine) + seconds * SECOND)
    try:
        yield
    finally:
        coroutine.deadline = before


@contextmanager
def suspend_checkpoints() -> Iterator[None]:
    """Inside the ``with``, jobs that share objects with this one run only where it pauses by itself."""
    coroutine = getcurrent()
    if not isinstance(coroutine, _Coroutine):
        yield
        return
    before, coroutine.atomic = coroutine.atomic, True
    try:
        yield
    finally:
        coroutine.atomic = before


def note_progress() -> None:
    """Tell the scheduler that an answer has come, or is near."""
    if isinstance(coroutine := getcurrent(), _Coroutine):
        coroutine.scheduler.note_progress()


def is_overdue() -> bool:
    """Whether the running job has spent the seconds of a ``limit_seconds``, so that it should pause soon."""
    coroutine = getcurrent()
    return isinstance(coroutine, _Coroutine) and get_seconds_spent() * SECOND >= coroutine.deadline


def get_share_left() -> float:
    """The share of the budget that remains; 1 outside a job."""
    coroutine = getcurrent()
    return coroutine.scheduler.get_share_left() if isinstance(coroutine, _Coroutine) else 1.0


def get_seconds_spent() -> float:
    """The nominal seconds that the running job has spent; outside a job, those of the whole thread."""
    coroutine = getcurrent()
    work = coroutine.scheduler.measure_work(coroutine) if isinstance(coroutine, _Coroutine) else METER.spent
    return work / SECOND
