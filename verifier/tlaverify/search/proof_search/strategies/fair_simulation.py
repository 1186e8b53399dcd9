"""Prove the fairness of an abstract action B from that of an action A which implements it.

Each step of A is a step of B, and A is enabled whenever B is.  Source: L. Lamport, "The Temporal Logic of
Actions", rules WF2 and SF2.
"""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.term import builtin, is_builtin, is_builtin_of
from tlaverify.search.proof_search.problem import Subgoal, add_qed, number_steps
from tlaverify.search.proof_search.shapes import state_fair_step
from tlaverify.search.proof_search.strategies.liveness import (
    list_fairness,
    list_invariants,
    read_liveness_claim,
)
from tlaverify.search.proof_search.strategies.strengthen import add_primed


def prove_fair_simulation(problem: Subgoal) -> Iterator[StepsProof]:
    """For the goal ``Spec => WF_w(B)`` or ``SF_w(B)``, try each fair action of the specification."""
    claim = read_liveness_claim(problem)
    if claim is None or not is_builtin_of(wanted := claim.other[0], ("WF_", "SF_")):
        return
    abstract, known = state_fair_step(wanted), list_invariants(problem, claim)
    for fair in list_fairness(problem, claim):
        if is_builtin(wanted, "SF_") and not is_builtin(fair.formula, "SF_"):
            continue
        step = state_fair_step(fair.formula)
        taken = problem.prove_implication((step,), (*claim.steps, *add_primed(known)), abstract)
        if taken.is_proved:
            enabled = problem.prove_implication(
                (builtin("ENABLED", abstract),), known, builtin("ENABLED", step)
            )
            yield add_qed(*number_steps([*([fair.follows] if fair.follows else []), taken, enabled]))
