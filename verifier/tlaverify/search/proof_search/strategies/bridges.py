"""Prove a liveness property by chaining proved leads-to theorems with implications.

Before: the goal ``P ~> R``, and a theorem that says ``P ~> Q``.
After:  the step ``Q => R``; the rest is propositional temporal logic.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice, product
from typing import Final

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.hypotheses import theorem
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, is_builtin, is_builtin_of, negation
from tlaverify.search.proof_search.inferred import InferredInvariants
from tlaverify.search.proof_search.problem import Subgoal, number_steps
from tlaverify.search.proof_search.shapes import TemporalGoal, build_implication, state_fair_step
from tlaverify.search.proof_search.strategies.invariance import list_proved_claims
from tlaverify.search.proof_search.strategies.liveness import (
    leads_to_operands,
    list_invariants,
    read_liveness_claim,
)

_MAX_THEOREMS: Final = 4
"""Maximum number of theorems to chain. The latest theorems are preferred.  Each pair costs a query."""


def propose_bridges(problem: Subgoal) -> Iterator[StepsProof]:
    """Propose implications that link the goal and the proved leads-to properties into a chain."""
    claim, stated = read_liveness_claim(problem), list(islice(_list_proved_leads_to(problem), _MAX_THEOREMS))
    if claim is None or not stated:
        return
    starts, ends = ([pair[side] for pair in stated] for side in (0, 1))
    if (enabled := _find_enabling_condition(goal := claim.other[0])) is not None:
        # if the action stays enabled, a theorem leads to a state in which it is not
        pairs = [(enabled, after) for after in (*starts, *map(negation, ends))]
    elif (own := leads_to_operands(goal, "<>")) is not None:
        pairs = [(a, b) for a, b in product((own[0], *ends), (*starts, own[1])) if a != b and (a, b) != own]
    else:
        return
    yield from prove_by_implications(problem, claim, pairs)


def prove_by_implications(
    problem: Subgoal, claim: TemporalGoal, pairs: Sequence[tuple[Term, Term]]
) -> Iterator[StepsProof]:
    """Prove a temporal goal from those implications ``a => b`` in ``pairs`` that hold in all states."""
    # no step proves inferred types
    known = list_invariants(replace(problem, inferred=InferredInvariants()), claim)
    holds = problem.hold(known, [builtin("=>", *pair) for pair in pairs], quickly=True)
    true = {
        theorem(build_implication((*known, a), b), f"<0>{n}"): (a, b)
        for n, (a, b) in enumerate(pairs)
        if holds[n]
    }
    if true and (found := problem.suffices(problem.obligation, tuple(true))) is not None:
        used = (pair for fact, pair in true.items() if fact in found.selection)
        yield number_steps(problem.prove_implication((a,), known, b) for a, b in used)


def _find_enabling_condition(goal: Term) -> Term | None:
    r"""Return the enabling condition E of a fairness goal, or of ``[]<>~E \/ []<>A`` in an INSTANCE."""
    if is_builtin_of(goal, ("WF_", "SF_")):
        return builtin("ENABLED", state_fair_step(goal))
    ends = leads_to_operands(goal.args[0], "<>") if is_builtin(goal, "\\/") else None
    return None if ends is None else ends[0]


def _list_proved_leads_to(problem: Subgoal) -> Iterator[tuple[Term, Term]]:
    """P and Q of each ``P ~> Q`` that a theorem concludes, the last theorem first."""
    for claim in reversed(list_proved_claims(problem)):
        found = (leads_to_operands(part, "<>") for part in claim.other)
        yield from (ends for ends in found if ends and problem.are_states(ends))
