"""The stage that needs no circuit: the plain proof, with facts that are mined from random walks."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tlaverify.kernel.term import Term
from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.infer.clauses.statement import statement
from tlaverify.search.infer.learn.proof_graph import ProofGraph
from tlaverify.search.infer.learn.written import lemma_of, written_predicates
from tlaverify.search.infer.mining.selection import Mine, Selection
from tlaverify.search.infer.mining.walks import evidence, larger_instances
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.check import Checked
from tlaverify.search.invariance.certify.plain import FailedStep
from tlaverify.search.invariance.certify.plan import StepKey
from tlaverify.search.invariance.certify.shapes import Shapes
from tlaverify.search.invariance.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.stages.state import InferenceRun

_MAX_PROOFS: Final = 6
"""How often the prover may reject an invariant before the stage gives up."""


def with_mined_lemmas_first(run: InferenceRun) -> Synthesised | None:
    """Mine before the learner starts, unless the user's own types are a good basis for its circuits.

    Without a TLC model, the walks are poor evidence, and the learner's complete search in small instances is
    better.
    """
    problem, typing = run.problem, run.problem.typing
    is_open = typing.formula in run.shared.open_types and not run.shared.proved.find(typing.formula)
    has_good_types = typing.name and not is_open and not run.plan().large_helpers
    return None if problem.model is None or has_good_types else with_mined_lemmas(run)


def with_mined_lemmas(run: InferenceRun) -> Synthesised | None:
    """Select lemmas against spliced counterexamples, and let the prover check them.  Raises Violated."""
    if run.has_mined:
        return None
    run.has_mined = True
    pause(Cost.WRITTEN)
    run.on_status("mining facts from random walks")
    problem, shared = run.problem, run.shared
    if shared.shapes is None:
        if not (walks := evidence(problem)):
            return None
        mine = Mine(walks, problem.related or (problem.searched,), written_predicates(problem))
        shared.shapes = Shapes(mine, problem, run.checker)
    shapes = shared.shapes
    for walks_ in shapes.mine.evidence:
        walks_.check(problem.goal)
    if not shapes.mine.is_true(problem.searched):  # it has no value in some state
        return None
    problem = replace(problem, typing=shapes.typing())
    selection = Selection(shapes.mine, problem.searched, shapes.facts, shapes.demoted)
    for _ in range(_MAX_PROOFS):
        selection.proved = [statement(lemma) for lemma in shared.proved.lemmas]
        if not selection.complete():
            break
        found = _prove(run, problem, selection, shapes)
        if isinstance(found, Synthesised):
            return found
        target, failed = found
        action = failed.key.case - 1 if failed.key.case else None
        is_step = failed.key.theorem == "consecution"
        if not (is_step and selection.strengthen(target, action)) and not selection.drop(target):
            break
        with_larger_constants(run)
    with_larger_constants(run)
    return None


def _prove(
    run: InferenceRun, problem: Problem, selection: Selection, shapes: Shapes
) -> Synthesised | tuple[Term, FailedStep]:
    """The proof of the selected invariant, or else the conjunct that has a failing step."""
    lemmas = {lemma_of(formula, run.shared.number(formula)): formula for formula in selection.lemmas}
    plan = run.plan(problem, ProofGraph(tuple(lemmas), {}))
    invariant = plan.invariant
    names = [conjunct.name for conjunct in (invariant.goal, *invariant.lemmas)]
    plan = shapes.with_steps(replace(plan, invariant=invariant.with_all_premises(names)))
    found: Checked | FailedStep | None = None
    if lemmas and selection.is_consequence():
        found = shapes.prover.check(replace(plan, implied=True))
    if found is None or (isinstance(found, FailedStep) and found.key.conjunct == invariant.goal.name):
        found = shapes.prover.check(plan)
    if isinstance(found, FailedStep):
        formulas = dict(zip(names, (problem.searched, *lemmas.values()), strict=True))
        return formulas.get(found.key.conjunct, problem.searched), found
    if found.unproved:
        return problem.searched, FailedStep(StepKey("initiation", invariant.goal.name), is_hard=True)
    checked = drop_unused_assumptions(found, run.checker)
    return Synthesised(checked, dict(zip(lemmas, checked.plan.invariant.lemmas, strict=True)))


def with_larger_constants(run: InferenceRun) -> None:
    """Look for a violation with larger constants, which the user's model would miss.  Raises Violated."""
    pause(Cost.SEARCH)
    run.on_status("walking with larger constants")
    if run.shared.larger is None:
        run.shared.larger = list(larger_instances(run.problem))
    for walks in run.shared.larger:
        walks.check(run.problem.goal)
