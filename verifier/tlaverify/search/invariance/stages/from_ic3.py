"""The general engine: IC3 searches in slices, and the table decides each of its guesses."""

from collections.abc import Mapping
from typing import Final

from tlaverify.induction.engine.turns import Cost, note_progress, suspend_checkpoints
from tlaverify.induction.graph.cells import CellKey
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.values import Value
from tlaverify.models.traces.trace import Trace, Violated, search_instance
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, Reason
from tlaverify.search.invariance.proof import InvariantProof
from tlaverify.search.invariance.proposal import Aim, Proposal, Proposals, Wait
from tlaverify.search.invariance.stages.state import InferenceRun
lazy from tlaverify.search.infer.ic3.search import GuessedLemmas, Ic3Search, NoLemmas

SLICE: Final = 0.25
"""The nominal seconds between two updates of the progress line."""
_CELLS_AT_ONCE: Final = 4
"""After so many, a guess counts as progress.  A large table must not be cut off while its cells succeed."""


def propose_by_ic3(run: InferenceRun) -> Proposals[None]:
    model = run.shared.proved
    yield Wait(Cost.WRITTEN)
    problem = replace(run.problem, typing=run.shared.typing or run.problem.typing)
    search = run.ic3 = Ic3Search(problem, run.shared.circuits, model.whole.taken, run.prover.options.seed)
    is_first = True
    while True:
        with suspend_checkpoints():
            found = search.advance(model.statements, SLICE)
        if found is NoLemmas.EXHAUSTED:
            return
        if isinstance(found, Trace):
            raise Violated(_prefer_shortest(found))
        run.on_status(search.progress)
        if isinstance(found, GuessedLemmas):
            if is_first:
                run.on_stage("proving it for constants of every size")
            is_first = False
            if found.is_stable:
                yield Wait(Cost.PROOF)
            search.reject((yield from _propose(run, found)))
        yield Wait(Cost.WRITTEN)


def _prefer_shortest(trace: Trace) -> Trace:
    """A walk may take a detour.  A breadth-first search takes none, if it gets so far."""
    shortest = search_instance(trace.goal, trace.instance).trace
    return shortest if shortest and len(shortest.states) <= len(trace.states) else trace


def _propose(run: InferenceRun, found: GuessedLemmas) -> Proposals[Mapping[Symbol, Value] | None]:
    """If the guess is not proved, return the constants of the table's counterexample, if it has one."""
    wrap = run.shared.proved.whole.wrap_predicate
    needs = {wrap(row) if row else None: tuple(map(wrap, own)) for row, own in found.premises.items()}
    lemmas = LemmaProposal(tuple(map(wrap, found.formulas)), needs, families=found.families)
    budget = Cost.FULL_PROOF if found.is_stable else Cost.WRITTEN
    entry = yield Proposal(replace(run.problem, typing=found.typing), lemmas, budget, Aim.ENTRY)
    proof = entry.proof
    failed = _prove_cells(proof, min(budget, Cost.PROOF))
    if failed is not None and found.is_stable:
        # The long tactics may take ten seconds, in which another engine often finds easier lemmas.
        yield Wait(budget)
        failed = _prove_cells(proof, budget)
    if failed is None:
        reasons = (
            Reason(wrap(lemma), wrap(row) if row else None, action)
            for (lemma, row), action in found.reasons.items()
        )
        yield replace(entry.again, aim=Aim.PROOF, reasons=tuple(reasons))
        return None
    counterexample = proof.prover.refute_cell(proof, failed)
    return counterexample.constants if counterexample else None


def _prove_cells(proof: InvariantProof, budget: float) -> CellKey | None:
    """The first cell that stays open."""
    while keys := proof.graph.list_open_cells()[:_CELLS_AT_ONCE]:
        if (failed := proof.prove_cells(budget, keys, locate=True)) is not None:
            return failed
        note_progress()
    return None
