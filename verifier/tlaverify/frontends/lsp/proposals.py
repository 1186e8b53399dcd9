"""Compute new texts for a theorem or step with solvers."""

from typing import Final, Literal

from msgspec import Struct

from tlaverify.api.job import Job, ModuleText
from tlaverify.api.proving import BUDGET_S, ProofRequest
from tlaverify.check.proofs.draft import Draft, OpenLeaf, level_below, replaced
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.elaborate import obligations_of_draft
from tlaverify.check.session.advice.fact_checker import FactChecker
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.check.session.vacuity.contexts import check_proof
from tlaverify.frontends.lsp.reading import whole_module
from tlaverify.frontends.lsp.state import ModuleState, StepCursor
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.proof_search.citations import SufficientPremises, cite
from tlaverify.search.proof_search.decompose import list_decompositions
from tlaverify.search.proof_search.facts import list_citable_facts
from tlaverify.search.proof_search.minimisation import CitationHistory
from tlaverify.search.proof_search.problem import Subgoal
from tlaverify.search.proof_search.prover import BudgetedProver, OutOfBudget
from tlaverify.solvers.schedule.job import Goal
lazy from tlaverify.search.proof_search.shorten import minimise_steps, shorten_proofs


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

    job  has the texts of the other open modules, the token, and the report of progress.
    """

    state: ModuleState
    prover: Prover
    job: Job

    @property
    def snapshot(self) -> Snapshot:
        assert self.state.snapshot is not None
        return self.state.snapshot

    @property
    def module_text(self) -> ModuleText:
        return ModuleText(self.state.path, self.state.text)


def found_proof(search: Search, cursor: StepCursor, depth: int) -> str:
    """Find a proof for a theorem or step without one.

    All its obligations are proved, except in a split.

    depth  the nesting depth of steps; 1 for a split, which may leave steps open.
    """
    snapshot, prover, theorem, step = search.snapshot, search.prover, cursor.theorem, cursor.step.outline.id
    module = SelectedModule(search.state.path, snapshot=snapshot, roots=snapshot.roots)
    standing = FactChecker(Project((module,)), prover.options, prover.pool)
    request = ProofRequest(module, step, prover.options, prover.pool, standing, prover=_searcher(prover))
    found = request.run(theorem, depth)
    draft, left = found.attempt.draft, found.attempt.open(step)
    split = depth == 1 and left and step not in left
    # The editor's prover checks the leaves again, so that their results are known after the edit.
    if (split or found.confirmed) and _prove_leaves(prover, theorem, step, draft):
        return insert_draft(cursor, draft)
    reasons = (text for d in found.diagnostics for text in (d.message, *d.notes))
    raise NothingFound("; ".join(["no proof was found", *reasons]))


def propose_decomposition(search: Search, cursor: StepCursor, title: str) -> str:
    """Decompose a step or theorem by the method of ``proof_search.decompose`` with this title.

    A part is proved if citations suffice for it; else it stays open.
    """
    theorem, step = cursor.theorem, cursor.step.outline.id
    searcher, facts = _searcher(search.prover), list_citable_facts(theorem.context)
    obligation = next(o for o in obligations_of_draft(theorem, OpenLeaf(), step) if o.omitted)
    way = next((d for d in list_decompositions(obligation) if d.title == title), None)
    if way is None:
        raise NothingFound("the step has changed in the meantime")
    draft: Draft = way.steps(Subgoal(theorem, obligation, facts, searcher, level_below(step)))
    try:
        for part in obligations_of_draft(theorem, draft, step):
            found = cite(part, facts, searcher) if part.omitted else None
            if isinstance(found, SufficientPremises):
                by = CitationHistory(searcher).shorten(found).write_by(facts)
                draft = replaced(draft, {part.step: by}, step)
    except OutOfBudget:
        search.job.report("the rest is left open")
    _prove_leaves(search.prover, theorem, step, draft)
    return insert_draft(cursor, draft)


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
    blamed, diagnostics = check_proof(theorem, own, results, prover.options, prover.pool)
    for said in diagnostics:
        if said.code == "vacuous":
            raise NothingFound(said.message)
    if blamed:
        names = " and ".join(dict.fromkeys(h.name or "an assumption" for h in blamed))
        raise NothingFound(f"only a proof from a contradiction was found: {names} cannot hold together")
    return True


def insert_draft(cursor: StepCursor, draft: Draft) -> str:
    """Insert the draft into the module's text.

    The theorem's own source may be older than the module's text (``modules.unchanged``).
    """
    module = cursor.state.module
    assert module is not None
    editor = ModuleEditor(module.source.text, module.node)
    return editor.apply([editor.prove(cursor.node, draft)])


def shorter_proofs(search: Search, cursor: StepCursor) -> str:
    """Remove unneeded citations from a theorem's proof; a second run confirms the result."""
    snapshot, info = search.snapshot, search.state.module
    assert info is not None
    found = minimise_steps(whole_module(snapshot), snapshot.obligations(cursor.theorem.id), search.prover)
    if not any(n.unused for n in found.needed):
        reasons = "; ".join(d.message for d in found.contradictory.values())
        raise NothingFound(reasons or "this proof needs all its citations")
    return shorten_proofs(info.source, found.needed)
