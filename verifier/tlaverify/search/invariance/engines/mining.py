"""An engine that needs no circuit: the counterexamples come from splicing the states of random walks."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import chain, islice
from typing import Final

from tlaverify.induction.engine.turns import Cost, get_seconds_spent, suspend_checkpoints
from tlaverify.induction.evidence.splicing import Spliced
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.graph.cells import INIT, NEXT
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Symbol, Term, is_builtin
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.infer.mining.finite_sets import list_counted_variables, list_finite_sets
from tlaverify.search.infer.mining.mine import MANY_VARIABLES, Mine, split_universal
from tlaverify.search.infer.mining.oracles import SplicingOracle
from tlaverify.search.infer.mining.support import OutOfTime, Supply, SupportSearch
from tlaverify.search.invariance.engine import (
    Guess,
    Guesses,
    LemmaEngine,
    Paused,
    Rejection,
    repeat_with_new_lemmas,
)
from tlaverify.search.invariance.engines.few_types import (
    FEW_VARIABLES,
    guess_with_domains,
    guess_with_own_types,
)
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.types import PartialTypes

_FEW_SOURCES: Final = 4
"""The types of so many variables cost about as much as one failed proof."""
_ARITHMETIC: Final = ("Len", "Cardinality", "+", "-", "*", "%")
"""These mean nothing without the types of their operands."""
_MAX_BOUNDS: Final = 8
"""Each costs the prover a row, whether the goal needs it or not."""
_TRIES_FOR_GOAL: Final = 3
"""Splicing is random.  A miss for a lemma only bans it, but a miss for the goal ends the search."""
_SECONDS_PER_VARIABLE: Final = 0.5
"""The expected cost of a goal grows with the variables that it depends on."""
_MAX_PROOFS: Final = 10
"""How often the prover may reject an invariant before the engine gives up.

Each rejection takes about a second.
"""
_TURN_SECONDS: Final = 3.0
"""The nominal seconds for which one goal may choose lemmas while the others wait.  Most need less."""
_MAX_TURNS: Final = 4
"""A search that needs more turns is probably enumerating special cases."""


class MiningEngine(LemmaEngine):
    def __init__(self, goal: OpenGoal) -> None:
        self._goal: Final = goal

    def search(self) -> Guesses[None]:
        if not self._goal.problem.steps:
            yield from repeat_with_new_lemmas(self._goal.proved, lambda: _guess_mined(self._goal))


def _guess_mined(goal: OpenGoal) -> Guesses[None]:
    """The small goals go first, because the others often need them as lemmas."""
    yield Paused()
    if (mine := goal.find_mine()) is None:
        return
    for walks in mine.evidence:
        walks.check(goal.problem.goal)
    claim = goal.problem.searched
    if not mine.is_true(claim):  # it has no value in some state
        return
    is_urgent = goal.is_large and _may_need_no_types(goal, mine)  # those of its sources may never be proved
    if is_urgent:
        yield from _guess_without_all_types(goal, mine)
    sources = mine.reach(mine.system.find_variables(claim))
    delay = (Cost.FALLBACK if goal.is_costly else 0.0) + _SECONDS_PER_VARIABLE * len(sources)
    yield Paused(Cost.SEARCH, delay)
    if not _needs_no_lemma(goal, mine):  # other goals may have proved what it needs
        delay += Cost.SEARCH
        yield Paused(Cost.SEARCH, delay)
    goal.show_status("mining facts from random walks")
    if (typing := _find_whole_types(goal)) is not None:
        revision = _Revision(goal, mine, typing, None, delay)
    else:
        read = sources if goal.is_large else set(mine.system.variables)
        shared = goal.types.find_shapes(goal.problem, mine, read)
        is_new = shared.proved is None
        typing = goal.types.prove(goal.problem, shared)
        if is_new:
            yield Paused(Cost.SEARCH, delay, has_proved=True)
        revision = _Revision(goal, mine, typing, shared, delay)
    yield from revision.guess_until_proved()
    if not is_urgent:
        yield from _guess_without_all_types(goal, mine)


def _guess_without_all_types(goal: OpenGoal, mine: Mine) -> Guesses[None]:
    if _needs_no_lemma(goal, mine):
        yield from guess_with_own_types(goal)
    # The type of a recursively computed value is seldom proved, so lemmas go without it, too.
    may_go_untyped = not goal.types.whole and _may_need_no_types(goal, mine)
    if may_go_untyped and find_folds([mine.system.next], mine.system):
        yield Paused(delay=Cost.LONG_SEARCH if len(mine.system.variables) > MANY_VARIABLES else 0.0)
        if lemmas := (yield from _choose_lemmas(goal, SupportSearch(mine, goal.evidence.splicing), (), 0.0)):
            with suspend_checkpoints():
                yield from guess_with_domains(goal, mine, [*_guess_types(goal, mine), *lemmas], Cost.WRITTEN)


def _choose_lemmas(
    goal: OpenGoal, search: SupportSearch[SplicingOracle], types: Sequence[Term], delay: float
) -> Guesses[list[Term] | None]:
    """Lemmas with which splicing finds no counterexample, or None.  Each pause has this delay."""
    goals = [goal.problem.searched]
    mine = search.mine
    is_prepared = mine.is_prepared
    for turn in range(_MAX_TURNS + (not is_prepared)):
        search.deadline = get_seconds_spent() - search.preparation + _TURN_SECONDS
        with suppress(OutOfTime), suspend_checkpoints(), search.preparing(is_prepared or turn > 0):
            support = search.find_support(goals, [*types, *goal.proved.statements], Supply.CLAUSES)
            if support is None:
                return None
            return [row for row in search.list_rows(goals, support) if row not in (*goals, *types)]
        preparation = 0.0 if mine.is_prepared else _SECONDS_PER_VARIABLE * len(mine.system.variables)
        yield Paused(max(Cost.SEARCH, preparation), delay)
    return None


def _needs_no_lemma(goal: OpenGoal, mine: Mine) -> bool:
    """Whether splicing finds no counterexample that has the goal's own types and all that is proved."""
    known = [*_guess_types(goal, mine), *goal.proved.statements]
    return goal.evidence.splicing.confirm(known, goal.problem.searched)


def _guess_types(goal: OpenGoal, mine: Mine) -> list[Term]:
    own = variables_in(goal.problem.searched, mine.system.definitions)
    return [type_ for variable in own for type_ in mine.paths.roots[variable].list_type_facts()[:1]]


def _may_need_no_types(goal: OpenGoal, mine: Mine) -> bool:
    own = mine.system.find_variables(goal.problem.searched)
    if len(own) > FEW_VARIABLES or goal.is_costly:
        return False
    paths = (path for variable in own for path in mine.paths.roots[variable].list_descendants())
    has_sequences = any(isinstance(value, tuple) and value for path in paths for _, value in path.values)
    terms = reached_subterms([goal.problem.searched], mine.system.own)
    used = {t.op.name for t in terms if isinstance(t, Apply) and (t.free or mine.system.find_variables(t))}
    return used.isdisjoint(_ARITHMETIC) and not (has_sequences and "DOMAIN" in used)


def _find_whole_types(goal: OpenGoal) -> Typing | None:
    """The proved types, or those for which no step has failed.  The laws of a fold need them whole."""
    if goal.types.whole is not None:
        return goal.types.whole
    is_doubtful = goal.has_slow_cells or goal.is_large or goal.has_open_types or goal.problem.typing.missing
    return None if is_doubtful else goal.problem.typing


def _list_demoted(mine: Mine, shared: PartialTypes) -> Iterator[tuple[Symbol, list[Term]]]:
    """For each variable whose type is not proved, ever weaker facts that lemmas may make provable."""
    facts = shared.choice.formulas
    for variable, path in mine.paths.roots.items():
        types = path.list_type_facts()
        if variable not in shared.read:
            yield variable, [*types[-1:], *filter(None, [path.shape])]
        elif types[1:] and types[1] in facts and is_builtin(path.types[0], "SUBSET"):
            yield variable, types[:1]  # splicing seldom invents the element that calls for it
        elif types and set(types).isdisjoint(facts):
            yield variable, types[-1:]


class _Revision:
    """Lets the search and the prover alternate.  Each pause has this ``delay``.

    shared  the choice that has led to the types; None if they are whole.
    """

    def __init__(
        self, goal: OpenGoal, mine: Mine, typing: Typing, shared: PartialTypes | None, delay: float
    ) -> None:
        claim = goal.problem.searched
        self._goal: Final = goal
        self._mine: Final = mine
        self._typing: Final = typing
        self._delay: Final = delay
        self._claim: Final = claim
        self._facts = shared.choice.formulas if shared else [typing.formula]
        self._demoted = dict(_list_demoted(mine, shared)) if shared else {}
        self._search = SupportSearch(mine, goal.evidence.splicing, self._list_extra)
        self._budget = Cost.WRITTEN
        unseen = [*_list_witnesses(goal.problem, mine), *list_finite_sets(goal.problem, mine)]
        # A choice that cannot influence the goal would only add rows, and these may be false.
        causes = mine.splicer.find_causes(claim, mine.splicer.list_actions_on(claim))
        unseen = [claim for claim in unseen if mine.system.find_variables(claim) <= mine.reach(causes)]
        self._extra = {claim: [*mine.list_stronger_forms(claim), *unseen]}
        unread = self._demoted.keys() - (shared.read if shared else set())
        self._postponed = {v for v in unread if len(mine.reach([v])) > _FEW_SOURCES}
        failed = goal.types.unproved
        roots = mine.paths.roots
        self._postponed |= {v for v in self._demoted if failed.issuperset(roots[v].list_type_facts())}
        """Their types are hard to prove, whereas a lemma mostly needs only the domain or some fields."""

    def guess_until_proved(self) -> Guesses[None]:
        goal = self._goal
        facts = self._facts
        problem = replace(goal.problem, typing=self._typing)
        if goal.is_costly:  # a failure of the prover would cost more than a few needless lemmas
            self._add_bounds([self._claim, *facts], ())
        for _ in range(_MAX_PROOFS):
            if (lemmas := (yield from _choose_lemmas(goal, self._search, facts, self._delay))) is None:
                return
            with suspend_checkpoints():  # or several goals would work on the same lemmas at once
                may_imply = bool(lemmas) and goal.evidence.splicing.implies([*lemmas, *facts], self._claim)
                # Splicing overlooks some premises, so each lemma may assume all others.
                rejection = yield Guess(problem, lemmas, self._budget, may_imply=may_imply, locate=True)
            yield Paused(Cost.SEARCH, self._delay)
            with suspend_checkpoints():
                if not self._revise(rejection, [self._claim, *lemmas, *facts]):
                    return

    def _list_extra(self, row: Term) -> Iterator[Term]:
        """Among them is a type for each variable that the row depends on, and that is not proved yet."""
        system = self._mine.system
        proved = self._goal.proved.statements
        yield from self._extra.get(row, ())
        yield from list_counted_variables(row, system)
        needed = self._mine.reach(system.find_variables(row))
        for variable, types in self._demoted.items():
            if variable in needed:
                allowed = list(filter(self._search.is_allowed, types))
                if variable in self._postponed:
                    allowed = [type_ for type_ in allowed if type_ == self._mine.paths.roots[variable].shape]
                yield from sorted(allowed, key=lambda type_: type_ not in proved)[:1]

    def _revise(self, rejection: Rejection, invariant: Sequence[Term]) -> bool:
        """Learn from a failure of the prover.  Returns False if nothing helps."""
        claim = self._claim
        definitions = self._mine.system.definitions
        target = rejection.blamed[-1] if rejection.blamed else claim
        # The cheap remedies come together, because each further failure ends the turn.
        has_changed = self._budget is not Cost.PROOF
        self._budget = Cost.PROOF
        has_changed |= self._goal.evidence.add_refuting_instance(rejection)
        # Without a failed cell, a QED step or an auxiliary theorem is open.  No lemma helps, as for Init.
        if rejection.failed is not None and rejection.failed.column != INIT:
            self._postponed.clear()
            self._extra.setdefault(target, []).extend(self._goal.list_related_lemmas(target))
            column = rejection.failed.column
            actions = self._mine.splicer.list_actions_on(target) if column == NEXT else [column - 1]
            if self._find_missed(invariant, target, actions):
                has_changed = True
            elif target == claim:
                self._add_bounds(invariant, actions)
            has_changed |= not set(invariant).issuperset(self._search.list_rows(invariant, {}))
        if has_changed:
            return True
        if target != claim:
            self._search.banned.add(target)
            return True
        # Each part of the goal gets smaller steps, and the goal is their consequence.
        parts = list(all_conjuncts(claim, definitions))
        is_new = len(parts) > 1 and not set(parts).issubset(self._extra[claim])
        self._extra[claim] += parts
        return is_new

    def _add_bounds(self, invariant: Sequence[Term], actions: Sequence[int]) -> None:
        """Add bounds that need no lemma.  The counterexamples that call for them may lie beyond all walks."""
        mine = self._mine
        claim = self._claim
        definitions = mine.system.definitions
        causes = mine.splicer.find_causes(claim, actions)
        known = {*invariant, *chain(*map(split_universal, all_conjuncts(claim, definitions)))}
        new = (b for b in mine.bounds if b not in known and mine.system.find_variables(b) <= causes)
        inductive = (b for b in new if self._search.oracle.confirm(invariant, b))
        self._extra[claim] += islice(inductive, _MAX_BOUNDS)

    def _find_missed(self, invariant: Sequence[Term], target: Term, actions: Sequence[int]) -> bool:
        """Look harder for the counterexample of a failed cell.  Returns whether the lemmas will change."""
        oracle = self._search.oracle
        exact: list[Spliced] = []
        with suppress(*TOO_LARGE):  # splicing misses the states that need several changes at once
            if circuits := self._goal.evidence.support:
                exact = circuits.oracle.find_counterexamples([*filter(circuits.admit, invariant)], target)
        tries = _TRIES_FOR_GOAL if target == self._claim else 1
        if any(oracle.search_harder(invariant, target, actions, exact) for _ in range(tries)):
            return True
        # The prover must also consider a step without a value.  It may be harmless, so it bans nothing.
        undefined = oracle.list_undefined(invariant, target, actions)
        excluding = self._search.find_excluding(undefined, target) if undefined else []
        self._extra[target] += excluding[:1]
        return bool(excluding)


def _list_witnesses(problem: Problem, mine: Mine) -> list[Term]:
    """That each CHOOSE has a candidate.  Splicing skips a state without one, but the prover considers it."""
    choices = find_choices((problem.searched, problem.system.next), problem.system)
    claims = (c.site.close(c.has_candidate) for c in choices if not is_builtin(c.source, "{}"))
    return [claim for claim in claims if problem.system.find_variables(claim) and mine.is_true(claim)]
