"""Tell which sources run in the first round.  Where the learners are fast, they find the plainest lemmas."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from tlaverify.induction.engine.turns import Cost, pause
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Bind, Level, conjunction
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.invariance.stages.state import InferenceRun

_OWN_LEMMAS: Final = 3
"""Many modules have one or two invariants that their model does not check."""


def suits_circuits(run: InferenceRun) -> bool:
    """Whether the system is large, or computes with numbers."""
    if run.has_many_slow_goals:
        return True
    if _has_own_learner(run):
        return False
    goals, system = conjunction([run.problem.goal, *run.problem.related]), run.problem.system
    # The learner states the number of processes at some labels in a form that is much easier to prove.
    counted = (unfold_head(members, system.own) for members in list_counted_sets(goals, system.definitions))
    has_plain_count = any(isinstance(members, Bind) for members in counted) and not find_uses(goals, system)
    adds = any(symbol.name in ("+", "-") for symbol in symbols_in(system.next, system.own))
    return run.is_large or (adds and not has_plain_count) or (run.has_many_goals and suits_mining(run))


def suits_mining(run: InferenceRun) -> bool:
    """Whether the learners' circuits would be impossible or huge, or the states obey an equation."""
    problem, system = run.problem, run.problem.system
    if run.has_many_slow_goals or run.shared.learns_slowly:
        return True
    if _has_own_learner(run):
        return False
    if run.is_large or run.has_large_helpers or problem.typing.missing:
        return True
    if any(find_uses(text, system) for text in (problem.searched, system.next)):
        return True
    if not run.has_arithmetic:
        return False
    pause(Cost.WRITTEN)
    mine = run.find_mine()
    return mine is not None and bool(mine.conjectures.shifted or mine.conjectures.laws)


def suits_general_learner(run: InferenceRun) -> bool:
    """It is slow with quorums and sequences.  It also keeps all types, where mining chooses among them."""
    return not run.shared.open_types and not _has_quorums_and_sequences(run)


def _has_quorums_and_sequences(run: InferenceRun) -> bool:
    with suppress(NotExplored):
        return STRATEGIES["quorum-sequences"].applies(run.problem)
    return False


def _has_own_learner(run: InferenceRun) -> bool:
    """One strategy is made for quorums with sequences, and one for the lemmas that a module defines."""
    with suppress(NotExplored):
        return _has_quorums_and_sequences(run) or _has_own_lemmas(run)
    return False


def _has_own_lemmas(run: InferenceRun) -> bool:
    """Whether the module defines several true predicates, but checks few.  They are meant for a proof."""
    problem, system = run.problem, run.problem.system
    used = symbols_in(conjunction([system.specification, problem.goal, *problem.related]), system.definitions)
    unused = {s for s in system.own if not s.arity and s.level is Level.STATE and s not in used}
    if len(unused) < _OWN_LEMMAS or len(problem.related) >= _OWN_LEMMAS:
        return False
    true = list_true_definitions(run.get_small_space().get_instances(problem))
    return sum(term.op in unused for term in true) >= _OWN_LEMMAS
