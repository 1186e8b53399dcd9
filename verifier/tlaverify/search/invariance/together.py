"""The invariants may be inductive as they stand.  The table of ``verify inductive`` finds that out."""

from collections.abc import Collection, Sequence
from math import inf
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.engine.effort import ALL_PASSES, FIRST_PASSES
from tlaverify.induction.engine.turns import Cost, get_seconds_spent, suspend_checkpoints
from tlaverify.induction.graph.cells import INIT, CellPlan
from tlaverify.induction.problem.types import build_typing
from tlaverify.induction.table.filling import CandidateCells, Filling
from tlaverify.induction.table.fixed_cells import make_decider
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction, is_builtin
from tlaverify.search.invariance.decide import Attempt, finish_proof
from tlaverify.search.invariance.engine import Paused
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Synthesised

_SECONDS: Final = 1.0
"""Each dropped goal costs a new table.  After so many nominal seconds, the searches are the quicker way."""
_PATIENCE: Final = 1.5
"""All searches wait for a quick table, so its failed proofs may take only so many nominal seconds."""


def prove_together(goal: OpenGoal) -> Attempt:
    """The invariants of a TLC model are seldom inductive, so at first they get only the quick tactics."""
    if goal.problem.steps:
        return None
    yield Paused()  # the other goals go first, because one that is proved alone depends on no other
    context = goal.context
    is_named = bool(context.question.properties) or context.subject.model is None
    return _prove_together(goal, Cost.FULL_PROOF if is_named else Cost.WRITTEN)


def prove_together_patiently(goal: OpenGoal) -> Attempt:
    if goal.problem.steps:
        return None
    yield Paused(Cost.FULL_PROOF)
    return _prove_together(goal, Cost.FULL_PROOF)


def _prove_together(goal: OpenGoal, budget: float) -> Synthesised | None:
    """The open goals in one table.  Those that fail are dropped, and all searches get the rest."""
    model = goal.proved
    tried = model.whole.tabled
    if tried.get(goal.problem.goal, 0.0) >= budget:
        return None
    asked = dict.fromkeys((*(other.term for other in goal.context.goals), goal.problem.goal))
    claims = [claim for claim in asked if not model.find(claim) and tried.get(claim, 0.0) < budget]
    tried.update(dict.fromkeys(claims, budget))
    # A row assumes the others, so that the proved goals are rows again, with all that they rest on.
    known = model.extract(conjunct.name for conjunct in map(model.find, asked) if conjunct)
    proved = [row.formula for row in known.rows.values() if not is_builtin(row.formula, "TRUE")]
    deadline = get_seconds_spent() + _SECONDS * goal.budget
    goal.show_status("checking whether the invariants are inductive")
    with suspend_checkpoints():
        while claims:
            filling = _fill_table(goal, [*proved, *claims], budget)
            if not (failed := _list_failed(filling.cells)):
                has_switch = _rests_on_switch(filling.cells) and len([*proved, *claims]) > 1
                alone = _prove_each_alone(goal, claims, budget) if has_switch else None
                return alone or _cite_table(goal, filling, claims, proved)
            kept = [claim for claim in claims if failed.isdisjoint(goal.list_rows(claim))]
            if filling.cells.fixed.refuted:  # more effort cannot help
                tried.update((claim, Cost.FULL_PROOF) for claim in claims if claim not in kept)
            claims = kept if kept != claims and get_seconds_spent() < deadline else []
    return None


def _rests_on_switch(cells: CandidateCells) -> bool:
    return any(is_builtin(one, "=") for plan in cells.table.graph.plans.values() for one in plan.assumptions)


def _prove_each_alone(goal: OpenGoal, claims: Sequence[Term], budget: float) -> Synthesised | None:
    """A switch such as ``Lossy = FALSE`` narrows a theorem, so each goal must need it for itself."""
    result = None
    for claim in sorted(claims, key=lambda claim: claim == goal.problem.goal):
        filling = _fill_table(goal, [claim], budget)
        if not _list_failed(filling.cells) and not _rests_on_switch(filling.cells):
            result = _cite_table(goal, filling, [claim], ())
    return result


def _fill_table(goal: OpenGoal, formulas: Sequence[Term], budget: float) -> Filling:
    """Most tables fail, and their first hard cell shows that."""
    context = goal.context
    problem = goal.problem
    trials = context.trials
    filling = Filling(
        context=context,
        decider=make_decider(context, problem.system, conjunction(formulas), only_model=False),
        additions=problem.additions,
        given=[("Goal", formula) for formula in formulas],
        trials=replace(trials, options=ALL_PASSES.apply(trials.prover.options)),
        options=InductiveOptions(fail_fast=True),
        reserved=goal.proved.whole.taken,
        needs_proofs=True,
    )
    filling.begin()
    filling.find_open_cell(Cost.WRITTEN, _PATIENCE if budget == Cost.WRITTEN else inf)
    if budget > Cost.WRITTEN and not filling.cells.fixed.refuted:
        filling.decide(budget)
    added = filling.cells.candidate.added
    if added and {key.conjunct for key in filling.cells.table.graph.list_open_cells()} == {added}:
        filling.change_types(())  # the other rows may not need the guess
        filling.decide(budget)
    return filling


def _list_failed(cells: CandidateCells) -> set[Term]:
    """The rows with a counterexample, or else those that have resisted.  Empty only if all are proved."""
    graph = cells.table.graph
    unproved = graph.list_open_cells()
    keys = cells.fixed.refuted or [key for key in unproved if key in graph.failures] or unproved
    return {graph.rows[key.conjunct].formula for key in keys}


def _cite_table(
    goal: OpenGoal, filling: Filling, claims: Sequence[Term], proved: Collection[Term]
) -> Synthesised | None:
    """Let the rows of the model's graph cite the lemmas of the table.  Returns the goal's own proof."""
    model = goal.proved
    filling.prepare_proof()
    cells = filling.cells
    lemmas = cells.proof.write_induction()
    model.whole.taken.update(unit.identifier for unit, _ in lemmas.units)
    system = goal.problem.system
    typing = goal.problem.typing.restrict(())
    if cells.candidate.added:
        typing = build_typing(system, cells.table.graph.rows[cells.candidate.added].formula)
    is_own = goal.problem.goal in claims
    claim = goal.problem.goal if is_own else claims[0]
    problem = replace(goal.problem, goal=claim, plain=None, typing=typing)
    proof = model.propose_predicates(problem, [other for other in (*proved, *claims) if other != claim])
    rows = tuple(proof.graph.conjuncts)
    definitions = tuple(name for name in rows if proof.graph.rows[name].definition)
    for key in proof.graph.list_open_cells():
        if not is_builtin(proof.graph.rows[key.conjunct].formula, "TRUE"):
            proof.graph.plans[key] = CellPlan(
                premises=() if key.column == INIT else rows,
                assumptions=lemmas.assumptions,
                draft=ByProof(
                    (lemmas.initiation if key.column == INIT else lemmas.consecution,), definitions
                ),
                effort=FIRST_PASSES,
                units=lemmas.units,
            )
    result = finish_proof(proof, Cost.PLAIN)
    if result is None or is_own:
        return result
    if result.checked.interrupted:
        raise KeyboardInterrupt
    goal.share(result)
    return None
