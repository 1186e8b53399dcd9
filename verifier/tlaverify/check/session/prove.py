"""Prove obligations interactively: many questions, small or large, to the same workers.

    with Prover(options) as prover:
        for number, result in prover.results(goals):   # as they come; a goal's token cancels it alone
            ...
        prover.proved(obligations)                     # whether each is proved

A variant of an obligation (``replace`` with other hypotheses or another goal) is an independent
obligation.  Its result says nothing about the original.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool
lazy from tlaverify.kernel.sequent import Obligation
lazy from tlaverify.solvers.schedule.job import Goal
lazy from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.solvers.schedule.run import results
lazy from tlaverify.solvers.schedule.sqlite_cache import SqliteCache


class Prover:
    """Proves obligations.  Use it as a context manager: leaving it ends the workers.

    Only one question may be active: iterate over all results before asking the next one.  Any thread may
    cancel tokens at any time.
    """

    def __init__(
        self, options: Options, cache: SqliteCache | None = None, pool: WorkerPool | None = None
    ) -> None:
        """options, cache: as for ``schedule.run.run``; pool: workers of the caller, which keep running."""
        self.options: Final = options
        self.cache: Final = cache
        self.pool: Final = pool or WorkerPool(options, cache)
        self._own: Final = pool is None

    def __enter__(self) -> Prover:
        return self

    def __exit__(self, *_: object) -> None:
        if self._own:
            self.pool.close()

    def results(self, goals: Iterable[Goal], options: Options | None = None) -> Iterator[tuple[int, Result]]:
        """Yield each goal's index (from 0) and result as soon as it is known.

        ``goals`` is read only when a worker is free.  The result of a cancelled goal is ``Unknown``.
        options  replace those of the Prover for this question.
        Raises ValueError for invalid options.
        """
        return results(goals, self.pool, options or self.options, self.cache)

    def proved(self, obligations: Iterable[Obligation], options: Options | None = None) -> list[bool]:
        """Whether each obligation is proved, in the order given."""
        results = dict(self.results((Goal(o) for o in obligations), options))
        return [results[number].proved for number in range(len(results))]


class CancellableProver(Prover):
    """Turns the cancellation of its pool's token into a KeyboardInterrupt, which ends a search."""

    def results(self, goals: Iterable[Goal], options: Options | None = None) -> Iterator[tuple[int, Result]]:
        token = self.pool.token
        for result in super().results((replace(goal, token=token) for goal in goals), options):
            if token is not None and token.cancelled:
                raise KeyboardInterrupt
            yield result
