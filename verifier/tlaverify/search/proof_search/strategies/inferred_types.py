"""Add the types that liveness proofs need, where no theorem states them."""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.term import builtin, conjunction
from tlaverify.search.proof_search.problem import Strategy, Subgoal
from tlaverify.search.proof_search.shapes import build_implication, claim_of, list_assumed_terms
from tlaverify.search.proof_search.strategies.invariance import list_known_invariants
from tlaverify.search.proof_search.strategies.strengthen import add_primed


def supply_types(strategy: Strategy) -> Strategy:
    r"""The strategy with one more open step, ``Spec => [](x \in S)``, if its steps use inferred types."""

    def prove_with_types(problem: Subgoal) -> Iterator[StepsProof]:
        for steps in strategy(problem):
            used = {p for step in steps.steps for p in step.given}
            types = [t for t in problem.inferred.offered if used & {*add_primed([t])}] if used else []
            if not types:
                yield steps
                continue
            definitions = problem.obligation.definitions
            claim = claim_of(problem.obligation.goal, list_assumed_terms(problem.obligation), definitions)
            stated = frozenset(list_known_invariants(claim, problem.facts, definitions))
            if stated.issuperset(types):
                yield steps
                continue
            always = build_implication(claim.assumed, builtin("[]", conjunction(types)))
            *others, last = steps.steps
            yield StepsProof((*others, problem.write_step(len(others) + 1, always), last))

    return prove_with_types
