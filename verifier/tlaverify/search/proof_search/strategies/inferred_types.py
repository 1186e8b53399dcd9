"""Add the types that liveness proofs need, where no theorem states them."""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.term import builtin, conjunction
from tlaverify.search.proof_search.problem import Strategy, Subgoal
from tlaverify.search.proof_search.shapes import claim_of, implication, terms_assumed
from tlaverify.search.proof_search.strategies.invariance import known_invariants
from tlaverify.search.proof_search.strategies.strengthen import with_primed


def with_types(strategy: Strategy) -> Strategy:
    r"""The strategy with one more open step, ``Spec => [](x \in S)``, if its steps use inferred types."""

    def prove_with_types(problem: Subgoal) -> Iterator[StepsProof]:
        for steps in strategy(problem):
            used = {p for step in steps.steps for p in step.given}
            types = [t for t in problem.inferred.types if used & {*with_primed([t])}] if used else []
            if not types:
                yield steps
                continue
            definitions = problem.obligation.definitions
            claim = claim_of(problem.obligation.goal, terms_assumed(problem.obligation), definitions)
            stated = frozenset(known_invariants(claim, problem.facts, definitions))
            if stated.issuperset(types):
                yield steps
                continue
            always = implication(claim.assumed, builtin("[]", conjunction(types)))
            *others, last = steps.steps
            yield StepsProof((*others, problem.step(len(others) + 1, always), last))

    return prove_with_types
