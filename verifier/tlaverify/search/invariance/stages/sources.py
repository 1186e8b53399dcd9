"""The one list of all that is tried for a goal: sources of lemmas, and searches for violations.

It also tells which sources run in the first round.  Where the learners are fast, they find the plainest
lemmas.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import Final

from msgspec import Struct

from tlaverify.induction.engine.turns import Cost, pause
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.finiteness import list_counted_sets
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.table.tactics.order import ORDER
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Bind, Level, conjunction
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.grammar.grammar import SOURCES
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.infer.mining import walks
from tlaverify.search.invariance.candidates import select_predicates
from tlaverify.search.invariance.proposal import Proposals
from tlaverify.search.invariance.stages.from_cells import CELLS, propose_from_cells, propose_holding
from tlaverify.search.invariance.stages.from_engine import propose_by_ic3
from tlaverify.search.invariance.stages.mined import propose_mined
from tlaverify.search.invariance.stages.state import LEARNER, MINING, InferenceRun
from tlaverify.search.invariance.stages.table import propose_hard_goals, propose_inductive_goals
from tlaverify.search.invariance.stages.with_lemmas import (
    propose_after_long_search,
    propose_until_late,
    take_turn,
)
from tlaverify.search.invariance.stages.without_search import (
    propose_no_lemmas,
    propose_own_predicates,
    propose_proved_conjuncts,
)

_OWN_LEMMAS: Final = 3
"""Many modules have one or two invariants that their model does not check."""


class Stage(Struct, frozen=True):
    """A place in ``STAGES``.  It has either ``propose`` or ``walk``.

    propose    yields guesses.  It raises Violated if it meets a state that violates the goal.
    walk       yields reachable states for other constants, once for all goals.  One may violate the goal.
    for_steps  whether it also applies to problems with step goals.
    is_quick   whether ``verify prove`` tries it briefly before its own strategies.
    is_early   whether it runs in the first round.  If so, it runs in the second only with new lemmas.
               None for a stage that runs just once.
    """

    name: str
    propose: Callable[[InferenceRun], Proposals[None]] | None = None
    walk: Callable[[InferenceRun], Iterable[Walks]] | None = None
    for_steps: bool = False
    is_quick: bool = False
    is_early: Callable[[InferenceRun], bool] | None = None

    def suits(self, problem: Problem, quick: bool) -> bool:
        return (self.is_quick or not quick) and (self.for_steps or not problem.steps)


def _propose_hints(run: InferenceRun) -> Proposals[None]:
    """The learners get the hints, too.  But circuits cannot express all of them, and may misjudge others."""
    # Each goal would fail at the types.  Mining has its own.
    if run.has_open_types and run.has_many_slow_goals:
        return
    if hints := run.problem.additions.hints:
        pause(Cost.WRITTEN)
        run.on_status("trying the hints")
        yield from select_predicates(run.problem, hints)


def _propose_for_quorums(run: InferenceRun) -> Proposals[None]:
    if run.problem.steps:  # a property that needs lemmas often finds them among the model's invariants
        pause(Cost.LONG_SEARCH)
        yield from propose_proved_conjuncts(run)
    yield from take_turn(run, "quorum-sequences", first=True)


def _walk_other_constants(run: InferenceRun) -> Iterator[Walks]:
    if mine := run.find_mine():
        yield from mine.evidence
    yield from walks.walk_larger_instance(run.problem, *walks.LARGEST, walks.BRIEF_SHARE)
    uneven = list(walks.walk_uneven_instances(run.problem))
    yield from uneven
    if uneven and run.problem.model:
        yield from walks.search_symbolically(run.problem, uneven[0].instance, run.prover)


def _explore_one_more_process(run: InferenceRun) -> Iterable[Walks]:
    return () if run.is_large else walks.explore_one_more_process(run.problem)


def _suits_circuits(run: InferenceRun) -> bool:
    """Whether the system is large, or computes with numbers."""
    if run.has_many_slow_goals:
        return True
    if _has_own_learner(run):
        return False
    goals, system = conjunction([run.problem.goal, *run.problem.related]), run.problem.system
    # The learner states the number of processes at some labels in a form that is much easier to prove.
    counted = (unfold_head(members, system.own) for members in list_counted_sets(goals, system.definitions))
    has_plain_count = any(isinstance(members, Bind) for members in counted) and not find_uses(goals, system)
    adds = uses_operator(system.next, system.own, {"+", "-"})
    return run.is_large or (adds and not has_plain_count) or (run.has_many_goals and _suits_mining(run))


def _suits_mining(run: InferenceRun) -> bool:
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


def _suits_general_learner(run: InferenceRun) -> bool:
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


STAGES: Final[tuple[Stage, ...]] = (
    Stage("no-lemmas", propose_no_lemmas, for_steps=True),
    Stage("table", propose_inductive_goals),
    Stage("hints", _propose_hints, for_steps=True, is_quick=True),
    Stage("corner-cases", walk=lambda run: walks.walk_corner_cases(run.problem), for_steps=True),
    Stage("ic3", propose_by_ic3, for_steps=True),
    Stage(CELLS, propose_from_cells, is_early=_suits_circuits),
    Stage("other-constants", walk=_walk_other_constants, is_early=lambda run: run.has_many_slow_goals),
    Stage("constants-from-numerals", walk=lambda run: walks.walk_to_numerals(run.problem, run.budget)),
    Stage(MINING, propose_mined, is_quick=True, is_early=_suits_mining),
    Stage("holding", propose_holding, is_early=_suits_circuits),
    Stage("quorum-sequences", _propose_for_quorums, for_steps=True),
    Stage("own-predicates", propose_own_predicates, for_steps=True),
    Stage(LEARNER, propose_until_late, for_steps=True, is_early=_suits_general_learner),
)
"""``--trace`` records these and the last stages by their names."""
LAST_STAGES: Final[tuple[Stage, ...]] = (
    Stage("hard-table", propose_hard_goals),
    Stage("one-more-process", walk=_explore_one_more_process),
    Stage("long-search", propose_after_long_search, for_steps=True),
)


def list_traced_names() -> list[str]:
    """All that ``--without`` can switch off: the stages, the tactics for cells, and the sources of atoms."""
    stages = (stage.name for stage in (*STAGES, *LAST_STAGES))
    return [*stages, *(method.run.__name__ for method in ORDER), *(f"atoms:{name}" for name in SOURCES)]
