"""Compute new texts for a theorem or step with solvers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Final, Literal

from msgspec import Struct

from tlaverify.api.job import Job, ModuleText
from tlaverify.api.proving import BUDGET_S, ProofRequest
from tlaverify.check.proofs.draft import Draft, OpenLeaf, level_below, replaced
from tlaverify.check.proofs.edit import ModuleEditor, proof_text
from tlaverify.check.proofs.elaborate import obligations_of_draft
from tlaverify.check.proofs.write import node_of, with_proof
from tlaverify.check.session.advice.fact_checker import FactChecker
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.prove import Cancellation, Prover
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.check.session.vacuity.contexts import consistency_of_proof
from tlaverify.frontends.lsp.reading import whole_module
from tlaverify.frontends.lsp.state import ModuleState
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.proof_search.citations import SufficientPremises, cite
from tlaverify.search.proof_search.decompose import list_decompositions
from tlaverify.search.proof_search.facts import list_citable_facts
from tlaverify.search.proof_search.minimisation import CitationHistory
from tlaverify.search.proof_search.problem import Subgoal
from tlaverify.search.proof_search.prover import BudgetedProver, OutOfBudget
from tlaverify.solvers.schedule.job import Goal


class NothingFound(Exception):
    """There is no edit to offer; the text says why.

    shown  a longer text for the editor to open.
    page   the same as an HTML page.
    kind   what the text and the page show.
    """

    def __init__(
        self, why: str, shown: str = "", page: str = "", kind: Literal["behaviour", "table"] = "behaviour"
    ) -> None:
        super().__init__(why)
        self.shown: Final = shown
        self.page: Final = page
        self.kind: Final = kind


class Search(Struct, frozen=True):
    """What the work for one command needs.  It returns the module's new text, or raises NothingFound.

    texts   the texts of the open modules.
    roots   the folders in which to look for modules.
    token   work that runs for long without a solver must check it.
    report  gets the progress.
    """

    state: ModuleState
    texts: Mapping[Path, str]
    roots: Sequence[Path]
    prover: Prover
    token: Cancellation
    report: Callable[[str], None]

    @property
    def snapshot(self) -> Snapshot:
        assert self.state.snapshot is not None
        return self.state.snapshot

    @property
    def module_text(self) -> ModuleText:
        return ModuleText(self.state.path, self.state.text)

    @property
    def job(self) -> Job:
        """The job for a function of ``tlaverify.api``."""
        others = [ModuleText(path, text) for path, text in self.texts.items() if path != self.state.path]
        return Job(replace(self.prover.options, parts=False), self.roots, others, self.report, self.token)


def found_proof(search: Search, theorem: ProofContext, step: str, depth: int) -> str:
    """Find a proof for a theorem or step without one.

    All its obligations are proved, except in a split.

    step   the id of the step or theorem.
    depth  the nesting depth of steps; 1 for a split, which may leave steps open.
    """
    snapshot, prover = search.snapshot, search.prover
    module = SelectedModule(search.state.path, snapshot=snapshot, roots=snapshot.roots)
    standing = FactChecker(Project((module,)), prover.options, prover.pool)
    request = ProofRequest(module, step, prover.options, prover.pool, standing, prover=_searcher(prover))
    try:
        found = request.run(theorem, depth)
    except DiagnosticError as error:
        raise NothingFound(error.diagnostics[0].message) from None
    draft, left = found.attempt.draft, found.attempt.open(step)
    split = depth == 1 and left and step not in left
    # The editor's prover checks the leaves again, so that their results are known after the edit.
    if (split or found.confirmed) and _prove_leaves(prover, theorem, step, draft):
        return insert_draft(search.state, theorem, step, draft)
    reasons = (text for d in found.diagnostics for text in (d.message, *d.notes))
    raise NothingFound("; ".join(["no proof was found", *reasons]))


def propose_decomposition(search: Search, theorem: ProofContext, step: str, title: str) -> str:
    """Decompose a step or theorem by the method of ``proof_search.decompose`` with this title.

    A part is proved if citations suffice for it; else it stays open.
    """
    searcher, facts = _searcher(search.prover), list_citable_facts(theorem.context)
    obligation = next(o for o in obligations_of_draft(theorem, OpenLeaf(), step) if o.omitted)
    way = next((d for d in list_decompositions(obligation) if d.title == title), None)
    if way is None:
        raise NothingFound("the step has changed in the meantime")
    problem = Subgoal(theorem, obligation, facts, searcher, level_below(step))
    draft: Draft = way.steps(problem)
    try:
        for part in obligations_of_draft(theorem, draft, step):
            found = cite(part, facts, searcher) if part.omitted else None
            if isinstance(found, SufficientPremises):
                by = CitationHistory(searcher).shorten(found).write_by(problem.facts)
                draft = replaced(draft, {part.step: by}, step)
    except OutOfBudget:
        search.report("the rest is left open")
    _prove_leaves(search.prover, theorem, step, draft)
    return insert_draft(search.state, theorem, step, draft)


def _searcher(prover: Prover) -> BudgetedProver:
    return BudgetedProver(prover.options, prover.pool, BUDGET_S * prover.options.budget, prover.cache)


def _prove_leaves(prover: Prover, theorem: ProofContext, step: str, draft: Draft) -> bool:
    """Whether all parts of the draft that are not open are proved, in the form in which they will be checked.

    Raises NothingFound if the proof depends on a contradiction in the presuppositions.
    """
    own = [o for o in obligations_of_draft(theorem, draft, step) if not o.omitted]
    found = dict(prover.results(Goal(o) for o in own))
    results = [found[number] for number in range(len(own))]
    if not all(result.proved for result in results):
        return False
    blamed, said = consistency_of_proof(theorem, own, results, prover.options, prover.pool)
    if said is not None and said.code == "vacuous":
        raise NothingFound(said.message)
    if blamed:
        names = " and ".join(dict.fromkeys(h.name or "an assumption" for h in blamed))
        raise NothingFound(f"only a proof from a contradiction was found: {names} cannot hold together")
    return True


def insert_draft(state: ModuleState, theorem: ProofContext, step: str, draft: Draft) -> str:
    """Insert the draft into the module's text.

    The theorem's own source may be older than the module's text (``modules.unchanged``).
    """
    node = node_of(theorem, step)
    assert node is not None and state.module is not None
    return with_proof(ModuleEditor(state.module.source.text), node, proof_text(node, draft))


def shorter_proofs(search: Search, theorem: ProofContext) -> str:
    """Remove unneeded citations from a theorem's proof; a second run confirms the result."""
    from tlaverify.search.proof_search.shorten import minimise_steps, shorten_proofs

    snapshot, info = search.snapshot, search.state.module
    assert info is not None
    module = whole_module(snapshot, snapshot.roots)
    found = minimise_steps(module, snapshot.obligations(theorem.id), search.prover)
    if not any(n.unused for n in found.needed):
        reasons = "; ".join(d.message for d in found.contradictory.values())
        raise NothingFound(reasons or "this proof needs all its citations")
    return shorten_proofs(info.source, found.needed)
