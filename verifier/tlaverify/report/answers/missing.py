"""Suggest assumptions whose absence may be the reason for a failed proof."""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.explain.refute import Refutation
from tlaverify.induction.assumptions.assumptions import state_disjoint
from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Refuted
from tlaverify.search.invariance.outcome import Synthesised


def missing_assumptions(problem: Problem, found: Synthesised) -> list[Term]:
    r"""The missing assumptions: those of ``guess_assumptions``, and ``S \cap T = {}`` for constant sets.

    The latter are suggested if S and T have common elements in the counterexample to a proof step.
    """
    guessed = guess_assumptions(problem, [lemma.formula for lemma in found.lemmas.values()])
    return list(dict.fromkeys([*guessed, *_apart(problem, found)]))


def _apart(problem: Problem, found: Synthesised) -> Iterator[Term]:
    for result in found.checked.unproved:
        verdict = result.verdict
        if not isinstance(verdict, Refuted) or not isinstance(verdict.counterexample, Refutation):
            continue
        yield from state_disjoint(problem.system, verdict.counterexample.counterexample.constants)
