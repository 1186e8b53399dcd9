"""Suggestions of ``verify all`` for unknown steps.  Only cheap ones are computed."""

from collections.abc import Sequence
from functools import cached_property
from typing import Final

from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Refuted, Unknown
lazy from tlaverify.check.session.advice.fact_checker import FactChecker
lazy from tlaverify.check.session.advice.recursion import unused_equations
lazy from tlaverify.check.session.advice.trials import Trials
lazy from tlaverify.check.session.caching import Caches
lazy from tlaverify.check.session.outcome.results import Run
lazy from tlaverify.check.session.selection.project import Project, SelectedModule
lazy from tlaverify.explain.citations.missing import (
    MissingCitations,
    find_sufficient,
    first_hints,
    list_candidates,
    try_expanding_enabled,
)
lazy from tlaverify.explain.citations.premises import missing_premises
lazy from tlaverify.explain.citations.stuttering import left_out_stuttering
lazy from tlaverify.explain.claim import search_claim, theorem_of
lazy from tlaverify.explain.render.trace_text import trace_headline
lazy from tlaverify.kernel.sequent import Obligation
lazy from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
lazy from tlaverify.solvers.schedule.options import Options
lazy from tlaverify.solvers.schedule.worker_pool import WorkerPool

_MAX_FAILED_STEPS: Final = 3
"""If more steps than this fail, a single forgotten citation is probably not the cause."""
_MAX_OWN: Final = 12
"""If many steps fail, only so many get a search for citations, so that advice does not delay the result."""
_MAX_OWN_TRIES: Final = 2
_ROUNDS: Final = ((True, slice(12)), (False, slice(3)), (True, slice(12, 20)), (False, slice(3, 12)))
"""Whether a round has only the first encoding, and its candidates.

A wrong candidate fails in every encoding, and the right one mostly succeeds in the first.
"""
_QUICK_BUDGET: Final = 0.1
"""The factor on the budgets of the first tries.  With the right citation, most steps take milliseconds."""
_QUICK_SHARE: Final = 2.0
"""With that factor, the plain tries get a fifth of the step's own budget, and so do the others."""
_MAX_STATES: Final = 1_000
"""The number of states to explore when looking for an invariant violation after a normal run."""


class CitationSearch:
    """The search for the citations that the steps of a run lack.  Its methods raise KeyboardInterrupt."""

    def __init__(
        self, project: Project, run: Run, options: Options, pool: WorkerPool, caches: Caches | None
    ) -> None:
        self._project, self._run, self._options, self._pool = project, run, options, pool
        self._memory = None if caches is None else caches.modules

    @cached_property
    def _judge(self) -> FactChecker:
        results = {(result.place.path, result.id): result for result in self._run.results}
        return FactChecker(self._project, self._options, self._pool, results)

    def _try_candidates(self, obligation: Obligation) -> MissingCitations | None:
        """Try single citations, with tiny budgets."""
        candidates = list_candidates(obligation, self._list_neighbours(obligation))
        options = replace(self._options, budget=self._options.budget * _QUICK_BUDGET, trial=True)
        plain = Trials(options, self._pool, _QUICK_SHARE, self._memory, is_plain=True)
        full = Trials(options, self._pool, _QUICK_SHARE, self._memory)
        if found := try_expanding_enabled(obligation, plain):
            return found
        for is_plain, chosen in _ROUNDS:
            trials = plain if is_plain else full
            if found := find_sufficient(obligation, candidates[chosen], trials, self._judge):
                return found
        return None

    def _list_neighbours(self, obligation: Obligation) -> Sequence[Obligation]:
        """All obligations of its theorem."""
        for module in self._project.modules:
            for theorem in module.theorems:
                if module.snapshot is not None and any(o is obligation for o in theorem.obligations):
                    return module.snapshot.obligations(theorem.outline.id)
        return ()

    def hint_lines(self) -> list[str]:
        """Find a citation that makes each unknown step provable, or a premise that a cited lemma lacks.

        If there are many, only steps that do not cite their own assumptions get more than the quick tries.
        """
        run = self._run
        unknown = {r.id for r in run.results if isinstance(r.verdict, Unknown)}
        failed = [o for o in self._project.obligations if o.id in unknown]
        if run.interrupted or run.stopped or not failed:
            return []
        options, pool, memory = self._options, self._pool, self._memory
        few, first = len(unknown) <= _MAX_FAILED_STEPS, failed[:_MAX_FAILED_STEPS]
        found = {o.id: missing for o in failed[:_MAX_OWN] if (missing := self._try_candidates(o))}
        asked = failed if few else [o for o in failed if o.unused_assumptions][:_MAX_OWN]
        asked = [o for o in asked if o.id not in found]
        proved = Trials(options, pool, len(first), memory)
        if few:
            found |= first_hints(asked, proved, self._judge)
        else:
            found |= first_hints(asked, proved, self._judge, _MAX_OWN_TRIES)
        tried = (
            (o, missing_premises(o, Trials(options, pool, 0.5, memory))) for o in first if o.id not in found
        )
        premises = {o.id: f"hint: {missing.advice(o.step)}" for o, missing in tried if missing}
        left = [o for o in asked if o.id not in found and o.id not in premises] if few else []
        steps = [(o, left_out_stuttering(o, proved)) for o in left]
        unused = unused_equations([o for o, stuttering in steps if stuttering is None], proved)
        return [
            *(f"hint: {found[o.id].advice(o.step)}" for o in failed if o.id in found),
            *(f"hint: {stuttering.advice(o.step)}" for o, stuttering in steps if stuttering is not None),
            *premises.values(),
            *unused,
        ]


def trace_hints(run: Run, modules: Sequence[SelectedModule]) -> list[str]:
    """Check the first unproved theorems ``Spec => []P`` for a violation of P close to Init."""
    failed = [r.id for r in run.results if isinstance(r.verdict, Unknown | Refuted)]
    if run.interrupted or run.stopped or not failed:
        return []
    found: dict[TheoremUnit, ModuleInfo] = {}
    for module in modules:
        if module.info is not None:
            theorems = (theorem_of(module.info, name) for name in failed)
            found.update((t, module.info) for t in theorems if t is not None)
    out = []
    for theorem, info in list(found.items())[:_MAX_FAILED_STEPS]:
        try:
            claimed = search_claim(info, theorem, None, _MAX_STATES)
        except Exception:  # a defect here must not hide the run's results
            continue
        if claimed is not None and claimed.trace is not None:
            headline = trace_headline(claimed.trace)
            out.append(f"hint: {headline}; verify explain '{info.name}!{theorem.id}' shows the trace")
    return out
