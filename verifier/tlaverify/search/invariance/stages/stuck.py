"""Say where a search has got stuck: what is proved, and which step breaks the induction."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tlaverify.induction.engine.turns import suspend_checkpoints
from tlaverify.induction.evidence.splicing import TRIES, Splicer
from tlaverify.induction.graph.cells import INIT, NEXT
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Term
from tlaverify.models.traces.trace import breaking_step
from tlaverify.search.invariance.apart import tell_apart
from tlaverify.search.invariance.open_step import OpenStep
from tlaverify.search.invariance.outcome import Inconclusive
from tlaverify.search.invariance.stages.easy_lemmas import find_easy_lemmas
from tlaverify.search.invariance.stages.state import InferenceRun

_MAX_SUSPECTS: Final = 4
"""More names would not fit on the line of an open check."""


def explain_open_goal(run: InferenceRun, found: Inconclusive) -> Inconclusive:
    """Complete the result of a search.  This does not pause, so it can follow BudgetSpent."""
    model, problem = run.shared.proved, run.problem
    own = set(variables_in(problem.stated, problem.system.definitions))
    known = [f for f in model.statements if own.intersection(variables_in(f, problem.system.definitions))]
    with suspend_checkpoints():
        step = found.open
        if step is None or not step.way.actions:
            step = _splice_open_step(run, [*known, *(lemma.formula for lemma in found.lemmas)]) or step
        mine = run.shared.mine or run.find_quick_mine()
        if run.shared.easy_lemmas is None:
            run.shared.easy_lemmas = find_easy_lemmas(run, mine) if mine else []
        return replace(
            found,
            easy=tuple(model.whole.name_formula(formula, "Lemma") for formula in run.shared.easy_lemmas),
            open=step,
            proved=tuple(filter(None, map(model.find, known))),
            obstacle="" if step else _describe_failed_cell(run),
            proof=found.proof or model.propose_predicates(problem, [*known, *problem.additions.hints]),
        )


def _splice_open_step(run: InferenceRun, lemmas: list[Term]) -> OpenStep | None:
    """A counterexample to induction that differs as little as possible from a reachable state."""
    problem, mine = run.problem, run.shared.mine or run.find_quick_mine()
    if mine is None:
        return None
    splicer, goal = Splicer(mine.evidence), problem.goal
    invariant = [goal, problem.typing.formula, *lemmas]
    actions = splicer.list_actions_on(goal)
    states = splicer.splice(invariant, splicer.find_causes(goal, actions), TRIES // 2)
    for action in actions:
        if not (broken := splicer.find_counterexamples(goal, states, action)):
            continue
        smallest = min(broken, key=lambda spliced: len(repr(spliced.state)))
        if way := breaking_step(goal, smallest.walks.instance, smallest.state):
            known = (
                dict(zip(problem.system.variables, state, strict=True)) for state in smallest.walks.states
            )
            causes = splicer.find_causes(goal, [action])
            values = {variable: value for variable, value in way.states[0].items() if variable in causes}
            return OpenStep(way, "", way.actions[0].name, tell_apart(values, known, complete=False))
    return None


def _describe_failed_cell(run: InferenceRun) -> str:
    """Name the action at which the prover has failed most often, or else those that change the goal."""
    model, problem = run.shared.proved, run.problem
    subjects = {model.whole.name_step_goal(step).name: "a premise about steps" for step in problem.steps}
    subjects[model.whole.name_formula(problem.searched, "Property").name] = "it"
    for key, _ in model.prover.blame.most_common():
        if key.conjunct in subjects and key.column != NEXT:
            action = (
                "the initial states" if key.column == INIT else problem.system.actions[key.column - 1].name
            )
            return f"the solvers could not prove {subjects[key.conjunct]} for {action}"
    if run.shared.open_types and not model.rows:
        return "its types are not known to be inductive"
    own = set(variables_in(problem.stated, problem.system.definitions))
    assigned = get_dependencies(problem.system).assigned
    names = list(
        dict.fromkeys(action.name for action in problem.system.actions if own & assigned[action.closed])
    )
    if not names:
        return "it is not known to hold in the initial states"
    more = " and others" if len(names) > _MAX_SUSPECTS else ""
    suspects = ", ".join(names[:_MAX_SUSPECTS]) + more
    return f"no counterexample to induction was found, but it is unproved for {suspects}"
