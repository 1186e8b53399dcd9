"""Equations, bounds and other conjectures go straight to the prover, before any learner."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import IS_FINITE
from tlaverify.induction.engine.turns import Cost, get_seconds_spent, pause, suspend_checkpoints
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.problem import Problem, widen_types
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Apply, Term, conjunction, is_builtin
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.selection import FactSelection
from tlaverify.search.invariance.proposal import Proposals
from tlaverify.search.invariance.stages.mined import MinedLemmas, has_own_lemmas
from tlaverify.search.invariance.stages.state import InferenceRun

CONJECTURES: Final = "conjectures"
"""The name of this source."""
_SELECTION_SECONDS: Final = (1.0, 3.0)
"""The nominal seconds for a selection in each round.  One or two lemmas fit into the first."""
_MAX_WASTE: Final = 4.0
"""After so many nominal seconds without a proof, no goal of the model gets a second round."""


def should_conjecture_first(run: InferenceRun) -> bool:
    """Whether the learners would be slow.  Otherwise they are as fast, and miss nothing."""
    problem, system = run.problem, run.problem.system
    if run.mines_quickly:
        return False  # that source has the conjectures, too
    with suppress(NotExplored):
        is_consensus = not run.has_many_goals and STRATEGIES["quorum-sequences"].applies(problem)
        if is_consensus or has_own_lemmas(run):
            return False  # each has a source of its own
    if run.is_large or (run.has_many_goals and run.has_arithmetic):
        return True
    if any(find_uses(text, system) for text in (problem.searched, system.next)):
        return True
    if not run.has_arithmetic:
        return False
    pause(Cost.WRITTEN)
    mine = run.find_quick_mine()
    return mine is not None and bool(mine.conjectures.shifted or mine.conjectures.laws)


def has_quorums_and_sequences(run: InferenceRun) -> bool:
    """Such a system gets its conjectures only after its own strategy has failed."""
    with suppress(NotExplored):
        return STRATEGIES["quorum-sequences"].applies(run.problem)
    return False


def propose_conjectures(run: InferenceRun) -> Proposals[None]:
    """The conjectures that exclude the goal's spliced counterexamples.  Raises Violated."""
    if run.has_conjectured:
        return
    run.has_conjectured = True
    pause(Cost.WRITTEN)
    run.on_status("trying equations and bounds")
    if (mine := run.find_quick_mine()) is None:
        return
    problem, shared = _choose_types(run), run.shared
    goal, types = problem.searched, problem.typing.formula
    for walks in mine.evidence:
        walks.check(problem.goal)
    if types in shared.unproved or not mine.is_true(goal) or not mine.is_true(types):
        return
    selection = FactSelection(mine, goal, [types], {}, lambda: shared.proved.statements, with_clauses=False)
    selection.require(goal, [*_list_witnesses(problem, mine), *_list_finite_sets(problem, mine)])
    if problem.typing.open and types != goal:
        selection.require(goal, [types])
    yield from _propose_in_rounds(run, problem, selection)
    if types in selection.banned - {goal}:
        shared.unproved.add(types)


def _propose_in_rounds(run: InferenceRun, problem: Problem, selection: FactSelection) -> Proposals[None]:
    """The easy goals of a model go first, because the others often need them as lemmas."""
    lemmas = MinedLemmas(run, problem, selection, deepest=Depth.PATIENT)
    for seconds in _SELECTION_SECONDS:
        selection.seconds, began = seconds, get_seconds_spent()
        with suspend_checkpoints():  # or several goals would select and prove the same lemmas side by side
            yield from lemmas.select()
        run.shared.note_waste(CONJECTURES, get_seconds_spent() - began)
        if not selection.is_late:
            return
        pause(Cost.WRITTEN)
        if run.shared.wasted.get(CONJECTURES, 0.0) > _MAX_WASTE:
            return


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
