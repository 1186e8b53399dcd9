"""Decide whether a filled table answers its question.  Only this lets ``verify inductive`` pass."""

from collections.abc import Sequence
from functools import partial

from msgspec import Struct

from tlaverify.check.session.vacuity.check import Findings, VacuityCheck
from tlaverify.induction.assumptions.consistency import examine_premise, without_unused
from tlaverify.induction.engine.effort import ALL_PASSES
from tlaverify.induction.graph.prover import UNREADABLE
from tlaverify.induction.graph.trials import explain_failure
from tlaverify.induction.table.filling import Filling
from tlaverify.induction.table.in_model import check_last
from tlaverify.induction.table.premise import examine_fixed_premise
from tlaverify.induction.table.table import ModelOutcome
from tlaverify.kernel.term import Term, builtin
from tlaverify.models.systems.verification_conditions import implication
from tlaverify.solvers.schedule.cache import DISAGREES
from tlaverify.solvers.schedule.result import Result


class TableCertificate(Struct, frozen=True):
    """What the last checks of a table without open cells have found.

    objection  why the cells do not answer the question; empty if they do.
    in_model   the result of testing the cells that only hold.
    findings   the evidence and the doubts that the answer is vacuous.
    """

    objection: str
    in_model: ModelOutcome
    findings: Findings

    @property
    def is_granted(self) -> bool:
        return not self.objection and not self.in_model.violated


def certify(filling: Filling, disagreements: Sequence[Result]) -> TableCertificate | None:
    """Check the proved cells again as one proof, and make sure that the answer is not vacuous.

    disagreements  the results for which ``--recheck`` has contradicted the cache, also during this call.

    Returns None unless every cell is proved, or holds for all constants that the question is about.
    """
    cells = filling.cells
    graph = cells.table.graph
    unproved = graph.list_open_cells()
    if not all(map(cells.fixed.suffices, unproved)):
        return None
    objection = ""
    work = 0.0
    in_model = ModelOutcome()
    needs_no_proof = unproved and all(cells.fixed.suffices(key) for key in graph.plans if key.conjunct)
    if filling.layers or not needs_no_proof:
        objection, work = _check_proof(filling, disagreements)
    if unproved and not objection:
        filling.options.status("testing the answer")
        in_model, objection = check_last(filling.decider, filling.given, cells.candidate)
    if filling.options.wants_proof:  # the file has them all, and fails if one does
        own = cells.table.builder.outline.own
        cells.theorems.audit(unit.name for unit in own if unit.keyword and unit.name.isidentifier())
    return TableCertificate(objection, in_model, _examine_premise(filling, work))


def list_unused_assumptions(filling: Filling) -> set[Term]:
    """The assumptions from the TLC model on which no answer rests.  A counterexample satisfies all."""
    cells = filling.cells
    graph = cells.table.graph
    if filling.options.fixed_constants:
        return set(cells.problem.from_model)
    if cells.fixed.refuted or any(map(cells.fixed.suffices, graph.list_open_cells())):
        return set()
    cited = (plan.assumptions for plan in graph.plans.values())
    return set(cells.problem.from_model).difference(
        *cited, cells.proof.list_cited_assumptions(), *graph.premises_of_facts.values()
    )


def list_assumed(filling: Filling) -> list[Term]:
    return [
        formula for _, formula in filling.cells.problem.list_assumptions(list_unused_assumptions(filling))
    ]


def _check_proof(filling: Filling, disagreements: Sequence[Result]) -> tuple[str, float]:
    """An objection to the proof, if there is one, and the nominal seconds of its hardest step."""
    cells = filling.cells
    builder = cells.table.builder
    text = cells.proof.write_needed().text()
    omitted = cells.proof.name_open_cells().items()
    granted = [f"{builder.outline.name}!{lemma}" for key, lemma in omitted if cells.fixed.suffices(key)]
    snapshot = filling.trials.read(text)
    obligations = [o for t in snapshot.theorems.values() if t.id not in granted for o in t.obligations]
    results = filling.trials.check(obligations, ALL_PASSES)
    filling.options.on_proof(obligations, results)
    claim = builtin("[]", cells.candidate.formula)
    objections = (
        *(f"{UNREADABLE}: {d.message}" for d in snapshot.diagnostics),
        *(f"{r.id}: {DISAGREES}" for r in disagreements),
        *(f"{r.step} is not proved: {explain_failure(r)}" for r in results if not r.proved),
        filling.context.find_objection(
            claim, list_assumed(filling), snapshot, results, granted=granted, theorem=builder.safe
        )
        or "",
    )
    hardest = max((result.work for result in results), default=0.0)
    return objections[0], hardest


def _examine_premise(filling: Filling, work: float) -> Findings:
    """``work``: the nominal seconds of the hardest step of the proof."""
    cells = filling.cells
    prover = filling.context.prover
    check = VacuityCheck(prover.options, prover.pool, work)
    if filling.options.fixed_constants or cells.table.graph.list_open_cells():
        return examine_fixed_premise(cells.problem, cells.fixed, check)
    problem = without_unused(cells.problem, list_assumed(filling))
    invariant = cells.candidate.formula
    key = implication(problem.system, problem.system.specification, invariant)
    examine = partial(examine_premise, problem, [invariant], check)
    return filling.trials.checker.search_unless_failed("vacuity", key, examine) or ()
