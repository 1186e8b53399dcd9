"""Let the prover select inductive conjuncts: propose all, replace what it rejects, and propose again.

Source: Flanagan and Leino, "Houdini, an annotation assistant for ESC/Java" (2001).
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.search.invariance.proposal import Aim, Feedback, Proposal, Proposals


def select_predicates(problem: Problem, predicates: Iterable[Term]) -> Proposals[None]:
    """Propose these state predicates as lemmas, and leave out those that fail."""
    kept = list(dict.fromkeys(predicates))
    while kept:
        feedback = yield from propose_lemmas(problem, kept, Depth.THOROUGH, may_imply=True)
        if not feedback.rejected:  # if the goal has failed, fewer premises would not help it
            return
        kept = [predicate for predicate in kept if predicate not in feedback.rejected]


def propose_lemmas(
    problem: Problem, lemmas: Sequence[Term], depth: Depth, *, may_imply: bool
) -> Proposals[Feedback]:
    """``may_imply``: whether to ask first if the lemmas imply the goal, which saves its induction."""
    if may_imply:
        implication = yield Proposal(problem, lemmas, Depth.BRIEF, Aim.IMPLICATION)
        if implication.holds:
            return (yield replace(implication.again, depth=depth, aim=Aim.PROOF, locate=True))
    return (yield Proposal(problem, lemmas, depth, locate=True))
