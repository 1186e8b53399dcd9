"""Ask the solver portfolio many small queries within one budget."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import compress
from typing import Final

from tlaverify.check.session.prove import Prover
from tlaverify.explain.refute import Refutation
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.engine.effort import Effort
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Refuted, is_temporal_encoding
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.portfolio import probing
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_QUERY_OVERHEAD_SECONDS: Final = 0.02
"""Fixed cost of a query in nominal seconds, added to the solver's work.

Encoding an easy query takes longer than solving it.
"""
_CACHED_COST_FRACTION: Final = 0.1
"""Fraction of the fixed cost that is charged for a query whose answer is already known.

If it were free, a loop over known queries would never end.
"""

MIN_FACTOR: Final = 0.05
"""Even a trivial query needs some resources for reading its axioms."""
_WORK_MARGIN: Final = 3.0
"""A query that resembles a proved query gets this multiple of that query's work, at least MIN_FACTOR.

The work varies even between similar queries.
"""


_TIMEOUT_SECONDS: Final = 15.0
"""Timeout of a query in seconds. Z3's resource limit does not count work on large nonlinear products."""


class OutOfBudget(Exception):
    """The budget for the search is used up."""


TYPED: Final = Effort("probe", 1.0, ("typed-def",))
"""The first effort to try. This encoding proves most goals; the others cost far more on long formulas."""
SHALLOW: Final = Effort("shallow", 1.0, ("typed-def",))
QUICK: Final = Effort("probe", 0.25)
BRIEF: Final = Effort("probe", 0.5)
WHOLE: Final = Effort("probe", 1.0)
LONG: Final = Effort("search", 1.0)
"""Growing efforts.  Most queries of a search fail, so a guess gets less than a likely goal."""
_LONG_TYPED_FACTOR: Final = 2.5
"""The budget of the typed encoding in LONG, as a multiple of that in TYPED."""
_TEMPORAL: Final = Effort("probe", MIN_FACTOR, ("uninterpreted",))
"""Minimal effort, for goals that the temporal decision procedure proves without a solver."""


class BudgetedProver:
    """Proves obligations within one budget.

    budget  nominal seconds of solver work for all queries together; ``spent`` is what they have used.
    kept    the part of the budget that is reserved for later.
    """

    def __init__(
        self, options: Options, pool: WorkerPool, budget: float, cache: SqliteCache | None = None
    ) -> None:
        self._options: Final = replace(probing(options), timeout=options.timeout or _TIMEOUT_SECONDS)
        self._checker: Final = Checker(Prover(options, cache, pool))
        self.budget: Final = budget
        self.spent = 0.0
        self.kept = 0.0

    @contextmanager
    def limit_share(self, share: float) -> Iterator[None]:
        """Inside the ``with``, raise OutOfBudget once this share of the whole budget has been spent."""
        kept = self.kept
        self.kept = max(kept, self.budget * (1 - share) - self.spent)
        try:
            yield
        finally:
            self.kept = kept

    def check(self, obligations: Sequence[Obligation], effort: Effort) -> list[Result]:
        """The results, whose work includes the fixed cost of a query.  Raises OutOfBudget if none is left."""
        results = self._compute_results(obligations, effort)
        return [replace(result, work=result.work + _QUERY_OVERHEAD_SECONDS) for result in results]

    def decide(self, obligation: Obligation) -> Effort | Refutation | None:
        """Return the effort that proved the obligation, a small counterexample, or None."""
        (result,) = self._compute_results([obligation], LONG, REFUTER)
        found = result.verdict.counterexample if isinstance(result.verdict, Refuted) else None
        return found if isinstance(found, Refutation) else _choose_effort_for_similar(result, LONG)

    def prove(self, obligation: Obligation, effort: Effort) -> Effort | None:
        """Return the effort that proved the obligation (usually less than ``effort``), or None."""
        return _choose_effort_for_similar(self._compute_results([obligation], effort)[0], effort)

    def prove_by_solver(self, obligation: Obligation) -> Effort | None:
        """Like ``prove`` with the effort QUICK, but without proofs by the temporal decision procedure."""
        result = self._compute_results([obligation], QUICK)[0]
        by_rules = result.attempts and is_temporal_encoding(result.attempts[-1].encoding)
        return None if by_rules else _choose_effort_for_similar(result, QUICK)

    def _compute_results(
        self, obligations: Sequence[Obligation], effort: Effort, refuter: str = ""
    ) -> list[Result]:
        if not obligations:
            return []
        if self.spent >= self.budget - self.kept:
            raise OutOfBudget
        options = replace(effort.apply(self._options), refuter=refuter, trial=True)
        # A proof with other options would mislead ``_choose_effort_for_similar``.
        is_new = [self._checker.recall(o, options, any_effort=False) is None for o in obligations]
        results = self._checker.check(obligations, options, any_effort=False)
        self.spent += _QUERY_OVERHEAD_SECONDS * max(sum(is_new), _CACHED_COST_FRACTION)
        self.spent += sum(result.work for result in compress(results, is_new))
        return results


def _choose_effort_for_similar(result: Result, effort: Effort) -> Effort | None:
    """The effort for similar obligations: the encoding that succeeded, and a multiple of the work it took."""
    if not result.proved:
        return None
    last = result.attempts[-1] if result.attempts else None
    if last is None or last.outcome is None or not last.digest:
        return effort
    if is_temporal_encoding(last.encoding):
        return _TEMPORAL
    share = last.outcome.resources / last.budget if last.budget else 1.0
    factor = effort.factor * min(1.0, max(MIN_FACTOR, _WORK_MARGIN * share))
    encodings = (last.encoding.partition("/")[0],)
    # the counterexample search takes long to fail
    if effort.portfolio == LONG.portfolio and last.name == "typed":
        return Effort(TYPED.portfolio, _LONG_TYPED_FACTOR * factor, encodings)
    return Effort(effort.portfolio, factor, encodings)
