"""Equations, bounds and other conjectures go straight to the prover, before any learner (ADR 081)."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Apply, Term, conjunction, is_builtin
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.engine.turns import Cost, get_seconds_spent, pause, suspend_checkpoints
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.graph.facts.operators import find_uses
from tlaverify.search.infer.grammar.choices import find_choices
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.selection import FactSelection
from tlaverify.search.infer.premises.missing_assumptions import IS_FINITE
from tlaverify.search.infer.problem.dependencies import get_dependencies
from tlaverify.search.infer.problem.folds import find_folds
from tlaverify.search.infer.problem.problem import Problem, widen_types
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.stages.mined import SelectionProver, has_own_lemmas
from tlaverify.search.invariance.stages.state import InferenceRun

_SELECTION_SECONDS: Final = (1.0, 3.0)
"""The nominal seconds for a selection in each round.  One or two lemmas fit into the first."""
_MAX_WASTE: Final = 4.0
"""After so many nominal seconds without a proof, no goal of the model gets a second round."""


def try_conjectures_first(run: InferenceRun) -> Synthesised | None:
    """Go before the learners if these would be slow.  Otherwise they are as fast, and miss nothing."""
    problem, system = run.problem, run.problem.system
    if run.mines_quickly:
        return None  # that stage has the conjectures, too
    with suppress(NotExplored):
        is_consensus = not run.has_many_goals and STRATEGIES["quorum-sequences"].applies(problem)
        if is_consensus or has_own_lemmas(run):
            return None  # each has a stage of its own
    if run.is_large or (run.has_many_goals and run.has_arithmetic):
        return try_conjectures(run)
    if any(find_uses(text, system) for text in (problem.searched, system.next)):
        return try_conjectures(run)
    if not run.has_arithmetic:
        return None
    pause(Cost.WRITTEN)
    mine = run.find_quick_mine()
    return try_conjectures(run) if mine and (mine.conjectures.shifted or mine.conjectures.laws) else None


def try_conjectures(run: InferenceRun) -> Synthesised | None:
    """Prove the goal with the conjectures that exclude its spliced counterexamples.  Raises Violated."""
    if run.has_conjectured:
        return None
    run.has_conjectured = True
    pause(Cost.WRITTEN)
    run.on_status("trying equations and bounds")
    if (mine := run.find_quick_mine()) is None:
        return None
    problem, shared = _choose_types(run), run.shared
    goal, types = problem.searched, problem.typing.formula
    for walks in mine.evidence:
        walks.check(problem.goal)
    if types in shared.unproved or not mine.is_true(goal) or not mine.is_true(types):
        return None
    selection = FactSelection(mine, goal, [types], {}, lambda: shared.proved.statements, with_clauses=False)
    selection.require(goal, [*_list_witnesses(problem, mine), *_list_finite_sets(problem, mine)])
    if problem.typing.open and types != goal:
        selection.require(goal, [types])
    found = _prove_in_rounds(run, problem, selection)
    if types in selection.banned - {goal}:
        shared.unproved.add(types)
    return found


def _prove_in_rounds(run: InferenceRun, problem: Problem, selection: FactSelection) -> Synthesised | None:
    """The easy goals of a model go first, because the others often need them as lemmas."""
    prover, shared = SelectionProver(run, problem, selection, deepest=Depth.PATIENT), run.shared
    for seconds in _SELECTION_SECONDS:
        selection.seconds, began = seconds, get_seconds_spent()
        with suspend_checkpoints():  # or several goals would select and prove the same lemmas side by side
            found = prover.prove()
        shared.conjecturing = 0.0 if found else shared.conjecturing + get_seconds_spent() - began
        if found or not selection.is_late:
            return found
        pause(Cost.WRITTEN)
        if shared.conjecturing > _MAX_WASTE:
            break
    return None


def _choose_types(run: InferenceRun) -> Problem:
    """If the types are not inductive, leave out their upper bounds, and let them have lemmas."""
    problem, shared = run.problem, run.shared
    typing, system = shared.typing or problem.typing, problem.system
    if typing.formula not in shared.open_types or shared.proved.find(typing.formula):
        return replace(problem, typing=typing)
    wider = widen_types(problem, sets=True).typing
    if run.is_large or not run.has_many_goals:
        wider = wider.restrict(
            get_dependencies(system).reach(variables_in(problem.searched, system.definitions))
        )
    return replace(problem, typing=replace(wider, open=not shared.proved.find(wider.formula)))


def _list_witnesses(problem: Problem, mine: Mine) -> list[Term]:
    """That each CHOOSE has a candidate.  Splicing skips a state without one, but the prover considers it."""
    choices = find_choices((problem.searched, problem.system.next), problem.system)
    claims = (
        choice.site.close(choice.has_candidate) for choice in choices if not is_builtin(choice.source, "{}")
    )
    return [
        claim for claim in claims if variables_in(claim, problem.system.definitions) and mine.is_true(claim)
    ]


def _list_finite_sets(problem: Problem, mine: Mine) -> list[Term]:
    """The facts about a fold or a choice may need a finite set.  No counterexample can show that."""
    system, texts = problem.system, (problem.searched, problem.system.next)
    if system.module.scope.lookup(IS_FINITE.name) is None:
        return []
    sets = [fold.range for _, fold in find_folds(texts, system) if fold.over == "set"]
    sets += (c.source for c in find_choices(texts, system) if not c.list_limits(system.definitions, ()))
    roots = (mine.paths.roots[variable] for variable in variables_in(conjunction(sets), system.definitions))
    paths = (path for root in roots for path in root.list_descendants() if path.values)
    return [
        p.quantify(Apply(IS_FINITE, (p.term,)))
        for p in paths
        if all(isinstance(v, frozenset) for _, v in p.values)
    ]
