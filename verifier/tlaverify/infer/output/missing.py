"""Suggest assumptions whose absence may be the reason for a failed proof."""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.explain.refute import Refutation
from tlaverify.infer.outcome import Found
from tlaverify.infer.premises.assumptions import disjoint
from tlaverify.infer.premises.missing_assumptions import unsaid
from tlaverify.infer.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Refuted


def missing_assumptions(problem: Problem, found: Found) -> list[Term]:
    r"""The missing assumptions: those of ``unsaid``, and ``S \cap T = {}`` for constant sets.

    The latter are suggested if S and T have common elements in the counterexample to a proof step.
    """
    formulas = [*unsaid(problem, [n.formula for n in found.lemmas.values()]), *_apart(problem, found)]
    return list(dict.fromkeys(formulas))


def _apart(problem: Problem, found: Found) -> Iterator[Term]:
    for result in found.checked.unproved:
        verdict = result.verdict
        if not isinstance(verdict, Refuted) or not isinstance(verdict.counterexample, Refutation):
            continue
        yield from disjoint(problem.system, verdict.counterexample.counterexample.constants)
