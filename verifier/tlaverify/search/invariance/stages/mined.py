"""A source that needs no circuit: the counterexamples come from splicing the states of random walks."""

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
from tlaverify.search.infer.mining.mine import MANY_VARIABLES, Mine, split_universal
from tlaverify.search.infer.mining.oracles import SplicingOracle
from tlaverify.search.infer.mining.support import OutOfTime, Supply, SupportSearch
from tlaverify.search.invariance.candidates import SharedTypes, propose_lemmas
from tlaverify.search.invariance.proposal import Feedback, Proposals, Wait
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.without_search import propose_proved_conjuncts
from tlaverify.search.invariance.stages.without_types import (
    FEW_VARIABLES,
    find_shared_types,
    list_counted_variables,
    list_finite_sets,
    propose_own_types,
    propose_with_domains,
)

_FEW_SOURCES: Final = 4
"""The types of so many variables cost about as much as one failed proof."""
_ARITHMETIC: Final = ("Len", "Cardinality", "+", "-", "*", "%")
"""These mean nothing without the types of their operands."""
_MAX_BOUNDS: Final = 8
"""Each costs the prover a row, whether the goal needs it or not."""
_TRIES_FOR_GOAL: Final = 3
"""Splicing is random.  A miss for a lemma only bans it, but a miss for the goal ends the stage."""
_SECONDS_PER_VARIABLE: Final = 0.5
"""The expected cost of a goal grows with the variables that it depends on."""
_MAX_PROOFS: Final = 10
"""How often the prover may reject an invariant before the stage gives up.

Each rejection takes about a second.
"""
_TURN_SECONDS: Final = 3.0
"""The nominal seconds for which one goal may choose lemmas while the others wait.  Most need less."""
_MAX_TURNS: Final = 4
"""A search that needs more turns is probably enumerating special cases."""


def propose_mined(run: InferenceRun) -> Proposals[None]:
    """Lemmas that exclude spliced counterexamples.  Raises Violated.

    The small goals go first, because the others often need them as lemmas.
    """
    if (mine := run.find_mine()) is None:
        return
    for walks in mine.evidence:
        walks.check(run.problem.goal)
    goal = run.problem.searched
    if not mine.is_true(goal):  # it has no value in some state
        return
    is_urgent = run.is_large and _may_need_no_types(run, mine)  # the types of its sources may never be proved
    if is_urgent:
        yield from _propose_with_own_types(run, mine)
    sources = mine.reach(mine.system.find_variables(goal))
    cost = (Cost.FULL_PROOF if run.has_costly_goal else Cost.SEARCH) + _SECONDS_PER_VARIABLE * len(sources)
    yield Wait(cost)
    if not _needs_no_lemma(run, mine):  # other goals may have proved what it needs
        cost += Cost.SEARCH
        yield Wait(cost)
    run.on_status("mining facts from random walks")
    yield from propose_proved_conjuncts(run)
    if (typing := _find_whole_types(run)) is not None:
        revision = _Revision(run, mine, typing, None, cost)
    else:
        shared = find_shared_types(run, mine, sources if run.is_large else set(mine.system.variables))
        revision = _Revision(run, mine, (yield from shared.prove(run.problem)), shared, cost)
    yield from revision.propose_until_proved()
    if not is_urgent:
        yield from _propose_with_own_types(run, mine)
    yield Wait(Cost.LONG_SEARCH)  # the later stages seldom help, so the other goals finish this one first


def _propose_with_own_types(run: InferenceRun, mine: Mine) -> Proposals[None]:
    if _needs_no_lemma(run, mine):
        yield from propose_own_types(run)
    # The type of a recursively computed value is seldom proved, so lemmas go without it, too.
    may_go_untyped = not run.shared.typing and _may_need_no_types(run, mine)
    if may_go_untyped and find_folds([mine.system.next], mine.system):
        yield Wait(Cost.LONG_SEARCH if len(mine.system.variables) > MANY_VARIABLES else Cost.WRITTEN)
        if lemmas := (
            yield from _choose_lemmas(run, SupportSearch(mine, run.shared.splicing), (), Cost.WRITTEN)
        ):
            with suspend_checkpoints():
                yield from propose_with_domains(run, mine, [*_guess_types(run, mine), *lemmas], Cost.WRITTEN)


def _choose_lemmas(
    run: InferenceRun, search: SupportSearch[SplicingOracle], types: Sequence[Term], cost: float
) -> Proposals[list[Term] | None]:
    """Lemmas with which splicing finds no counterexample, or None.  Each wait announces the cost."""
    goals = [run.problem.searched]
    for _ in range(_MAX_TURNS):
        search.deadline = get_seconds_spent() - search.preparation + _TURN_SECONDS
        with suppress(OutOfTime), suspend_checkpoints():
            support = search.find_support(goals, [*types, *run.shared.proved.statements], Supply.CLAUSES)
            if support is None:
                return None
            return [row for row in search.list_rows(goals, support) if row not in (*goals, *types)]
        yield Wait(cost)
    return None


def _needs_no_lemma(run: InferenceRun, mine: Mine) -> bool:
    """Whether splicing finds no counterexample that has the goal's own types and all that is proved."""
    known = [*_guess_types(run, mine), *run.shared.proved.statements]
    return run.shared.splicing.confirm(known, run.problem.searched)


def _guess_types(run: InferenceRun, mine: Mine) -> list[Term]:
    own = variables_in(run.problem.searched, mine.system.definitions)
    return [type_ for variable in own for type_ in mine.paths.roots[variable].list_type_facts()[:1]]


def _may_need_no_types(run: InferenceRun, mine: Mine) -> bool:
    own = mine.system.find_variables(run.problem.searched)
    if len(own) > FEW_VARIABLES or run.has_costly_goal:
        return False
    paths = (path for variable in own for path in mine.paths.roots[variable].list_descendants())
    has_sequences = any(isinstance(value, tuple) and value for path in paths for _, value in path.values)
    terms = reached_subterms([run.problem.searched], mine.system.own)
    used = {t.op.name for t in terms if isinstance(t, Apply) and (t.free or mine.system.find_variables(t))}
    return used.isdisjoint(_ARITHMETIC) and not (has_sequences and "DOMAIN" in used)


def _find_whole_types(run: InferenceRun) -> Typing | None:
    """The proved types, or those for which no step has failed.  The laws of a fold need them whole."""
    if run.shared.typing is not None:
        return run.shared.typing
    is_doubtful = run.has_many_slow_goals or run.is_large or run.has_open_types or run.problem.typing.missing
    return None if is_doubtful else run.problem.typing


def _list_demoted(mine: Mine, shared: SharedTypes) -> Iterator[tuple[Symbol, list[Term]]]:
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
    """Lets the search and the prover alternate.  ``cost`` is announced whenever other goals get a turn.

    shared  the choice that has led to the types; None if they are whole.
    """

    def __init__(
        self, run: InferenceRun, mine: Mine, typing: Typing, shared: SharedTypes | None, cost: float
    ) -> None:
        self._run, self._mine, self._typing, self._cost = run, mine, typing, cost
        self._goal = goal = run.problem.searched
        self._facts = shared.choice.formulas if shared else [typing.formula]
        self._demoted = dict(_list_demoted(mine, shared)) if shared else {}
        self._search = SupportSearch(mine, run.shared.splicing, self._list_extra)
        self._budget = Cost.WRITTEN
        unseen = [*_list_witnesses(run.problem, mine), *list_finite_sets(run.problem, mine)]
        # A choice that cannot influence the goal would only add rows, and these may be false.
        causes = mine.splicer.find_causes(goal, mine.splicer.list_actions_on(goal))
        unseen = [claim for claim in unseen if mine.system.find_variables(claim) <= mine.reach(causes)]
        self._extra = {goal: [*mine.list_stronger_forms(goal), *unseen]}
        unread = self._demoted.keys() - (shared.read if shared else set())
        self._postponed = {v for v in unread if len(mine.reach([v])) > _FEW_SOURCES}
        failed, roots = run.shared.unproved, mine.paths.roots
        self._postponed |= {v for v in self._demoted if failed.issuperset(roots[v].list_type_facts())}
        """Their types are hard to prove, whereas a lemma mostly needs only the domain or some fields."""

    def propose_until_proved(self) -> Proposals[None]:
        run, facts = self._run, self._facts
        problem = replace(run.problem, typing=self._typing)
        if run.has_costly_goal:  # a failure of the prover would cost more than a few needless lemmas
            self._add_bounds([self._goal, *facts], ())
        for _ in range(_MAX_PROOFS):
            if (lemmas := (yield from _choose_lemmas(run, self._search, facts, self._cost))) is None:
                return
            with suspend_checkpoints():  # or several goals would work on the same lemmas at once
                yield from propose_proved_conjuncts(run)  # other goals have had turns meanwhile
                may_imply = bool(lemmas) and run.shared.splicing.implies([*lemmas, *facts], self._goal)
                # Splicing overlooks some premises, so each lemma may assume all others.
                feedback = yield from propose_lemmas(problem, lemmas, self._budget, may_imply=may_imply)
            yield Wait(self._cost)
            with suspend_checkpoints():
                if not self._revise(feedback, [self._goal, *lemmas, *facts]):
                    return

    def _list_extra(self, row: Term) -> Iterator[Term]:
        """Among them is a type for each variable that the row depends on, and that is not proved yet."""
        system, proved = self._mine.system, self._run.shared.proved.statements
        yield from self._extra.get(row, ())
        yield from list_counted_variables(row, system)
        needed = self._mine.reach(system.find_variables(row))
        for variable, types in self._demoted.items():
            if variable in needed:
                allowed = list(filter(self._search.is_allowed, types))
                if variable in self._postponed:
                    allowed = [type_ for type_ in allowed if type_ == self._mine.paths.roots[variable].shape]
                yield from sorted(allowed, key=lambda type_: type_ not in proved)[:1]

    def _revise(self, feedback: Feedback, invariant: Sequence[Term]) -> bool:
        """Learn from a failure of the prover.  Returns False if nothing helps."""
        goal, definitions = self._goal, self._mine.system.definitions
        target = feedback.rejected[-1] if feedback.rejected else goal
        # The cheap remedies come together, because each further failure ends the turn.
        has_changed, self._budget = self._budget is not Cost.PROOF, Cost.PROOF
        has_changed |= self._run.add_refuting_instance(feedback, self._mine)
        # Without a failed cell, a QED step or an auxiliary theorem is open.  No lemma helps, as for Init.
        if feedback.failed is not None and feedback.failed.column != INIT:
            self._postponed.clear()
            self._extra.setdefault(target, []).extend(self._run.list_related_lemmas(target))
            column = feedback.failed.column
            actions = self._mine.splicer.list_actions_on(target) if column == NEXT else [column - 1]
            if self._find_missed(invariant, target, actions):
                has_changed = True
            elif target == goal:
                self._add_bounds(invariant, actions)
            has_changed |= not set(invariant).issuperset(self._search.list_rows(invariant, {}))
        if has_changed:
            return True
        if target != goal:
            self._search.banned.add(target)
            return True
        # Each part of the goal gets smaller steps, and the goal is their consequence.
        parts = list(all_conjuncts(goal, definitions))
        is_new = len(parts) > 1 and not set(parts).issubset(self._extra[goal])
        self._extra[goal] += parts
        return is_new

    def _add_bounds(self, invariant: Sequence[Term], actions: Sequence[int]) -> None:
        """Add bounds that need no lemma.  The counterexamples that call for them may lie beyond all walks."""
        mine, goal, definitions = self._mine, self._goal, self._mine.system.definitions
        causes = mine.splicer.find_causes(goal, actions)
        known = {*invariant, *chain(*map(split_universal, all_conjuncts(goal, definitions)))}
        new = (b for b in mine.bounds if b not in known and mine.system.find_variables(b) <= causes)
        inductive = (b for b in new if self._search.oracle.confirm(invariant, b))
        self._extra[goal] += islice(inductive, _MAX_BOUNDS)

    def _find_missed(self, invariant: Sequence[Term], target: Term, actions: Sequence[int]) -> bool:
        """Look harder for the counterexample of a failed cell.  Returns whether the lemmas will change."""
        oracle = self._search.oracle
        exact: list[Spliced] = []
        with suppress(*TOO_LARGE):  # splicing misses the states that need several changes at once
            if circuits := self._run.shared.support:
                exact = circuits.oracle.find_counterexamples([*filter(circuits.admit, invariant)], target)
        tries = _TRIES_FOR_GOAL if target == self._goal else 1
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
