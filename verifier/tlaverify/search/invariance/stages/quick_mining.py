"""Mine lemmas for a model with many invariants: from few states, one goal at a time."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from typing import Final

from tlaverify.induction.engine.turns import Cost, pause, suspend_checkpoints
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.folds import find_folds
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.term import Apply, Symbol, Term
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.selection import FactSelection
from tlaverify.search.invariance.proposal import Proposals
from tlaverify.search.invariance.stages.mined import (
    MinedLemmas,
    begin_selection,
    find_shapes,
    list_sources,
    propose_domains,
    propose_with_domains,
)
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.without_search import propose_proved_conjuncts

_FEW_VARIABLES: Final = 3
"""A goal about more variables is mostly a type invariant, which their domains cannot prove."""
_ARITHMETIC: Final = ("Len", "Cardinality", "+", "-", "*", "%")
"""These mean nothing without the types of their operands."""
_SECONDS_PER_VARIABLE: Final = 0.5
"""The expected cost of a goal grows with the variables that it depends on."""
_SELECTION_SECONDS: Final = 8.0
"""The nominal seconds for which one goal may select lemmas while the others wait.  Most need less."""


def propose_own_domains(run: InferenceRun) -> Proposals[None]:
    """A small goal of a large model before any type, because the types may never be proved."""
    mine = _find_mine(run)
    if mine is None or not _may_need_no_types(run, mine):
        return
    with suspend_checkpoints():  # or another goal would begin its long attempts halfway
        yield from propose_domains(run, mine, Depth.GLANCE)
    if not find_folds([mine.system.next], mine.system):
        return
    # The type of a recursively computed value is seldom proved, so lemmas go without it, too.
    pause(Cost.WRITTEN)
    selection = FactSelection(mine, run.problem.searched, (), {}, lambda: run.shared.proved.statements)
    selection.seconds = _SELECTION_SECONDS
    with suspend_checkpoints():
        if not selection.complete():
            return
        own = variables_in(run.problem.searched, mine.system.definitions)
        yield from propose_with_domains(run, mine, [*_guess_types(mine, own), *selection.lemmas], Depth.BRIEF)


def _guess_types(mine: Mine, variables: Iterable[Symbol]) -> list[Term]:
    return [type_ for variable in variables for type_ in mine.paths.roots[variable].list_type_facts()[:1]]


def _may_need_no_types(run: InferenceRun, mine: Mine) -> bool:
    goal, definitions = run.problem.searched, mine.system.definitions
    own = variables_in(goal, definitions)
    if run.shared.typing or not run.is_large or len(own) > _FEW_VARIABLES or run.has_costly_goal:
        return False
    paths = (path for variable in own for path in mine.paths.roots[variable].list_descendants())
    has_sequences = any(isinstance(value, tuple) and value for path in paths for _, value in path.values)
    terms = reached_subterms([goal], mine.system.own)
    used = {t.op.name for t in terms if isinstance(t, Apply) and (t.free or variables_in(t, definitions))}
    return used.isdisjoint(_ARITHMETIC) and not (has_sequences and "DOMAIN" in used)


def propose_quickly_mined(run: InferenceRun) -> Proposals[None]:
    """Like ``propose_mined``.  The small goals go first, because the others often need them as lemmas."""
    if (mine := _find_mine(run)) is None:
        return
    goal, sources = run.problem.searched, list_sources(run.problem)
    cost = (Cost.FULL_PROOF if run.has_costly_goal else Cost.SEARCH) + _SECONDS_PER_VARIABLE * len(sources)
    pause(cost)
    known = [*_guess_types(mine, variables_in(goal, mine.system.definitions)), *run.shared.proved.statements]
    if not FactSelection(mine, goal, known, {}, lambda: ()).is_inductive():
        cost += Cost.SEARCH
        pause(cost)
    run.on_status("mining facts from random walks")
    yield from propose_proved_conjuncts(run)
    shapes = find_shapes(run, mine, sources if run.is_large else set(mine.system.variables))
    yield from shapes.complete()
    lemmas = begin_selection(run, mine, shapes)
    lemmas.selection.require(goal, [*mine.list_stronger_forms(goal), *run.supporting])
    if run.has_costly_goal:  # a failure of the prover would cost more than a few needless lemmas
        lemmas.selection.add_bounds(None)
    yield from _propose_in_turns(lemmas, cost)
    pause(Cost.LONG_SEARCH)  # the later stages seldom help, so the other goals finish this one first


def _find_mine(run: InferenceRun) -> Mine | None:
    """None if the stage does not apply, or if the goal has no value in some state."""
    mine = run.find_quick_mine() if run.mines_quickly else None
    return mine if mine and mine.is_true(run.problem.searched) else None


def _propose_in_turns(lemmas: MinedLemmas, cost: float) -> Proposals[None]:
    """Pause only after a setback.  With shorter turns, goals would work on the same lemmas at once."""
    lemmas.selection.seconds = _SELECTION_SECONDS
    lemmas.on_failure = partial(pause, cost)
    while True:
        with suspend_checkpoints():
            yield from lemmas.select()
        if not lemmas.selection.is_late:
            return
        pause(cost)
