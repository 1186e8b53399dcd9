"""Try to derive FALSE from some facts of a premise.  That is the evidence that they have no example."""

from collections.abc import Sequence
from typing import Final

from tlaverify.check.session.vacuity.consistency import ask_quickly
from tlaverify.explain.counterexample.finite_search import as_formula
from tlaverify.explain.vacuity.assumptions import with_boundary_cases
from tlaverify.kernel.sequent import Hypothesis, Obligation, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.solvers.minimal import shrink
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.portfolio import load_portfolio
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_SHARES: Final = (0.1, 0.3, 1.0)
"""The shares of the portfolio's budget for a thorough search.  It gets as much work as the proof took."""


class Refuter:
    """Its methods raise KeyboardInterrupt.

    work  the nominal seconds of the hardest proof step; 0 if that is not known.
    """

    def __init__(self, options: Options, pool: WorkerPool | None, work: float) -> None:
        self._options: Final = options
        self._pool: Final = pool
        self._answers: Final[dict[tuple[frozenset[Term | Sequent], bool], Result]] = {}
        whole = load_portfolio(options.portfolio).total * options.budget
        self._share: Final = next((share for share in _SHARES if work <= share * whole), _SHARES[-1])

    @property
    def spent(self) -> float:
        """The nominal seconds of all questions so far."""
        return sum(result.work for result in self._answers.values())

    def ask(self, context: Obligation, facts: Sequence[Hypothesis], thoroughly: bool = False) -> Result:
        """The result of ``facts |- FALSE`` in this context.  A thorough search also looks for a model."""
        key = frozenset(fact.statement for fact in facts), thoroughly
        if key not in self._answers:
            self._answers[key] = self._ask(context, facts, thoroughly)
        return self._answers[key]

    def _ask(self, context: Obligation, facts: Sequence[Hypothesis], thoroughly: bool) -> Result:
        if not thoroughly:
            facts = [with_boundary_cases(fact, context.definitions) for fact in facts]
        question = replace(context, hypotheses=tuple(facts))
        if not thoroughly:
            return ask_quickly([question], self._options, self._pool)[question.id]
        options = replace(self._options, refuter=REFUTER, parts=False, fail_fast=False, recheck=0.0)
        limited = replace(options, budget=options.budget * self._share)
        return run_or_raise([question], limited, pool=self._pool)[0]

    def minimise(
        self, context: Obligation, facts: Sequence[Hypothesis], thoroughly: bool = False
    ) -> tuple[Hypothesis, ...]:
        """A small contradictory part of the facts.  The first ones are left out first."""
        core = shrink(facts, lambda kept: bool(kept) and self.ask(context, kept, thoroughly).proved)
        return tuple(h for h in facts if h in core)

    def proves(self, context: Obligation, fact: Hypothesis) -> bool:
        """Whether the fact is quickly proved without any assumption."""
        formula = as_formula(fact.statement)
        if formula is None:
            return False
        question = replace(context, hypotheses=(), goal=formula)
        return ask_quickly([question], self._options, self._pool)[question.id].proved
