"""The job that proves one obligation. It survives the death of its worker."""

from collections.abc import Callable
from typing import Final, cast

from msgspec import Struct

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Cause, Error, Unknown, Verdict
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.hinted import HINT
from tlaverify.solvers.schedule.result import CANCELLED, Attempt, Result, result_for
from tlaverify.solvers.schedule.tally import Tally
from tlaverify.solvers.schedule.task import Report, Task, cost
from tlaverify.solvers.schedule.tools import Plan
from tlaverify.solvers.schedule.wire import Sender, pickle_message
from tlaverify.solvers.schedule.words import record_death, summary

MAX_DEATHS: Final = 8
"""An obligation is given up after this many workers have died while proving it."""


class Goal(Struct, frozen=True, eq=False):
    """An obligation to prove.

    token  cancels the work on it; the verdict is then ``Unknown``.
    began  called when a worker gets the obligation, in the thread that reads the results.
    prior  the attempts made already.
    tally  if given, the passes go on from it, one round at a time.
    """

    obligation: Obligation
    token: Cancellation | None = None
    began: Callable[[], None] | None = None
    prior: tuple[Attempt, ...] = ()
    tally: Tally | None = None


class ObligationJob:
    """The pool's job for one obligation.  It keeps the attempts of workers that have died.

    If a round ends without a verdict, the job is paused, and can be given to the pool again.
    """

    def __init__(self, index: int, goal: Goal, sender: Sender, plan: Plan | None) -> None:
        self.index: Final = index
        self._plan: Final = plan
        self._goal: Final = goal
        self._sender: Final = sender
        self._prior: list[Attempt] = [*goal.prior]
        self._tally = goal.tally
        self._current: Attempt | None = None
        self._again: Attempt | None = None
        self._worker = 0
        self._deaths = 0
        self._report: Report | None = None

    def result(self) -> Result:
        """That of a paused job has no attempts, so that no cache takes it for the last word."""
        report = self.report()
        attempts = report.tally.attempts if report.tally else report.attempts
        return result_for(
            self._goal.obligation,
            report.verdict,
            report.attempts,
            encode_seconds=report.encode_seconds,
            solver_seconds=sum(a.outcome.seconds for a in attempts if a.outcome is not None and not a.cached),
            parts=report.parts,
            work=report.work,
            hint=report.hint,
        )

    @property
    def paused_after(self) -> int:
        """The number of passes that have failed; 0 if the job has ended."""
        return tally.passes if (tally := self.report().tally) else 0

    def report(self) -> Report:
        return self._report or Report(Error("internal error: no verdict"), tuple(self._prior), 0.0)

    @property
    def cancelled(self) -> bool:
        return self._goal.token is not None and self._goal.token.cancelled

    def message(self, worker: int) -> bytes:
        if not self._worker and self._goal.began is not None:
            self._goal.began()
        self._worker = worker
        try:
            message = self._sender.pack(self._goal.obligation, worker)
            return pickle_message(Task(message, tuple(self._prior), self._plan, self._tally))
        except Exception:
            self._sender.forget(worker)
            raise

    def progressed(self, event: object) -> None:
        attempt = cast(Attempt, event)
        self._current = None if attempt.has_ended else attempt
        if attempt.has_ended:
            self._prior.append(attempt)

    def finished(self, reply: object) -> None:
        self._report = cast(Report, reply)
        if self._report.tally is not None:
            self._tally = self._report.tally
            self._prior = []
            self._current = None

    def failed(self, summary: str) -> None:
        self._sender.forget(self._worker)
        self._give_up(Error(f"internal error: {summary}"))

    def died(self, cause: Cause, reason: str) -> bool:
        self._sender.forget(self._worker)
        if self.cancelled:
            self._give_up(Unknown(CANCELLED))
            return False
        if cause is Cause.NONE and self._current is not None and self._current != self._again:
            # Another process may have killed the worker for reasons of its own: repeat the attempt once.
            self._again, self._current = self._current, None
            return True
        self._deaths += 1
        if self._current is None:
            # The worker died while it used hints, which it does not announce, or between two attempts.  The
            # next one uses no hints.  There is nothing else to skip, so the number of repetitions is limited.
            if self._deaths > 2:
                self._give_up(Unknown(f"the worker crashed: {reason}"))
                return False
            self._prior.append(record_death(Attempt(HINT, HINT), cause, reason))
            return True
        self._prior.append(record_death(self._current, cause, reason))
        self._current = None
        if self._deaths >= MAX_DEATHS:
            self._give_up(Unknown(summary(self._attempts)))
            return False
        return True

    @property
    def _attempts(self) -> tuple[Attempt, ...]:
        return (*(self._tally.attempts if self._tally else ()), *self._prior)

    def _give_up(self, verdict: Verdict) -> None:
        work = sum(cost(a, load_driver(a.solver)) for a in self._attempts if a.digest)
        self._report = Report(verdict, self._attempts, 0.0, work=work)
