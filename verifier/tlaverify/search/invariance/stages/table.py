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
from tlaverify.search.invariance.proposal import Aim, Proposal, Proposals, Wait
from tlaverify.search.invariance.stages.state import InferenceRun

_SECONDS: Final = 1.0
"""Each dropped goal costs a new table.  After so many nominal seconds, the searches are the quicker way."""
_PATIENCE: Final = 1.5
"""All searches wait for a quick table, so its failed proofs may take only so many nominal seconds."""


def propose_inductive_goals(run: InferenceRun) -> Proposals[None]:
    """The invariants of a TLC model are seldom inductive, so at first they get only the quick tactics."""
    yield Wait(Cost.WRITTEN)  # the other goals go first, because one that is proved alone depends on no other
    context = run.shared.context
    is_named = bool(context.question.properties) or context.subject.model is None
    yield from _propose_together(run, Cost.FULL_PROOF if is_named else Cost.WRITTEN)


def propose_hard_goals(run: InferenceRun) -> Proposals[None]:
    yield Wait(Cost.FULL_PROOF)
    yield from _propose_together(run, Cost.FULL_PROOF)


def _propose_together(run: InferenceRun, budget: float) -> Proposals[None]:
    """The open goals in one table.  Those that fail are dropped, and all searches get the rest."""
    model = run.shared.proved
    tried = model.whole.tabled
    if tried.get(run.problem.goal, 0.0) >= budget:
        return
    asked = dict.fromkeys((*(goal.term for goal in run.shared.context.goals), run.problem.goal))
    goals = [goal for goal in asked if not model.find(goal) and tried.get(goal, 0.0) < budget]
    tried.update(dict.fromkeys(goals, budget))
    # A row assumes the others, so that the proved goals are rows again, with all that they rest on.
    known = model.extract(conjunct.name for conjunct in map(model.find, asked) if conjunct)
    proved = [row.formula for row in known.rows.values() if not is_builtin(row.formula, "TRUE")]
    deadline = get_seconds_spent() + _SECONDS * run.budget
    run.on_status("checking whether the invariants are inductive")
    with suspend_checkpoints():
        while goals:
            filling = _fill_table(run, [*proved, *goals], budget)
            if not (failed := _list_failed(filling.cells)):
                if _rests_on_switch(filling.cells) and len([*proved, *goals]) > 1:
                    yield from _propose_alone(run, goals, budget)
                yield from _propose_proved(run, filling, goals, proved)
                return
            kept = [goal for goal in goals if failed.isdisjoint(run.list_rows(goal))]
            if filling.cells.fixed.refuted:  # more effort cannot help
                tried.update((goal, Cost.FULL_PROOF) for goal in goals if goal not in kept)
            goals = kept if kept != goals and get_seconds_spent() < deadline else []


def _rests_on_switch(cells: CandidateCells) -> bool:
    return any(is_builtin(one, "=") for plan in cells.table.graph.plans.values() for one in plan.assumptions)


def _propose_alone(run: InferenceRun, goals: Sequence[Term], budget: float) -> Proposals[None]:
    """A switch such as ``Lossy = FALSE`` narrows a theorem, so each goal must need it for itself."""
    for goal in sorted(goals, key=lambda goal: goal == run.problem.goal):  # its proof ends this search
        filling = _fill_table(run, [goal], budget)
        if not _list_failed(filling.cells) and not _rests_on_switch(filling.cells):
            yield from _propose_proved(run, filling, [goal], ())


def _fill_table(run: InferenceRun, formulas: Sequence[Term], budget: float) -> Filling:
    """Most tables fail, and their first hard cell shows that."""
    context = run.shared.context
    problem = run.problem
    trials = context.trials
    filling = Filling(
        context=context,
        decider=make_decider(context, problem.system, conjunction(formulas), only_model=False),
        additions=problem.additions,
        given=[("Goal", formula) for formula in formulas],
        trials=replace(trials, options=ALL_PASSES.apply(trials.prover.options)),
        options=InductiveOptions(fail_fast=True),
        reserved=run.shared.proved.whole.taken,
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


def _propose_proved(
    run: InferenceRun, filling: Filling, goals: Sequence[Term], proved: Collection[Term]
) -> Proposals[None]:
    """Let the rows of the model's graph cite the lemmas of the table."""
    model = run.shared.proved
    filling.prepare_proof()
    cells = filling.cells
    lemmas = cells.proof.write_induction()
    model.whole.taken.update(unit.identifier for unit, _ in lemmas.units)
    system = run.problem.system
    typing = run.problem.typing.restrict(())
    if cells.candidate.added:
        typing = build_typing(system, cells.table.graph.rows[cells.candidate.added].formula)
    is_own = run.problem.goal in goals
    goal = run.problem.goal if is_own else goals[0]
    problem = replace(run.problem, goal=goal, plain=None, typing=typing)
    proof = model.propose_predicates(problem, [other for other in (*proved, *goals) if other != goal])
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
    feedback = yield Proposal(
        problem, budget=Cost.PLAIN, aim=Aim.PROOF if is_own else Aim.TABLE, continues=proof
    )
    if feedback.holds and feedback.result:
        run.shared.add(feedback.result)
