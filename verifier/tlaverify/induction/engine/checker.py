"""Prove the obligations that searches generate.  None goes to the solvers twice with the same effort."""

from collections.abc import Callable, Iterator, Sequence
from math import inf
from typing import Final

from tlaverify.check.session.prove import Prover
from tlaverify.kernel.meter import METER, Operation, charge, checkpoint
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.verdict import Unknown
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.module_cache import TrialCache
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import CANCELLED, Result, result_for
from tlaverify.solvers.schedule.run import nominal_microseconds
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

_QUICK_BATCH: Final = 32
_LONG_BATCH: Final = 4
"""The obligations between two checkpoints.  With the whole portfolio, each can take several seconds.

They must not depend on the number of workers, or the order of the turns would.
"""


class Checker:
    """Remembers the results of a prover by the digests of the obligations.

    cache   keeps the results for later runs.
    on_ask  is called with each result that needed a solver.
    """

    def __init__(
        self,
        prover: Prover,
        cache: SqliteCache | None = None,
        on_ask: Callable[[Result], None] = lambda _: None,
    ) -> None:
        self._on_ask: Final = on_ask
        self._failed_searches: Final[set[tuple[str, str]]] = set()
        self._stored: Final = None if cache is None else TrialCache(cache)
        self.prover: Final = prover
        self._proofs: Final[dict[str, Result]] = {}
        self._results: Final[dict[tuple[str, Options], Result]] = {}

    def recall(self, obligation: Obligation, options: Options, any_effort: bool = True) -> Result | None:
        """The obligation's result from an earlier question; None if the solvers would have to be asked.

        any_effort  whether a proof counts that was found with other options.
        """
        if obligation.omitted or obligation.refused:  # the digest does not cover these marks
            return None
        digest = obligation_digest(obligation)
        found = (self._proofs.get(digest) if any_effort else None) or self._results.get((digest, options))
        if found is None:
            return None
        return result_for(obligation, found.verdict, found.attempts, work=found.work)

    def remember(self, obligation: Obligation, options: Options, result: Result) -> None:
        """Record a result.  A proof of another obligation would become an Error when it is used."""
        if not (obligation.omitted or obligation.refused):
            digest = obligation_digest(obligation)
            self._results[digest, options] = result
            if result.proved:
                self._proofs[digest] = result

    def search_unless_failed[T](self, name: str, obligation: Obligation, search: Callable[[], T]) -> T | None:
        """Run a deterministic search about the obligation, unless it has found nothing before."""
        key, options = (name, obligation_digest(obligation)), self.prover.options
        if key in self._failed_searches or (
            self._stored and self._stored.has_failed(name, obligation, options)
        ):
            return None
        if found := search():
            return found
        self._failed_searches.add(key)
        if self._stored is not None:
            self._stored.keep_failure(name, obligation, options)
        return None

    def stream_results(
        self, obligations: Sequence[Obligation], options: Options, any_effort: bool = True
    ) -> Iterator[tuple[int, Result]]:
        """Yield the index and the result of each obligation as soon as it is known.

        Raises KeyboardInterrupt, and what ``kernel.meter.checkpoint`` raises.
        """
        new = []
        for index, obligation in enumerate(obligations):
            if (result := self.recall(obligation, options, any_effort)) is None:
                new.append(index)
            else:
                yield index, result
        for batch in _split_into_batches(new, options):
            failed = False
            for number, result in self._ask([obligations[i] for i in batch], options):
                if result.verdict != Unknown(CANCELLED):
                    self.remember(obligations[batch[number]], options, result)
                failed |= not result.proved
                yield batch[number], result
            # Only failures take long, and a proof that is not paused can share its lemmas sooner.
            if failed and options.portfolio != "first":
                checkpoint()

    def _ask(self, obligations: Sequence[Obligation], options: Options) -> Iterator[tuple[int, Result]]:
        """Ask the cache, and then the solvers."""
        new, saved = [], 0
        for index, obligation in enumerate(obligations):
            if self._stored is not None and (result := self._stored.find(obligation, options)):
                saved += nominal_microseconds(result)
                yield index, result
            else:
                new.append(index)
        goals = [Goal(obligations[index], self.prover.pool.token) for index in new]
        if goals:
            for number, result in self.prover.results(goals, options):
                if self._stored is not None:
                    self._stored.keep(goals[number].obligation, options, result)
                yield new[number], result
                self._on_ask(result)
        if saved:  # the cache saves time but no budget, so that it does not change the turns
            charge(Operation.SOLVER_MICROSECOND, saved)

    def check(
        self, obligations: Sequence[Obligation], options: Options, any_effort: bool = True
    ) -> list[Result]:
        """Like ``stream_results``, in the order of the obligations."""
        found = dict(self.stream_results(obligations, options, any_effort))
        return [found[index] for index in range(len(obligations))]


def _split_into_batches(indices: list[int], options: Options) -> Iterator[list[int]]:
    """Split a question, so that a turn can end between the parts.  Without a scheduler it stays whole."""
    size = len(indices)
    if METER.alarm < inf:
        size = _LONG_BATCH if options.portfolio == "default" and options.budget >= 1 else _QUICK_BATCH
    for start in range(0, len(indices), max(size, 1)):
        yield indices[start : start + size]
