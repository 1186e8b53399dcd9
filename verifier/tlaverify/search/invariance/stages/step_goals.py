"""A stage for problems with ``steps``. Many steps follow from the proved invariants."""

from __future__ import annotations

from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.invariance.outcome import Synthesised, try_proof
from tlaverify.search.invariance.stages.state import InferenceRun


def try_proved_lemmas(run: InferenceRun) -> Synthesised | None:
    """Let the steps assume everything that is proved. This needs no circuit."""
    pause(Cost.PROOF)
    model = run.shared.proved
    if not (names := list(model.rows)[::-1]):
        return None
    formulas = [model.rows[name].formula for name in names]
    return try_proof(
        model.propose_predicates(model.use_proved_types(run.problem, names), formulas), Depth.PATIENT
    )
