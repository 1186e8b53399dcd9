"""Let the prover select inductive conjuncts: propose all, replace what it rejects, and propose again.

Source: Flanagan and Leino, "Houdini, an annotation assistant for ESC/Java" (2001).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import Protocol

from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.search.invariance.proposal import Aim, Feedback, Proposal, Proposals


class RevisableCandidates(Protocol):
    """Formulas that change with each failure of the prover."""

    def choose(self) -> Sequence[Term] | None:
        """The formulas to propose next; None to give up."""

    def revise(self, feedback: Feedback) -> bool:
        """Learn from a failure.  Returns False to give up."""


def select_inductive(
    candidates: RevisableCandidates, propose: Callable[[Sequence[Term]], Proposals[Feedback]]
) -> Proposals[None]:
    """Propose the candidates until the prover accepts them, or until they give up."""
    while (formulas := candidates.choose()) is not None:
        feedback = yield from propose(formulas)
        if feedback.holds or not candidates.revise(feedback):
            return


def select_predicates(problem: Problem, predicates: Iterable[Term], depth: Depth) -> Proposals[None]:
    """Propose these state predicates as lemmas, and leave out those that fail."""
    kept = list(dict.fromkeys(predicates))
    while kept:
        feedback = yield from propose_lemmas(problem, kept, depth, may_imply=True)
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


def propose_types(problem: Problem, facts: Sequence[Term]) -> Proposals[Feedback]:
    """Ask whether the facts are a type invariant that needs no lemma."""
    return (yield Proposal(problem, facts, Depth.BRIEF, Aim.TYPES, locate=True))
