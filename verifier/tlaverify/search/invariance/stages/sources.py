"""The one list of all that is tried for a goal: sources of lemmas, and searches for violations."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import KW_ONLY, dataclass
from functools import partial
from typing import Final, TypeAlias

from tlaverify.induction.engine.turns import Cost, pause
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.problem import Problem
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.mining import walks
from tlaverify.search.invariance.candidates import select_predicates
from tlaverify.search.invariance.proposal import Proposals
from tlaverify.search.invariance.stages.conjectured import (
    CONJECTURES,
    has_quorums_and_sequences,
    propose_conjectures,
    should_conjecture_first,
)
from tlaverify.search.invariance.stages.from_cells import (
    CELLS,
    propose_from_cells,
    propose_holding,
    should_decide_cells_first,
    should_decide_cells_late,
)
from tlaverify.search.invariance.stages.mined import has_own_lemmas, propose_mined, should_mine_first
from tlaverify.search.invariance.stages.quick_mining import propose_own_domains, propose_quickly_mined
from tlaverify.search.invariance.stages.state import LEARNER, InferenceRun
from tlaverify.search.invariance.stages.with_lemmas import propose_until_late, take_turn
from tlaverify.search.invariance.stages.without_search import (
    propose_fewer_types,
    propose_no_lemmas,
    propose_own_predicates,
)


@dataclass(frozen=True, slots=True)
class _Entry:
    """A place in ``STAGES``.

    for_invariants, for_steps  whether it applies to problems without and with step goals.
    is_quick  whether it takes only a second or two.  ``verify prove`` tries these before its own strategies.
    when      is asked when its turn has come.
    """

    name: str
    _: KW_ONLY
    for_invariants: bool = True
    for_steps: bool = False
    is_quick: bool = False
    when: Callable[[InferenceRun], bool] = lambda _: True

    def suits(self, problem: Problem, quick: bool) -> bool:
        if quick and not self.is_quick:
            return False
        return self.for_steps if problem.steps else self.for_invariants


@dataclass(frozen=True, slots=True)
class LemmaSource(_Entry):
    """``propose`` yields guesses.  It raises Violated if it meets a state that violates the goal."""

    propose: Callable[[InferenceRun], Proposals[None]]


@dataclass(frozen=True, slots=True)
class Refuter(_Entry):
    """``walk`` yields reachable states for other constants, once for all goals.  One may violate the goal."""

    walk: Callable[[InferenceRun], Iterable[Walks]]


Stage: TypeAlias = LemmaSource | Refuter


def _propose_hints(run: InferenceRun) -> Proposals[None]:
    """The learners get the hints, too.  But circuits cannot express all of them, and may misjudge others."""
    if run.has_open_types and run.mines_quickly:  # each goal would fail at the types; mining has its own
        return
    if hints := run.problem.additions.hints:
        pause(Cost.WRITTEN)
        run.on_status("trying the hints")
        yield from select_predicates(run.problem, hints, Depth.THOROUGH)


def _await_invariants(_: InferenceRun) -> Proposals[None]:
    """A property that needs lemmas often finds them among the model's invariants."""
    pause(Cost.LONG_SEARCH)
    yield from ()


def _walk_usual_and_largest(run: InferenceRun) -> Iterator[Walks]:
    if mine := run.find_quick_mine():
        yield from mine.evidence
        yield from walks.walk_larger_instances(run.problem, walks.LARGER[-1:], walks.BRIEF_SHARE)


def _walk_unevenly(run: InferenceRun) -> Iterator[Walks]:
    return walks.walk_uneven_instances(run.problem)


def _search_symbolically(run: InferenceRun) -> Iterator[Walks]:
    for uneven in run.get_walks(_UNEVEN, _walk_unevenly)[:1] if run.problem.model else ():
        yield from walks.search_symbolically(run.problem, uneven.instance, run.checker.prover)


def _has_lemmas_and_mines_first(run: InferenceRun) -> bool:
    return should_mine_first(run) and has_own_lemmas(run)


_UNEVEN: Final = "uneven-constants"
_begin_learner: Final = partial(take_turn, name=LEARNER, first=True)

STAGES: Final[tuple[Stage, ...]] = (
    LemmaSource("no-lemmas", propose_no_lemmas, for_steps=True),
    LemmaSource("hints", _propose_hints, for_steps=True, is_quick=True),
    # If the steps fit into a small circuit, no counterexample to induction is left for the prover to meet.
    LemmaSource(CELLS, partial(propose_from_cells, is_second_round=False), when=should_decide_cells_first),
    Refuter("corner-cases", lambda run: walks.walk_corner_cases(run.problem), for_steps=True),
    Refuter("largest-constants", _walk_usual_and_largest, when=lambda run: run.mines_quickly),
    LemmaSource(CELLS, partial(propose_from_cells, is_second_round=True), when=should_decide_cells_first),
    Refuter(_UNEVEN, _walk_unevenly, when=lambda run: run.mines_quickly),
    Refuter("symbolic", _search_symbolically, when=lambda run: run.mines_quickly),
    # For a model with many invariants.
    LemmaSource("own-domains", propose_own_domains),
    LemmaSource("quick-mining", propose_quickly_mined),
    LemmaSource("holding", propose_holding),
    # Before the learners, where their circuits would miss something or be slow.
    Refuter("constants-from-numerals", lambda run: walks.walk_to_numerals(run.problem, run.budget)),
    LemmaSource(CONJECTURES, propose_conjectures, is_quick=True, when=should_conjecture_first),
    LemmaSource("own-predicates", propose_own_predicates, when=_has_lemmas_and_mines_first),
    LemmaSource("mining", propose_mined, when=should_mine_first),
    # The usual way.
    LemmaSource("fewer-types", propose_fewer_types, for_steps=True),
    LemmaSource("end-of-early-turn", _await_invariants, for_invariants=False, for_steps=True),
    LemmaSource("quorum-sequences", partial(take_turn, name="quorum-sequences", first=True), for_steps=True),
    LemmaSource("own-predicates", propose_own_predicates, for_steps=True),
    LemmaSource(CONJECTURES, propose_conjectures, when=has_quorums_and_sequences),
    LemmaSource(LEARNER, propose_until_late),
    LemmaSource("general-for-steps", _begin_learner, for_invariants=False, for_steps=True),
    Refuter(_UNEVEN, _walk_unevenly),
    Refuter(
        "one-more-process",
        lambda run: walks.explore_one_more_process(run.problem),
        when=lambda run: not run.is_large,
    ),
    Refuter("symbolic", _search_symbolically),
    LemmaSource(CELLS, partial(propose_from_cells, is_second_round=True), when=should_decide_cells_late),
    # A slow learner lets mining go first.
    LemmaSource("mining", propose_mined, when=lambda run: run.learner_was_late),
    LemmaSource("general-resumed", _begin_learner, when=lambda run: run.learner_was_late),
    # What was left out above.
    LemmaSource(CONJECTURES, propose_conjectures),
    LemmaSource("mining", propose_mined),
    LemmaSource("mining", propose_mined),  # again, if other goals have new lemmas
    # The long searches get the rest of the budget.
    LemmaSource("short-clauses", partial(take_turn, name="short-clauses"), for_steps=True),
    LemmaSource("general-resumed", partial(take_turn, name=LEARNER), for_steps=True),
)
"""``python -m bench ablate`` measures the stages by their names."""
