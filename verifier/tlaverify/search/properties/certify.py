"""Check the proof of a property whose premises are proved, and drop what the proof does not need."""

from collections.abc import Iterable, Set
from contextlib import suppress
from typing import Final

from tlaverify.check.proofs.draft import OBVIOUS
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.induction.engine.effort import ALL_PASSES, FIRST_PASSES, Effort
from tlaverify.induction.engine.turns import BudgetSpent, note_progress
from tlaverify.induction.graph.trials import CellTrials, is_cut_short
from tlaverify.induction.graph.writer import list_words
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.search.invariance.checked import Checked, check_module
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.proof_search.open_steps import prove_open_steps
from tlaverify.search.properties.proof.module import PropertyBuilder, PropertyPlan
from tlaverify.search.properties.proof.writer import ProofWriter
from tlaverify.solvers.minimal import shrink
from tlaverify.solvers.schedule.result import Result

_FIRST_EFFORT: Final = Effort("", 0.25)
"""The effort of the first check. An optional theorem gets more only if it needs it."""


def check_property(plan: PropertyPlan, checker: CellTrials) -> tuple[PropertyPlan, Checked]:
    """Return the plan without its unproved ``exact`` theorems and unused assumptions, and its results.

    Raises NotSearched if the text of the proof is invalid, and KeyboardInterrupt.
    """
    # With a small share of each pass, a step fails in several before one proves it.
    failed = _check(plan, checker, FIRST_PASSES).unproved
    hard = {result.step for result in failed}
    if not all(map(is_cut_short, failed)):  # a step that has run out of resources would do so again
        first = _check(plan, checker, _FIRST_EFFORT)
        plan = _drop_failed(plan, (r for r in first.unproved if not is_cut_short(r)))
    checked = _check(plan, checker)
    if (shorter := _drop_failed(plan, checked.unproved)).exact != plan.exact:
        plan, checked = shorter, _check(shorter, checker)
    open_steps = [result.step for result in checked.unproved]
    if checked.is_nearly_proved and (proofs := prove_open_steps(checked.module, open_steps, checker.prover)):
        plan = replace(plan, searched=proofs)
        checked = _check(plan, checker)
    if checked.unproved or plan.searched:
        return plan, checked
    return _drop_assumptions(plan, checked, checker, hard)


def _drop_assumptions(
    plan: PropertyPlan, checked: Checked, checker: CellTrials, hard: Set[str]
) -> tuple[PropertyPlan, Checked]:
    """Drop the assumptions that a complete proof does not need.  If the budget ends, the others stay.

    hard  the steps that the first passes did not prove.  If one cites an assumption, each trial would fail.
    """
    cited = (h.statement for o in checked.obligations if o.step in hard for h in o.hypotheses)
    if not plan.assumed or any(statement in plan.assumed for statement in cited):
        return plan, checked
    note_progress()  # the proof is complete, so this search gets a new patience

    def keep_only(assumed: list[Term]) -> bool:
        nonlocal plan, checked
        fewer = replace(plan, assumed=tuple(assumed))
        if not (again := _check(fewer, checker, FIRST_PASSES)).unproved:
            plan, checked = fewer, again
        return not again.unproved

    with suppress(BudgetSpent):
        if not keep_only([]):
            shrink(plan.assumed, keep_only)
    return plan, checked


def _drop_failed(plan: PropertyPlan, results: Iterable[Result]) -> PropertyPlan:
    """Drop the ``exact`` theorems to which the results belong."""
    failed = {r.step.split("!")[1] for r in results}
    optional = PropertyBuilder(plan).exact
    return replace(plan, exact=tuple(formula for name, formula in optional.items() if name not in failed))


def prove_as_theorem(problem: Problem, formula: Term, checker: CellTrials) -> Checked | None:
    """Let the search of ``verify prove`` prove ``Spec => formula``; None if it fails.

    The module has only those assumptions from the TLC model that the proof cites.
    """
    empty = GraphView(problem, checker).propose(problem)
    outline, writer = empty.outline, ProofWriter(empty, formula)
    name, goal = writer.name("Holds"), writer.print_operand(formula)
    claim = ModuleUnit("THEOREM", name, f"{empty.scope.specification} => {goal}", OBVIOUS)
    rules = ["NaturalsInduction"] if problem.system.module.scope.lookup("Nat") else []
    module = ProofModule(outline.name, (*outline.extends, *rules), (*outline.assumptions.values(), claim))
    first, step = check_module(empty, module, checker, FIRST_PASSES), f"{module.name}!{claim.name}"
    if first.interrupted:
        raise KeyboardInterrupt
    if not (proofs := prove_open_steps(first.module, [step], checker.prover)):
        return None
    claim = replace(claim, proof=proofs[step])
    cited = (unit for unit in outline.assumptions.values() if unit.name in list_words(claim))
    checked = check_module(empty, replace(module, units=(*cited, claim)), checker)
    return None if checked.unproved else checked


def _check(plan: PropertyPlan, checker: CellTrials, effort: Effort = ALL_PASSES) -> Checked:
    checked = check_module(plan.premises, PropertyBuilder(plan).write_module(), checker, effort)
    if checked.interrupted:
        raise KeyboardInterrupt
    return checked
