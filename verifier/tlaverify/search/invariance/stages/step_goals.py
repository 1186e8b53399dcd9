"""Stages for problems with ``steps``. Many steps follow from the proved invariants, or need none."""

from __future__ import annotations

from dataclasses import replace

from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.invariance.outcome import Synthesised, try_proof
from tlaverify.search.invariance.stages.state import InferenceRun


def without_types(run: InferenceRun) -> Synthesised | None:
    """Prove the steps without a type invariant, if the types are not inductive by themselves."""
    pause(Cost.PLAIN)
    problem = run.problem
    if run.shared.typing is not None or not run.shared.open_types:
        return None
    return try_proof(
        run.shared.proved.propose(replace(problem, typing=problem.typing.only(()))), Depth.PATIENT
    )


def with_proved_lemmas(run: InferenceRun) -> Synthesised | None:
    """Let the steps assume everything that is proved. This needs no circuit."""
    pause(Cost.PROOF)
    model = run.shared.proved
    if not (names := model.graph.conjuncts[::-1]):
        return None
    formulas = [model.graph.rows[name].formula for name in names]
    return try_proof(
        model.propose_predicates(model.with_proved_types(run.problem, names), formulas), Depth.PATIENT
    )
