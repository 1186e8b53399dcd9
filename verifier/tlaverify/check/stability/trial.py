"""Trials: the portfolio runs on one obligation with variants of its queries and of the solver.

The result of a variant is a ``Trial``, never a verdict, because a mutant is not the query itself.  So this
module never calls ``kernel.verdict.prove``, and treats every query as not exact.

``make_trier`` is the factory that ``solvers.worker`` calls in the child process.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from typing import Final, cast

from tlaverify.check.stability.mutants import rename_symbols, shuffle_assertions
from tlaverify.encodings.encode import NotApplicable
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Answer, Error, Outcome, Proved, Query, Unknown, Verdict
from tlaverify.solvers.schedule.result import Attempt
from tlaverify.solvers.schedule.task import ENCODER_TIMEOUT_S, PortfolioRun, Report
from tlaverify.solvers.schedule.tools import Plan, Tools
from tlaverify.solvers.schedule.wire import PackedObligation, Receiver
from tlaverify.solvers.worker import Progress


class Mutation(Enum):
    """The kind of change in a variant. RESEED, SHUFFLE and RENAME come from the tool Mariposa."""

    ORIGINAL = "original"
    RESEED = "reseed"
    SHUFFLE = "shuffle"
    RENAME = "rename"
    VERSION = "version"


@dataclass(frozen=True, slots=True)
class Variant:
    """One variant of an obligation's queries.

    number   the number of the mutant within its kind, from 1; 0 for the original and for solver versions.
    version  the version of Z3, as Z3 reports it; empty for the installed one.
    """

    mutation: Mutation
    number: int = 0
    version: str = ""

    def __str__(self) -> str:
        if self.mutation is Mutation.VERSION:
            return f"Z3 {self.version}"
        return f"{self.mutation.value} {self.number}" if self.number else self.mutation.value


@dataclass(frozen=True, slots=True)
class Trial:
    """The result of the portfolio under one variant.

    solved  all queries of an encoding were unsatisfiable.
    by      the pass that solved it; empty if none did.
    units   the resource units that each solver used, over all passes.
    share   the largest fraction of its budget that an unsat query used; near 1, the budget almost ran out.
    error   a bug in this program that prevented an answer.
    """

    variant: Variant
    solved: bool
    by: str = ""
    units: tuple[tuple[str, int], ...] = ()
    share: float = 0.0
    error: str = ""

    def used(self, solver: str) -> int:
        """The resource units that ``solver`` used."""
        return dict(self.units).get(solver, 0)


@dataclass(frozen=True, slots=True)
class TrialTask:
    """An obligation and its variants; ``prior`` are the completed attempts at the first variant."""

    message: PackedObligation
    variants: tuple[Variant, ...]
    prior: tuple[Attempt, ...] = ()


@dataclass(frozen=True, slots=True)
class VariantFinished:
    """Progress message: a variant is finished."""

    trial: Trial


def make_trier(plan: Plan) -> Callable[[object, Progress], object]:
    """The handler of TrialTasks for one worker process.  It reports each result as progress."""
    receiver = Receiver()
    own = Tools(plan)

    def handle(message: object, progress: Progress) -> object:
        task = cast(TrialTask, message)
        obligation = receiver.unpack(task.message)
        queries = _Queries(own)
        prior = task.prior
        for variant in task.variants:
            tools = _MutantTools(plan, variant, queries)
            trial = trial_of(variant, PortfolioRun(tools, obligation, prior, progress).run())
            progress(VariantFinished(trial), ENCODER_TIMEOUT_S)
            prior = ()
        return None

    return handle


_SOLVED: Final = Unknown("all queries of an encoding are unsatisfiable, under a variant")


def trial_of(variant: Variant, report: Report) -> Trial:
    """The Trial of a variant whose portfolio run gave ``report``."""
    units: dict[str, int] = {}
    share = 0.0
    for attempt in report.attempts:
        outcome = attempt.outcome
        if attempt.digest and outcome is not None:
            units[attempt.solver] = units.get(attempt.solver, 0) + outcome.resources
            if outcome.answer is Answer.UNSAT and attempt.budget:
                share = max(share, outcome.resources / attempt.budget)
    solved = report.verdict == _SOLVED or isinstance(report.verdict, Proved)
    by = report.attempts[-1].name if solved and report.attempts else ""
    error = report.verdict.reason if isinstance(report.verdict, Error) else ""
    return Trial(variant, solved, by, units=tuple(sorted(units.items())), share=share, error=error)


class _Queries:
    """An obligation's original queries, encoded once for all variants."""

    def __init__(self, tools: Tools) -> None:
        self._tools: Final = tools
        self._made: Final[dict[str, tuple[Query, ...] | Exception]] = {}

    def of(self, obligation: Obligation, strategy: str) -> tuple[Query, ...]:
        """The queries.  Raises the encoder's exceptions."""
        if strategy not in self._made:
            try:
                self._made[strategy] = self._tools.encode(obligation, strategy)
            except Exception as problem:
                self._made[strategy] = problem
        made = self._made[strategy]
        if isinstance(made, Exception):
            raise made
        return made


class _MutantTools(Tools):
    """Tools that replace queries by their mutants, and never make a proof."""

    def __init__(self, plan: Plan, variant: Variant, queries: _Queries) -> None:
        super().__init__(_plan_for(variant, plan))
        self._variant: Final = variant
        self._queries: Final = queries

    def encode(self, obligation: Obligation, strategy: str) -> tuple[Query, ...]:
        queries = self._queries.of(obligation, strategy)
        if not all(query.exact for query in queries):
            raise NotApplicable("the encoding is not exact")
        return tuple(_mutate_query(query, self._variant) for query in queries)

    def decide(self, obligation: Obligation) -> object:
        found = super().decide(obligation)
        return (
            tuple(_mutate_query(query, self._variant) for query in found)
            if isinstance(found, tuple)
            else found
        )

    def conclude(self, answered: Sequence[tuple[Query, Outcome]], budget: str) -> Verdict:
        return _SOLVED


def _plan_for(variant: Variant, plan: Plan) -> Plan:
    """The plan with the variant's seed."""
    if variant.mutation is Mutation.RESEED:
        plan = replace(plan, seed=plan.seed + variant.number)
    return plan


def _mutate_query(query: Query, variant: Variant) -> Query:
    text = query.text
    if variant.mutation is Mutation.SHUFFLE:
        text = shuffle_assertions(text, variant.number)
    elif variant.mutation is Mutation.RENAME:
        text = rename_symbols(text, variant.number)
    return replace(query, text=text)
