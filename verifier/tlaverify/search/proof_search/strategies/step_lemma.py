r"""Prove ``Spec => []P`` with a predicate that a theorem of the module shows to be preserved by each step.

Before: the goal ``Spec => []Safe``, and the lemma ``Inv /\ [Next]_vars => Inv'``.
After:  ``Init => Inv`` and ``Inv => Safe``; the lemma is cited for the rest.
"""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.term import Level, Term, conjunction, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.search.proof_search.lemma import lemma_of
from tlaverify.search.proof_search.problem import Subgoal, numbered, with_qed
from tlaverify.search.proof_search.shapes import TemporalGoal, claim_of, terms_assumed
from tlaverify.search.proof_search.strategies.invariance import known_invariants
from tlaverify.search.proof_search.strategies.strengthen import with_primed


def by_step_lemma(problem: Subgoal) -> Iterator[StepsProof]:
    """Try each preserved predicate that implies the goal, starting from the last theorem."""
    obligation, definitions = problem.obligation, problem.obligation.definitions
    if level_of(obligation.goal, definitions) is not Level.TEMPORAL:
        return
    claim = claim_of(obligation.goal, terms_assumed(obligation), definitions)
    if claim.other or not claim.always or any(level_of(p, definitions) > Level.STATE for p in claim.always):
        return
    known, goal = known_invariants(claim, problem.facts, definitions), conjunction(claim.always)
    for invariant in _preserved(problem, claim, known):
        if invariant == goal or not problem.hold((invariant, *known), [goal], quickly=True)[0]:
            continue
        first = problem.implied(claim.initially(definitions), known, invariant)
        yield with_qed(*numbered([first, problem.implied((invariant,), known, goal)]))


def _preserved(problem: Subgoal, claim: TemporalGoal, known: tuple[Term, ...]) -> Iterator[Term]:
    """Find the predicates that a theorem proves to be preserved, given the invariants ``known``."""
    for fact in reversed(problem.facts):
        lemma = lemma_of(fact.hypothesis.statement) if fact.level is Level.ACTION else None
        if lemma is not None and not lemma.variables and not {*lemma.premises}.isdisjoint(claim.steps):
            after = [c.args[0] for c in lemma.conclusions if is_builtin(c, "'")]
            if (
                after
                and {*lemma.premises} <= {*after, *claim.steps, *with_primed(known)}
                and {*after} - {*known}
            ):
                yield conjunction(after)
