"""Explain why steps are not proved, as ``verify explain`` does."""

from collections.abc import Callable, Sequence

from msgspec import Struct

from tlaverify.api.job import Job, Module
from tlaverify.check.proofs.recipe import is_from_table
from tlaverify.check.session.advice.explanation import Explainer, Explanation
from tlaverify.check.session.selection.cited import add_cited
from tlaverify.check.session.selection.project import Project
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.explain.citations.premises import MissingPremises
from tlaverify.explain.claim import ClaimSearch
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Error, Omitted, Proved, Unknown
from tlaverify.kernel.words import plural
from tlaverify.report.explanations import conditions
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.worker_pool import WorkerPool


class ExplainResult(Struct, frozen=True):
    """The results of the selected obligations, and an explanation of each refuted or unknown one.

    contradictory  the ids of the obligations whose hypotheses are contradictory.
    conditions     if all obligations are proved: a diagnostic for each unproved theorem under them.
    vacuous        whether one of those theorems was proved from contradictory assumptions.
    """

    project: Project
    results: tuple[Result, ...] = ()
    explanations: tuple[Explanation, ...] = ()
    contradictory: tuple[str, ...] = ()
    conditions: tuple[Diagnostic, ...] = ()
    vacuous: bool = False
    interrupted: bool = False

    @property
    def has_counterexample(self) -> bool:
        """Whether a step is refuted, or a behaviour violates its theorem."""
        return any(e.counterexample is not None or (e.claim and e.claim.trace) for e in self.explanations)

    @property
    def diagnostics(self) -> tuple[Diagnostic, ...]:
        return self.project.diagnostics


class Findings:
    """Receives each finding as soon as it is made. This class only passes on the status lines."""

    def __init__(self, on_status: Callable[[str], None]) -> None:
        self.status = on_status

    def settled(self, obligation: Obligation, result: Result, claim: ClaimSearch | None) -> None:
        """The obligation is proved, omitted or erroneous. ``claim`` says whether its theorem is false."""

    def failed(self, obligation: Obligation) -> None:
        """The explanation of the obligation begins."""

    def citation(self, missing: MissingCitations | MissingPremises) -> None:
        """One nearby citation proves the obligation, or a cited lemma would with more premises."""

    def refuted(self, explanation: Explanation) -> None:
        """The search for a counterexample has ended."""

    def explained(self, explanation: Explanation) -> None:
        """The explanation is complete."""

    def finished(self, explanations: Sequence[Explanation]) -> None:
        """All explanations are complete."""


def explain(module: Module, selector: str, *, job: Job | None = None) -> ExplainResult:
    """Prove the selected steps, and look for counterexamples and missing citations where that fails.

    ``selector`` is as for ``check``. A cancelled job returns the explanations that were found so far.
    """
    job = job or Job()
    project = add_cited(job.project(module, selector))
    result = ExplainResult(project)
    with job.workers(replace(job.options, refuter="")) as pool:
        result = explain_project(project, job.options, pool, Findings(job.report))
    return replace(result, interrupted=result.interrupted or job.token.cancelled)


def explain_project(
    project: Project, options: Options, pool: WorkerPool, findings: Findings, quick_citations: bool = False
) -> ExplainResult:
    """Like ``explain``, for any number of modules. After Ctrl-C, the result is partial.

    project          with the theorems that it cites, and its links (``add_cited``).
    quick_citations  whether to try the nearest citations before the search for a counterexample.
    """
    explainer, chosen = Explainer(project, replace(options, refuter=""), pool), project.obligations
    results: tuple[Result, ...] = ()
    explanations: list[Explanation] = []
    try:
        findings.status(f"proving {plural(len(chosen), 'obligation')}")
        results = explainer.results()
        for obligation, result in zip(chosen, results, strict=True):
            if false_cell := _refute_open_cell(project, explainer, obligation, result):
                explanations.append(false_cell)
                findings.failed(obligation)
                findings.refuted(false_cell)
                findings.explained(false_cell)
                continue
            if isinstance(result.verdict, Proved | Omitted | Error):
                findings.settled(obligation, result, None if result.proved else explainer.claim(obligation))
                continue
            findings.failed(obligation)
            early = Explanation(obligation, result, missing=explainer.get_missing(obligation))
            if early.missing is not None and early.lacks_only_definitions:
                explanations.append(early)
                findings.citation(early.missing)
                findings.refuted(early)
                findings.explained(early)
                continue
            findings.status("checking the premises of the cited lemmas")
            if premises := explainer.premises(obligation) if isinstance(result.verdict, Unknown) else None:
                findings.citation(premises)
            findings.status("trying the nearest citations")
            quick = early.missing or (
                explainer.quickly(obligation, result) if quick_citations or premises else None
            )
            if quick:
                findings.citation(quick)
            findings.status("looking for a counterexample")
            explanations.append(
                replace(explainer.refuted(obligation, result), missing=quick, premises=premises)
            )
            findings.refuted(explanations[-1])
            findings.status("looking for what is missing, and for a behaviour that breaks the theorem")
            explanations[-1] = explainer.advised(explanations[-1])
            findings.explained(explanations[-1])
        findings.finished(explanations)
        contradictory = tuple(explainer.contradictory())
        run = explainer.run_dependencies(results) if results and all(r.proved for r in results) else None
        if (run is not None and run.interrupted) or (pool.token is not None and pool.token.cancelled):
            raise KeyboardInterrupt
    except KeyboardInterrupt:
        return ExplainResult(project, results, tuple(explanations), interrupted=True)
    found = ExplainResult(project, results, tuple(explanations), contradictory)
    return replace(found, conditions=tuple(conditions(run)), vacuous=run.contradictory) if run else found


def _refute_open_cell(
    project: Project, explainer: Explainer, obligation: Obligation, result: Result
) -> Explanation | None:
    """A counterexample to a lemma that ``verify inductive --write`` has left without a proof."""
    own = (m.info for m in project.modules if m.info and obligation.step.startswith(f"{m.name}!"))
    if not obligation.omitted or not any(is_from_table(module.source.text) for module in own):
        return None
    found = explainer.refuted(
        replace(obligation, omitted=False, visible=frozenset(obligation.definitions)), result
    )
    return None if found.counterexample is None else found
