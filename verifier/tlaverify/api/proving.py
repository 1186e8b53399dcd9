"""Search for proofs, as ``verify prove`` does."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial
from itertools import takewhile
from typing import Final

from msgspec import Struct

from tlaverify.api.job import Job, Module
from tlaverify.check.proofs.draft import Draft, OpenLeaf, level_below, lines
from tlaverify.check.proofs.elaborate import obligations_of_draft
from tlaverify.check.session.advice.fact_checker import FactChecker
from tlaverify.check.session.certificate import Conjecture, certify
from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.project import Project, SelectedModule, SelectedTheorem
from tlaverify.check.session.usage import UsageProblem
from tlaverify.check.session.vacuity.contexts import check_proof
from tlaverify.explain.render.trace_text import trace_lines
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.sequent import Obligation, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level
from tlaverify.kernel.verdict import Unknown
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.obligations.generate import ProofContext, proof_contexts
from tlaverify.obligations.temporal_goals import is_temporal
from tlaverify.search.proof_search.find import SearchResult, find_proof
from tlaverify.search.proof_search.insert import insert_proof
from tlaverify.search.proof_search.prover import BudgetedProver
from tlaverify.search.proof_search.rules import extend_theorem, list_cited_modules, list_missing_rules
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.worker_pool import WorkerPool
lazy from tlaverify.search.answers.answer import ProofAttempt
lazy from tlaverify.search.answers.theorem import PropertyProof, prove_property
lazy from tlaverify.search.properties.proof.liveness import INSTANCES

BUDGET_S: Final = 60.0
"""The nominal seconds of solver work for one theorem or step."""
_FALSE: Final = OpenLeaf("the theorem is false")


class FoundProof(Struct, frozen=True):
    """The result of the search for one theorem or step.

    step         the id of the theorem or step.
    attempt      the proof as a tree, with its open steps.
    confirmed    whether the whole proof passed an ordinary check.
    unproved     the unproved theorems on which the proof rests, each with its state, such as "omitted".
    not_written  why the proof was not written to its file, if that was requested.
    extends      the library modules that the module must also extend.
    diagnostics  problems with the proof's hypotheses. A proof from a contradiction is not confirmed.
    open         the obligations of the open steps.
    """

    theorem: ProofContext
    step: str
    attempt: SearchResult
    confirmed: bool
    unproved: tuple[tuple[str, str], ...] = ()
    written: bool = False
    not_written: str = ""
    extends: tuple[str, ...] = ()
    diagnostics: tuple[Diagnostic, ...] = ()
    open: tuple[Obligation, ...] = ()

    @property
    def proved(self) -> bool:
        return self.confirmed and not self.unproved

    @property
    def is_refuted(self) -> bool:
        """Whether the search has shown a fault: a counterexample, or contradictory hypotheses.

        A refuted step of its own sketch does not count, because another proof may not need that step.
        """
        is_contradictory = any(d.code == "contradictory" for d in self.diagnostics)
        is_false = self.attempt.draft == _FALSE or bool(self.attempt.open(self.step).get(self.step))
        return is_contradictory or is_false

    @property
    def text(self) -> str:
        """The proof in TLA+. Open steps are OMITTED."""
        return "\n".join(lines(self.attempt.draft, level_below(self.step)))


class ProveResult(Struct, frozen=True):
    """One proof for each selected theorem or step; fewer if the search was interrupted."""

    proofs: tuple[FoundProof, ...]
    project: Project
    interrupted: bool = False

    @property
    def diagnostics(self) -> tuple[Diagnostic, ...]:
        return self.project.diagnostics

    @property
    def unsought(self) -> list[str]:
        """The selected theorems and steps for which no search has ended."""
        ended = [proof.step for proof in self.proofs if not proof.attempt.interrupted]
        selected = (step for module in self.project.modules for _, step in _theorems(module))
        return [step for step in selected if not any(covers(step, other) for other in ended)]

    @property
    def proved(self) -> bool:
        clean = not self.interrupted and all(d.severity != "error" for d in self.diagnostics)
        return clean and bool(self.proofs) and all(proof.proved for proof in self.proofs)


def prove(module: Module, selector: str, *, depth: int = 4, job: Job | None = None) -> ProveResult:
    """Search for a proof of each selected theorem or step, and check it. No file is changed.

    selector  as for ``check``.
    depth     how deep steps may nest; 0 for citations only.

    Raises UsageProblem if the selected step takes no proof.
    """
    job = job or Job()
    project = job.project(module, selector)
    result = ProveResult((), project)
    with job.workers(job.options) as pool:
        result = collect_proofs(project, prove_project(project, job.options, pool, depth, job.report))
    return replace(result, interrupted=result.interrupted or job.token.cancelled)


def collect_proofs(
    project: Project, search: Iterable[FoundProof], on_proof: Callable[[FoundProof], None] = lambda _: None
) -> ProveResult:
    """The proofs that ``search`` yields until it ends, is interrupted, or meets an error in a module."""
    proofs: list[FoundProof] = []
    try:
        for proof in search:
            proofs.append(proof)
            on_proof(proof)
    except KeyboardInterrupt:
        return ProveResult(tuple(proofs), project, interrupted=True)
    except UsageProblem:
        raise
    except DiagnosticError as error:
        project = replace(project, diagnostics=(*project.diagnostics, *error.diagnostics))
    return ProveResult(tuple(proofs), project, any(p.attempt.interrupted for p in proofs))


def prove_project(
    project: Project,
    options: Options,
    pool: WorkerPool,
    depth: int,
    on_status: Callable[[str], None],
    cache: SqliteCache | None = None,
    write: bool = False,
) -> Iterator[FoundProof]:
    """Like ``prove``, for any number of modules. Yields each proof at once; an interrupted one is the last.

    cache  serves the search only, not the final check.
    write  whether to write confirmed proofs into the files.
    """
    options = replace(options, fail_fast=False)
    standing = FactChecker(project, options, pool)
    for module in project.modules:
        selected = _theorems(module)
        for theorem, step in _failing_leaves(selected, options, pool) if write else selected:
            prover = BudgetedProver(options, pool, BUDGET_S * options.budget, cache)
            on_step = partial(_status, on_status, prover)
            request = ProofRequest(module, step, options, pool, standing, prover=prover, on_step=on_step)
            found = request.with_rules(theorem, depth)
            if write and found.confirmed:
                why = insert_proof(
                    module,
                    found.theorem,
                    found.step,
                    found.attempt.draft,
                    found.extends,
                    proved=lambda made: all(r.proved for r in run_or_raise(made, options, pool=pool)),
                )
                found = replace(found, written=not why, not_written=why)
            yield found
            if found.attempt.interrupted:
                return


def _failing_leaves(
    selected: Iterable[tuple[ProofContext, str]], options: Options, pool: WorkerPool
) -> Iterator[tuple[ProofContext, str]]:
    """In place of a structured proof that fails, its failing steps, so that the other steps stay.

    If one of them is false or cannot be read, no proof of it helps, and the whole proof is selected.
    """
    for theorem, step in selected:
        made = theorem.obligations()[0]
        own = [o for o in (made.obligations if made else ()) if covers(step, o.step) and not o.omitted]
        results = run_or_raise(own, replace(options, refuter=REFUTER), pool=pool) if len(own) > 1 else ()
        failed = [r for r in results if not r.proved]
        mendable = failed and all(isinstance(r.verdict, Unknown) for r in failed)
        yield from (
            (theorem, name) for name in (dict.fromkeys(r.step for r in failed) if mendable else [step])
        )


def _status(on_status: Callable[[str], None], prover: BudgetedProver, step: str) -> None:
    left = max(0.0, 1 - prover.spent / prover.budget)
    on_status(f"looking for a proof of {step}, {left:.0%} of the budget left")


class ProofRequest(Struct, frozen=True):
    """The search for a proof of the theorem or step with the id ``step``.

    standing  audits the theorems that a proof cites.
    on_step   is called with the id of each step that is searched.
    """

    module: SelectedModule
    step: str
    options: Options
    pool: WorkerPool
    standing: FactChecker
    prover: BudgetedProver
    on_step: Callable[[str], None] = lambda _: None

    def with_rules(self, theorem: ProofContext, depth: int) -> FoundProof:
        """Search for a proof, also with rules from modules that this one does not extend.

        For a temporal property, the quick stages of ``verify infer`` come first, and its whole search last.
        """
        is_whole = depth > 0 and self.step == theorem.id
        if not is_whole or not is_temporal(_conjecture(theorem).statement, theorem.module.definitions):
            return self._by_strategies(theorem, depth)
        _require_ptl(theorem)
        early = self._infer(theorem, quick=True)
        if early and early.attempt.interrupted:
            return FoundProof(theorem, self.step, SearchResult(OpenLeaf(), interrupted=True), confirmed=False)
        if early and (confirmed := self._confirm_inferred(theorem, depth, early)):
            return confirmed
        found = self._by_strategies(theorem, depth)
        if found.confirmed or found.attempt.interrupted:
            return found
        late = self._infer(theorem, quick=False)
        if late is None:
            return found
        return self._confirm_inferred(theorem, depth, late) or _add_inference(found, late.attempt)

    def _infer(self, theorem: ProofContext, quick: bool) -> PropertyProof | None:
        prover = Prover(replace(self.options, refuter=REFUTER), pool=self.pool)
        path, roots = self.module.path, self.module.roots
        return prove_property(theorem, path, roots, prover, lambda _: self.on_step(self.step), quick=quick)

    def _confirm_inferred(self, theorem: ProofContext, depth: int, proof: PropertyProof) -> FoundProof | None:
        if proof.draft is None:
            return None
        instances = [*INSTANCES, *proof.instances]
        wider = extend_theorem(self.module.path, self.module.roots, theorem, proof.extends, instances)
        with suppress(DiagnosticError):
            if wider and (found := self.run(wider, depth, theorem, proof.draft)).confirmed:
                return replace(found, theorem=theorem, extends=proof.extends)
        return None

    def _by_strategies(self, theorem: ProofContext, depth: int) -> FoundProof:
        names = list_missing_rules(theorem) if depth and self.step == theorem.id else ()
        other = extend_theorem(self.module.path, self.module.roots, theorem, names) if names else None
        if other is None:
            return self.run(theorem, depth)
        found = self.run(theorem, 0)
        if found.confirmed or found.attempt.interrupted or any(found.attempt.open(self.step).values()):
            return found
        found = self.run(other, depth, theorem)
        return replace(
            found, theorem=theorem, extends=list_cited_modules(found.attempt.draft, theorem, names)
        )

    def run(
        self,
        theorem: ProofContext,
        depth: int,
        original: ProofContext | None = None,
        draft: Draft | None = None,
    ) -> FoundProof:
        """Search for a proof. ``original`` is the user's theorem, if ``theorem`` has more in its EXTENDS.

        draft  a proof to check instead of searching.

        A proof that depends on a refuted theorem or on a contradiction does not count.  The search is then
        repeated without these facts.  It is also repeated if the proof depends on theorems that are not
        proved: a proof without them is better.
        """
        step, asked_for = self.step, _conjecture(original or theorem)
        _require_ptl(theorem)
        if not any(o.omitted for o in obligations_of_draft(theorem, OpenLeaf(), step)):
            raise UsageProblem(f"{step} takes no proof", "name a step that has a statement to prove")
        assert isinstance(theorem.unit, TheoremUnit)
        refuted: frozenset[Place] = frozenset()
        absurd: tuple[Diagnostic, ...] = ()
        conditional: FoundProof | None = None
        while True:
            attempt = (
                SearchResult(draft)
                if draft
                else find_proof(theorem, self.prover, depth, without=refuted, step=step, watch=self.on_step)
            )
            whole = not attempt.interrupted and not attempt.open(step)
            made = obligations_of_draft(theorem, attempt.draft, step) if whole else ()
            results = run_or_raise(made, self.options, pool=self.pool) if made else ()
            if not made or not all(r.proved for r in results):
                left = () if whole else _open_obligations(theorem, attempt.draft, step)
                return conditional or FoundProof(theorem, step, attempt, False, diagnostics=absurd, open=left)
            blamed, diagnostics = check_proof(theorem, made, results, self.options, self.pool)
            certificate = certify(
                asked_for,
                module=theorem.module,
                statement=theorem.unit.statement,
                obligations=made,
                standing=self.standing,
                selected=self.module,
            )
            if certificate.mismatch is not None:
                why = Diagnostic("other-question", certificate.mismatch, (Annotation(theorem.unit.place),))
                return conditional or FoundProof(theorem, step, attempt, False, diagnostics=(why,))
            unproved = certificate.unproved
            wrong = {fact.place for fact, state in unproved.items() if state == "refuted"}
            wrong |= {h.place for h in blamed if h.name and h.place is not None}
            more = wrong - refuted
            is_vacuous = any(said.severity == "error" for said in diagnostics)
            if is_vacuous:
                absurd = diagnostics
            if not more and is_vacuous:
                return FoundProof(theorem, step, attempt, False, diagnostics=absurd)
            if not more:
                if step == theorem.id:
                    self.standing.learn(self.module, theorem.id, made, next(iter(unproved.values()), ""))
                states = tuple((fact.name, state) for fact, state in unproved.items())
                found_now = FoundProof(theorem, step, attempt, True, states, diagnostics=diagnostics)
                more = {fact.place for fact in unproved if fact.place is not None}
                if conditional is not None or not more:
                    return conditional if conditional is not None and unproved else found_now
                conditional = found_now
            refuted |= more


def _open_obligations(theorem: ProofContext, draft: Draft, step: str) -> tuple[Obligation, ...]:
    with suppress(DiagnosticError):  # an interrupted search may leave a draft that is no proof
        return tuple(o for o in obligations_of_draft(theorem, draft, step) if o.omitted)
    return ()


def _add_inference(found: FoundProof, attempt: ProofAttempt) -> FoundProof:
    """Add what the search of ``verify infer`` has learned. A false theorem keeps no sketch."""
    assert isinstance(found.theorem.unit, TheoremUnit)
    missing, place = attempt.temporal.missing if attempt.temporal else "", found.theorem.unit.place
    if attempt.interrupted:
        return replace(found, attempt=replace(found.attempt, interrupted=True))
    if attempt.violation is not None and attempt.violation.certain:
        behaviour = "\n".join(trace_lines(attempt.violation.trace))
        hints = (f"it {missing}",) if missing.startswith("needs") else ()
        message = "this behaviour violates the theorem"
        said = Diagnostic("refuted", message, (Annotation(place),), notes=(behaviour,), hints=hints)
        return replace(found, attempt=SearchResult(_FALSE), diagnostics=(*found.diagnostics, said))
    if not missing.startswith("needs"):
        return found
    said = Diagnostic("unproved", f"the proof that was found {missing}", (Annotation(place),), "note")
    return replace(found, diagnostics=(*found.diagnostics, said))


def _theorems(module: SelectedModule) -> Iterator[tuple[ProofContext, str]]:
    """The selected theorems, each with the id of the step if only a part of the proof is selected."""
    chosen = {t.outline.id: t for t in module.theorems}
    if module.info is not None:
        for context in proof_contexts(module.info):
            if context.id in chosen and isinstance(context.unit, TheoremUnit):
                yield context, _find_selected_step(chosen[context.id])


def _conjecture(theorem: ProofContext) -> Conjecture:
    assert isinstance(theorem.unit, TheoremUnit)
    return Conjecture(theorem.module, theorem.unit.statement)


def _find_selected_step(theorem: SelectedTheorem) -> str:
    """The id of the innermost theorem or step that contains everything selected."""
    if not theorem.left_out or not theorem.obligations:
        return theorem.outline.id
    paths = [o.step.split("!") for o in theorem.obligations]
    common = zip(*paths, strict=False)
    return "!".join(names[0] for names in takewhile(lambda names: len(set(names)) == 1, common))


def _require_ptl(theorem: ProofContext) -> None:
    """Raise DiagnosticError for a temporal theorem in a module where PTL is not defined."""
    unit, module = theorem.unit, theorem.module
    assert isinstance(unit, TheoremUnit)
    goal = unit.statement.goal if isinstance(unit.statement, Sequent) else unit.statement
    if level_of(goal, module.definitions) is not Level.TEMPORAL or module.scope.lookup("PTL") is not None:
        return
    message = "proofs of temporal formulas cite PTL, which is not defined in this module"
    hint = "add TLAPS to EXTENDS"
    raise error_at("unknown-identifier", message, unit.place, hints=(hint,))
