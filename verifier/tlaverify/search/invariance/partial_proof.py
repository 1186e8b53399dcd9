"""The proof that remains when a search ends without a complete one."""

from __future__ import annotations

from dataclasses import replace

from tlaverify.check.proofs.draft import OpenLeaf, replaced
from tlaverify.check.proofs.rename import numbered
from tlaverify.search.engine.effort import ALL_PASSES_BRIEFLY
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.invariance.checked import check_module
from tlaverify.search.invariance.outcome import Inconclusive, Inference, Synthesised


def write_partial_proof(outcome: Inference) -> str | None:
    """The text of the module with the lemmas found so far; None if the search has proposed none.

    An unproved step gets a step for each action. The steps that stay unproved are OMITTED.
    """
    if isinstance(outcome, Synthesised):
        proof = outcome.checked.proof
    elif isinstance(outcome, Inconclusive) and outcome.proof is not None:
        proof = outcome.proof
    else:
        return None
    # Some cells are false, so none gets the attempts that are slow to fail.
    proof.prover.prove_cells(proof, Depth.BRIEF, exhaustive=True, locate=True)
    for key, failure in proof.graph.failures.items():  # the user gets the simplest statement
        proof.graph.failures[key] = replace(failure, plan=replace(failure.plan, primed=()))
    module = proof.write_module()
    checked = check_module(proof, module, proof.prover.trials, ALL_PASSES_BRIEFLY)
    omitted = {result.step: OpenLeaf("not proved") for result in checked.unproved}
    units = (
        replace(
            unit, proof=unit.proof and numbered(replaced(unit.proof, omitted, f"{module.name}!{unit.name}"))
        )
        for unit in module.units
    )
    return replace(module, units=tuple(units)).text()
