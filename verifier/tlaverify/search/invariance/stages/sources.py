"""Sources of lemmas that need no circuit.  A source only proposes state predicates; the prover selects."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.kernel.term import Term
from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.outcome import Synthesised, try_proof
from tlaverify.search.invariance.stages.state import InferenceRun


@dataclass(frozen=True, slots=True)
class LemmaSource:
    """``propose`` returns state predicates that may be invariants.  A false one only costs time.

    depth  how hard the prover tries each cell.  The likelier the predicates, the deeper.
    """

    name: str
    propose: Callable[[InferenceRun], Sequence[Term]]
    depth: Depth


def _propose_hints(run: InferenceRun) -> Sequence[Term]:
    """The learners get the hints, too.  But circuits cannot express all of them, and may misjudge others."""
    return run.problem.additions.hints


LEMMA_SOURCES: Final = (LemmaSource("hints", _propose_hints, Depth.THOROUGH),)


def try_proposed_lemmas(run: InferenceRun) -> Synthesised | None:
    """Try the predicates of one source after the other."""
    for source in LEMMA_SOURCES:
        if predicates := source.propose(run):
            pause(Cost.WRITTEN)
            run.on_status(f"trying the {source.name}")
            if found := prove_with_predicates(run, run.problem, predicates, source.depth):
                return found
    return None


def prove_with_predicates(
    run: InferenceRun, problem: Problem, predicates: Sequence[Term], depth: Depth
) -> Synthesised | None:
    """Prove the goal with those of the predicates whose cells are proved."""
    model, kept = run.shared.proved, list(dict.fromkeys(predicates))
    while kept:
        proof = model.propose_consequence(problem, kept, Depth.BRIEF) or model.propose_predicates(
            problem, kept
        )
        failed = proof.find_failure(depth, locate=True)
        if failed is None:
            return try_proof(proof, depth)
        names = [conjunct.name for conjunct in proof.lemmas.values()]
        if failed.conjunct not in names:  # fewer premises would not help the goal or the types
            return None
        del kept[names.index(failed.conjunct)]
    return None
