"""Explain why steps fail: counterexamples, missing citations, false theorems."""

from collections.abc import Sequence
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.check.session.advice.fact_checker import FactChecker
from tlaverify.check.session.advice.trials import Trials
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.run import run_project
from tlaverify.check.session.selection.project import Project
from tlaverify.check.session.vacuity.steps import contradictory_steps
from tlaverify.explain.citations.missing import (
    MissingCitations,
    first_hints,
    may_be_missing,
    missing_citations,
)
from tlaverify.explain.citations.premises import MissingPremises, missing_premises
from tlaverify.explain.citations.stuttering import Stuttering, left_out_stuttering
from tlaverify.explain.claim import ClaimSearch, search_claim, theorem_of
from tlaverify.explain.counterexample.finite_search import Counterexample, find_in_worker
from tlaverify.explain.counterexample.reading import Reading, read_counterexample
from tlaverify.explain.refute import refutation_of
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Unknown
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.portfolio import first_passes
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_CITATION_SHARE: Final = 0.1
"""The share of a step's budget for its nearest citations.  More would delay each counterexample."""
_SHORT_PASS: Final = 0.1
"""The nominal seconds for each pass once a citation is known.  The short passes thus run as in a check.

Among 3,290 obligations of public proofs, none that a citation would have mended needed a longer pass.
"""
_CUT_SHORT: Final = (
    "the long passes were cut short, because a citation suffices; a full check may succeed without it"
)


class Explanation(Struct, frozen=True):
    """The explanation of one unproved obligation.

    reading    the interpretation of the counterexample.
    missing    citations that make it provable.
    premises   what a cited lemma needs, and the step does not give.
    stuttering  cited facts that leave out stuttering steps.
    claim      whether its theorem is false in a reachable state; only for the first failure of each theorem.
    """

    obligation: Obligation
    result: Result
    counterexample: Counterexample | None = None
    reading: Reading | None = None
    missing: MissingCitations | None = None
    stuttering: Stuttering | None = None
    claim: ClaimSearch | None = None
    premises: MissingPremises | None = None

    @property
    def lacks_only_definitions(self) -> bool:
        """Then the step is true, and there is no counterexample to look for."""
        return self.missing is not None and not self.missing.facts


class Explainer:
    """Explains the unproved obligations of a project, one at a time.

    project  with the theorems that it cites (``add_cited``).
    options  for proving obligations.  They have no refuter, because a wider search for counterexamples
             follows.
    """

    def __init__(self, project: Project, options: Options, pool: WorkerPool) -> None:
        self._project: Final = project
        self._options: Final = options
        self._pool: Final = pool
        self._claimed: Final[list[TheoremUnit]] = []
        self._missing: Final[dict[tuple[str, Place], MissingCitations]] = {}

    def results(self) -> tuple[Result, ...]:
        """The results of the selected obligations, in order.  Raises KeyboardInterrupt.

        The long passes are the costly way to learn that a citation is missing, so they come last.
        """
        chosen = self._project.obligations
        early = dict(enumerate(map(self._settle_early, chosen, self._try_first_passes(chosen), strict=True)))
        left = [number for number, result in early.items() if result is None]
        options = replace(self._options, refuter=REFUTER, parts=True)
        late = run_or_raise([chosen[number] for number in left], options, pool=self._pool) if left else ()
        return tuple(filter(None, (early | dict(zip(left, late, strict=True))).values()))

    def _try_first_passes(self, obligations: Sequence[Obligation]) -> Sequence[Result | None]:
        """None for each obligation if the user has chosen other passes."""
        if not obligations or (options := first_passes(self._options)) is None:
            return [None] * len(obligations)
        return run_or_raise(obligations, options, pool=self._pool)

    def _settle_early(self, obligation: Obligation, first: Result | None) -> Result | None:
        """The result if the first passes prove the obligation, or if one more citation does."""
        if first is None or not isinstance(first.verdict, Unknown):
            return first if first and first.proved else None
        trials = Trials(self._options, self._pool, _CITATION_SHARE, is_plain=True)
        if (missing := first_hints([obligation], trials, self._standing).get(obligation.id)) is None:
            return None
        options = replace(self._options, pass_limit=_SHORT_PASS, refuter=REFUTER if missing.facts else "")
        (result,) = run_or_raise([obligation], options, pool=self._pool)
        if not isinstance(result.verdict, Unknown):
            return result
        self._missing[obligation.id, obligation.place] = missing
        return replace(
            result, verdict=replace(result.verdict, reason=f"{result.verdict.reason}; {_CUT_SHORT}")
        )

    def get_missing(self, obligation: Obligation) -> MissingCitations | None:
        """The citation that ``results`` has found for an unknown obligation."""
        return self._missing.get((obligation.id, obligation.place))

    def quickly(self, obligation: Obligation, result: Result) -> MissingCitations | None:
        """Find one of the most relevant citations that makes an unknown obligation provable, if any does."""
        if not isinstance(result.verdict, Unknown):
            return None
        return first_hints([obligation], self._trials(1), self._standing).get(obligation.id)

    def premises(self, obligation: Obligation) -> MissingPremises | None:
        """The premises that a cited lemma lacks, if the obligation is proved with them."""
        return missing_premises(obligation, self._trials(0.5))

    def refuted(self, obligation: Obligation, result: Result) -> Explanation:
        """The explanation with a counterexample, if there is one."""
        if known := refutation_of(result.verdict):
            return Explanation(obligation, result, known.counterexample, known.reading)
        counterexample = find_in_worker(self._pool, obligation)
        if counterexample is None:
            return Explanation(obligation, result)
        reading = read_counterexample(obligation, counterexample)
        return Explanation(obligation, result, counterexample, reading)

    def advised(self, one: Explanation) -> Explanation:
        """Complete the explanation with the analyses that are slower than the counterexample search."""
        obligation, counterexample, proved = one.obligation, one.counterexample, self._trials(4)
        # A missing premise is the cause, and the nearest citations for it have been tried.
        if one.missing is None and one.premises is None:
            if may_be_missing(obligation, counterexample):
                one = replace(one, missing=missing_citations(obligation, proved, self._standing))
            if one.missing is None and counterexample is None:
                one = replace(one, stuttering=left_out_stuttering(obligation, proved))
        claim = self.claim(obligation, counterexample)
        if claim is not None:
            self._claimed.append(claim.claim.theorem)
        return replace(one, claim=claim)

    def claim(
        self, obligation: Obligation, counterexample: Counterexample | None = None
    ) -> ClaimSearch | None:
        """Whether the step's theorem is false in a reachable state; None if that was explained before."""
        for module in self._project.modules:
            theorem = None if module.info is None else theorem_of(module.info, obligation.step)
            if module.info is None or theorem is None:
                continue
            if any(theorem is known for known in self._claimed):
                return None
            return search_claim(module.info, theorem, counterexample)
        return None

    def contradictory(self) -> list[str]:
        """The ids of the obligations whose facts are contradictory."""
        stated = ((m, [*t.obligations for t in m.theorems]) for m in self._project.modules)
        return [*contradictory_steps(module, own, self._options, self._pool) for module, own in stated]

    def run_dependencies(self, results: Sequence[Result]) -> Run:
        """A run over the theorems on which the selected ones depend; ``results`` are known already."""
        by_id = {r.id: r for r in results}
        modules = tuple(
            replace(
                m,
                theorems=tuple(
                    replace(t, obligations=(), results=tuple(by_id[name] for name in t.ids))
                    for t in m.theorems
                ),
            )
            for m in self._project.modules
        )
        project = replace(self._project, modules=modules)
        return run_project(project, replace(self._options, refuter=REFUTER), self._pool)

    def _trials(self, share: float) -> Trials:
        return Trials(self._options, self._pool, share)

    @cached_property
    def _standing(self) -> FactChecker:
        return FactChecker(self._project, self._options, self._pool)
