"""The stage that needs no circuit: the plain proof, with facts that are mined from random walks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Final

from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.term import Level, Symbol, Term, conjunction
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.engine.turns import BudgetSpent, Cost, limit_seconds, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.graph.cells import INIT, NEXT, CellKey
from tlaverify.search.infer.learn.written import list_true_definitions, list_written_predicates
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.selection import FactSelection
from tlaverify.search.infer.mining.solved import solve_counterexample
from tlaverify.search.infer.mining.walks import (
    Walks,
    gather_evidence,
    walk_larger_instances,
    walk_to_numerals,
)
from tlaverify.search.infer.problem.dependencies import get_dependencies
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.outcome import Inference, Synthesised, check_proof, is_open
from tlaverify.search.invariance.shapes import Shapes
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.without_search import try_as_consequence, try_own_predicates

_NUMERAL_SECONDS: Final = 2.0
"""All goals of a model wait for these walks, and most models have no such bug."""
_OWN_LEMMAS: Final = 3
"""Many modules have one or two invariants that their model does not check."""
_MAX_PROOFS: Final = 10
"""How often the prover may reject an invariant before the stage gives up.

Each rejection takes about a second.
"""


def try_mining_first(run: InferenceRun) -> Inference | None:
    """Mine before the learner starts, if its circuits would be impossible, huge, or based on doubtful types.

    Otherwise the learner is better, because it misses no counterexample in a small instance.  So it is
    without a TLC model, because the walks are then poor evidence.
    """
    problem, typing = run.problem, run.problem.typing
    if problem.model is None:
        return None
    is_open = typing.formula in run.shared.open_types and not run.shared.proved.find(typing.formula)
    if (
        typing.missing
        or run.shared.learns_slowly
        or run.has_large_helpers
        or (run.is_large and (is_open or not typing.name))
    ):
        found = try_own_predicates(run) if has_own_lemmas(run) else None
        return found or try_mining(run)
    return None


def has_own_lemmas(run: InferenceRun) -> bool:
    """Whether the module defines several true predicates, but checks few.  They are meant for a proof."""
    problem, system = run.problem, run.problem.system
    used = symbols_in(conjunction([system.specification, problem.goal, *problem.related]), system.definitions)
    unused = {s for s in system.own if not s.arity and s.level is Level.STATE and s not in used}
    if len(unused) < _OWN_LEMMAS or len(problem.related) >= _OWN_LEMMAS:
        return False
    return (
        sum(term.op in unused for term in list_true_definitions(run.get_small_space().get_instances(problem)))
        >= _OWN_LEMMAS
    )


def try_mining(run: InferenceRun) -> Synthesised | None:
    """Select lemmas against spliced counterexamples, and let the prover check them.  Raises Violated."""
    if run.mined_with == len(run.shared.proved.lemmas):  # a second attempt needs new lemmas from other goals
        return None
    pause(Cost.WRITTEN)
    run.on_status("mining facts from random walks")
    run.mined_with = len(run.shared.proved.lemmas)
    if (mine := _find_mine(run)) is None:
        return None
    shapes = find_shapes(run, mine, list_sources(run.problem))
    for walks in mine.evidence:
        walks.check(run.problem.goal)
    if not mine.is_true(run.problem.searched):  # it has no value in some state
        return None
    refute_with_larger_constants(run)
    if not shapes.is_complete and (found := try_domains(run, mine, Depth.BRIEF)) is not None:
        return found
    pause(Cost.SEARCH)
    shapes.complete()
    return try_as_consequence(run) or begin_selection(run, mine, shapes).prove()


def list_sources(problem: Problem) -> set[Symbol]:
    """The variables of the goal, and those from which they are computed."""
    return get_dependencies(problem.system).reach(variables_in(problem.searched, problem.system.definitions))


def try_domains(run: InferenceRun, mine: Mine, depth: Depth) -> Synthesised | None:
    """Prove a goal that seems inductive from the domains of its own functions.

    The types of the variables that it depends on can take ten times longer to prove.
    """
    problem, shared = run.problem, run.shared
    if not FactSelection(mine, problem.searched, shared.proved.statements, {}, lambda: ()).is_inductive():
        return None
    return prove_from_domains(run, mine, [], depth)


def prove_from_domains(run: InferenceRun, mine: Mine, lemmas: list[Term], depth: Depth) -> Synthesised | None:
    """Prove the goal with these lemmas, and with only the domains of their functions as types."""
    problem, shared = run.problem, run.shared
    own = frozenset(variables_in(conjunction([problem.searched, *lemmas]), problem.system.definitions))
    if own not in shared.domains:
        shared.domains[own] = Shapes(mine, problem, set(own), shared.proved, set(), only_domains=True)
    shared.domains[own].complete()
    prover = begin_selection(run, mine, shared.domains[own])
    prover.selection.require(problem.searched, lemmas)
    return prover.prove_without_new_lemmas(depth)


def _find_mine(run: InferenceRun) -> Mine | None:
    """None if no instance can be explored."""
    problem, shared = run.problem, run.shared
    if shared.mine is None and (walks := gather_evidence(problem)):
        goals = problem.related or (problem.searched,)
        shared.mine = Mine(walks, goals, list_written_predicates(problem), _get_larger_walks(run))
    return shared.mine


def find_shapes(run: InferenceRun, mine: Mine, read: set[Symbol]) -> Shapes:
    """The shapes of at least these variables."""
    shared = run.shared
    # The shapes of many more variables may take much longer than one's own.
    usable = (s for s in shared.shapes if read <= s.read and (s.is_complete or len(s.read) <= len(read) + 2))
    if known := max(usable, key=lambda shapes: shapes.is_complete, default=None):
        return known
    shapes = Shapes(mine, run.problem, read, shared.proved, shared.unproved)
    if shared.typing is not None:
        shapes.adopt(shared.typing)
    shared.shapes.append(shapes)
    return shapes


def begin_selection(run: InferenceRun, mine: Mine, shapes: Shapes) -> SelectionProver:
    model = run.shared.proved
    selection = FactSelection(
        mine, run.problem.searched, shapes.facts, shapes.demoted, lambda: model.statements
    )
    problem = replace(run.problem, typing=shapes.build_typing())
    if mine.is_quick:
        return SelectionProver(run, problem, selection, deepest=Depth.PATIENT)
    return SelectionProver(run, problem, selection, shapes.unproved)


class SelectionProver:
    """Lets the selection of lemmas and the prover take turns.

    postponed  the types that the prover has rejected without lemmas.  They are tried only if a step fails.
    deepest    how hard the prover tries once no further lemma is found.
    """

    def __init__(
        self,
        run: InferenceRun,
        problem: Problem,
        selection: FactSelection,
        postponed: Iterable[Term] = (),
        deepest: Depth = Depth.THOROUGH,
    ) -> None:
        self._run, self._problem, self.selection, self._deepest = run, problem, selection, deepest
        self._postponed = set(postponed)
        self.selection.banned.update(self._postponed)
        self._depth = Depth.BRIEF

    def prove(self) -> Synthesised | None:
        return next(filter(None, self.list_attempts()), None)

    def list_attempts(self) -> Iterator[Synthesised | None]:
        """Yield None after each failure of the prover, and at last the proof, if one is found."""
        for _ in range(_MAX_PROOFS):
            if not self.selection.complete():
                return
            found = try_as_consequence(self._run) or self._check()  # other goals have had turns meanwhile
            if isinstance(found, Synthesised):
                yield found
                return
            yield None
            if not self._react(*found):
                return

    def prove_without_new_lemmas(self, depth: Depth) -> Synthesised | None:
        goal, self._depth = self._problem.searched, depth
        self.selection.require(goal, self.selection.list_unused_proved(goal))
        found = self._check()
        return found if isinstance(found, Synthesised) else None

    def _react(self, target: Term, step: CellKey) -> bool:
        """Change the invariant after a step for the target has failed.  Returns False if nothing helps."""
        selection = self.selection
        if target in selection.spare:
            return selection.drop(target)
        if selection.is_quick and self._try_all_remedies(target, step):
            return True
        if not selection.with_clauses and self._depth < self._deepest:
            self._depth = self._deepest  # this costs less than more splicing
            return True
        if step.column != INIT and self._add_lemmas(target, step):
            return True
        if not selection.with_clauses:
            return selection.drop(target)
        parts = list(all_conjuncts(target, self._problem.system.definitions))
        if (
            len(parts) > 1
            and target == self._problem.searched
            and not {*parts} <= {*selection.lemmas, *selection.banned}
        ):
            # Each part gets smaller steps, and the goal is their consequence.
            selection.require(target, parts)
            return True
        if self._depth < self._deepest:
            self._depth = self._deepest
            return True
        return selection.drop(target)

    def _try_all_remedies(self, target: Term, step: CellKey) -> bool:
        """Apply the cheap remedies together, because each further failure of the prover ends the turn."""
        selection, action = self.selection, None if step.column in (INIT, NEXT) else step.column - 1
        before, self._depth = (selection.lemmas, self._depth), self._deepest
        if step.column != INIT:
            selection.require(target, selection.list_unused_proved(target))
            if not selection.strengthen(target, action) and target == self._problem.searched:
                selection.add_bounds(action)
        return (selection.lemmas, self._depth) != before

    def _add_lemmas(self, target: Term, step: CellKey) -> bool:
        """Add proved lemmas, or the postponed types, or else a new lemma against rarer counterexamples."""
        selection, action = self.selection, None if step.column == NEXT else step.column - 1
        if proved := selection.list_unused_proved(target):
            selection.require(target, proved)
            return True
        before = selection.lemmas
        selection.banned.difference_update(self._postponed)
        self._postponed = set()
        if selection.lemmas != before or selection.strengthen(target, action):
            return True
        if action is None:
            return False
        where = self._run.checker.prover.pool.open_context
        solve = partial(solve_counterexample, self._problem, target=target, action=action, where=where)
        return selection.learn_from(target, action, solve)

    def _check(self) -> Synthesised | tuple[Term, CellKey]:
        """The proof of the selected invariant, or else a conjunct and its failing cell."""
        model, goal = self._run.shared.proved, self._problem.searched
        types = self._problem.typing.formula
        lemmas = [lemma for lemma in dict.fromkeys(self.selection.lemmas) if lemma != types]
        proof = None
        if lemmas and self.selection.is_consequence():
            proof = model.propose_consequence(self._problem, lemmas, Depth.BRIEF)
        proof = proof or model.propose_predicates(self._problem, lemmas)
        if failed := proof.find_failure(self._depth, locate=True):
            formulas = {c.name: formula for c, formula in zip(proof.lemmas.values(), lemmas, strict=True)}
            if types in self.selection.lemmas:
                formulas[proof.types.name] = types
            return formulas.get(failed.conjunct, goal), failed
        result = check_proof(proof)
        if is_open(result):  # a QED step or an auxiliary theorem, which no lemma can help
            return goal, CellKey(proof.target.name, INIT)
        return result


def refute_with_larger_constants(run: InferenceRun) -> None:
    """Look for a violation with larger constants, which the user's model would miss.  Raises Violated."""
    pause(Cost.WRITTEN)
    run.on_status("simulating with larger constants")
    for walks in _get_larger_walks(run):
        walks.check(run.problem.goal)


def refute_at_numerals(run: InferenceRun) -> None:
    """Like ``refute_with_larger_constants``, but before the learners, whose circuits cannot count so far."""
    if run.shared.at_numerals is None:
        run.shared.at_numerals = []
        # This limit ends only the walks.  If the whole budget is spent, the next pause says so again.
        with suppress(BudgetSpent), limit_seconds(run.budget * _NUMERAL_SECONDS):
            for walks in walk_to_numerals(run.problem):
                run.shared.at_numerals.append(walks)
    for walks in run.shared.at_numerals:
        walks.check(run.problem.goal)


def _get_larger_walks(run: InferenceRun) -> list[Walks]:
    if run.shared.larger is None:
        run.shared.larger = list(walk_larger_instances(run.problem))
    return run.shared.larger
