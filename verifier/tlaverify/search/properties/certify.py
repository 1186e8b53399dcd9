"""Check the proof of a property whose premises are proved, and drop what the proof does not need."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft, leaves
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Unknown
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.check import (
    MAX_OPEN_STEPS,
    QUICK,
    Checked,
    ProofChecker,
    is_cut_short,
)
from tlaverify.search.invariance.certify.open_steps import complete_proof
from tlaverify.search.invariance.certify.plan import ProofPlan, invariant_of
from tlaverify.search.invariance.certify.proof import ProofBuilder
from tlaverify.search.properties.proof.module import PropertyPlan, build_property_proof
from tlaverify.search.properties.proof.writer import ProofWriter
from tlaverify.solvers.schedule.result import Result

_FIRST_EFFORT: Final = 0.25
"""The share of the prover's budget for the first check. An optional theorem gets more only if it needs it."""


def check_property(plan: PropertyPlan, checker: ProofChecker) -> tuple[PropertyPlan, Checked]:
    """Return the plan without its unproved ``exact`` theorems and unused assumptions, and its results.

    Raises NotSearched if the text of the proof is invalid, and KeyboardInterrupt.
    """
    first = _check(plan, replace(checker, effort=_FIRST_EFFORT))
    plan = _without_failed(plan, first, (r for r in first.unproved if not is_cut_short(r)))
    checked = _check(plan, checker)
    if (shorter := _without_failed(plan, checked, checked.unproved)).exact != plan.exact:
        plan, checked = shorter, _check(shorter, checker)
    unproved = checked.unproved
    few = 0 < len(unproved) <= MAX_OPEN_STEPS and all(isinstance(r.verdict, Unknown) for r in unproved)
    if few and (proofs := complete_proof(checked, checker.prover)) is not None:
        plan = replace(plan, searched=proofs)
        checked = _check(plan, checker)
    if checked.unproved or plan.searched:
        return plan, checked
    quick = replace(checker, effort=QUICK, brief=True, first_pass=True)
    for dropped in (plan.assumed, *((a,) for a in plan.assumed)):
        fewer = replace(plan, assumed=tuple(a for a in plan.assumed if a not in dropped))
        if fewer.assumed != plan.assumed and not (again := _check(fewer, quick)).unproved:
            plan, checked = fewer, again
    return plan, checked


def _without_failed(plan: PropertyPlan, checked: Checked, results: Iterable[Result]) -> PropertyPlan:
    """Drop the ``exact`` theorems to which the results belong."""
    failed = {r.step.split("!")[1] for r in results}
    optional = build_property_proof(plan, checked.name)[1]
    return replace(plan, exact=tuple(formula for name, formula in optional.items() if name not in failed))


def prove_as_theorem(
    problem: Problem, formula: Term, checker: ProofChecker
) -> tuple[Checked, frozenset[Term]] | None:
    """Let the search of ``verify prove`` prove ``Spec => formula``; None if it fails.

    Returns the checked proof, and the assumptions from the TLC model that it does not cite.
    """

    def module(plan: ProofPlan, proof: Draft) -> ProofModule:
        builder = ProofBuilder(plan, checker.path.stem)
        base, writer = builder.module(), ProofWriter(builder, formula)
        claim = ModuleUnit(
            "THEOREM", writer.name("Holds"), f"{builder.specification} => {writer.operand(formula)}", proof
        )
        has_naturals = problem.system.module.scope.lookup("Nat") is not None
        rules = ["NaturalsInduction"] if has_naturals else []
        return ProofModule(base.name, (*base.extends, *rules), (*builder.assumptions(), claim))

    plan = ProofPlan(problem, invariant_of(problem))
    first = replace(checker, effort=QUICK, first_pass=True).check(plan, module(plan, OBVIOUS))
    if not (proofs := complete_proof(first, checker.prover)):
        return None
    (proof,) = proofs.values()
    cited = {fact for _, leaf in leaves(proof, "") if isinstance(leaf, ByProof) for fact in leaf.facts}
    whole = module(plan, proof)
    units = tuple(u for u in whole.units if u is whole.units[-1] or u.name in cited)
    checked = checker.check(plan, replace(whole, units=units))
    assert checked.module.program is not None
    assumed = {a.statement for a in checked.module.program.main.assumes}
    return (
        None if checked.unproved else (checked, frozenset(f for f in problem.from_model if f not in assumed))
    )


def _check(plan: PropertyPlan, checker: ProofChecker) -> Checked:
    checked = checker.check(plan.premises, build_property_proof(plan, checker.path.stem)[0])
    if checked.interrupted:
        raise KeyboardInterrupt
    return checked
