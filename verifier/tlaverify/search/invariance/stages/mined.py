"""A source that needs no circuit: facts that are mined from random walks."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.induction.engine.turns import Cost, pause
from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.graph.cells import INIT, NEXT
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.term import Level, Symbol, Term, conjunction
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.learn.written import list_true_definitions, list_written_predicates
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.selection import FactSelection
from tlaverify.search.infer.mining.walks import LARGER, walk_larger_instances
from tlaverify.search.invariance.candidates import propose_lemmas, select_inductive
from tlaverify.search.invariance.proposal import Feedback, Proposals
from tlaverify.search.invariance.shapes import Shapes
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.without_search import propose_proved_conjuncts

_FEW_SOURCES: Final = 4
"""The types of so many variables cost about as much as one failed proof."""
_OWN_LEMMAS: Final = 3
"""Many modules have one or two invariants that their model does not check."""
_MAX_PROOFS: Final = 10
"""How often the prover may reject an invariant before the stage gives up.

Each rejection takes about a second.
"""


def should_mine_first(run: InferenceRun) -> bool:
    """Whether the learner's circuits would be impossible, huge, or based on doubtful types.

    Otherwise the learner is better, because it misses no counterexample in a small instance.  So it is
    without a TLC model, because the walks are then poor evidence.
    """
    typing = run.problem.typing
    if run.problem.model is None:
        return False
    if find_folds(run.problem.related, run.problem.system):  # a circuit must unroll each of them
        return True
    if typing.missing or run.shared.learns_slowly or run.has_large_helpers:
        return True
    return run.is_large and (run.has_open_types or not typing.name)


def has_own_lemmas(run: InferenceRun) -> bool:
    """Whether the module defines several true predicates, but checks few.  They are meant for a proof."""
    problem, system = run.problem, run.problem.system
    used = symbols_in(conjunction([system.specification, problem.goal, *problem.related]), system.definitions)
    unused = {s for s in system.own if not s.arity and s.level is Level.STATE and s not in used}
    if len(unused) < _OWN_LEMMAS or len(problem.related) >= _OWN_LEMMAS:
        return False
    true = list_true_definitions(run.get_small_space().get_instances(problem))
    return sum(term.op in unused for term in true) >= _OWN_LEMMAS


def propose_mined(run: InferenceRun) -> Proposals[None]:
    """Lemmas that exclude spliced counterexamples.  Raises Violated."""
    if run.mined_with == len(run.shared.proved.lemmas):  # a second attempt needs new lemmas from other goals
        return
    pause(Cost.WRITTEN)
    run.on_status("mining facts from random walks")
    run.mined_with = len(run.shared.proved.lemmas)
    if (mine := _find_mine(run)) is None:
        return
    shapes = find_shapes(run, mine, list_sources(run.problem))
    for walks in (*mine.evidence, *_get_larger_walks(run)):
        walks.check(run.problem.goal)
    if not mine.is_true(run.problem.searched):  # it has no value in some state
        return
    pause(Cost.WRITTEN)
    if not shapes.is_complete:
        yield from propose_domains(run, mine, Depth.BRIEF)
    pause(Cost.SEARCH)
    yield from shapes.complete()
    yield from propose_proved_conjuncts(run)
    yield from begin_selection(run, mine, shapes).select()


def list_sources(problem: Problem) -> set[Symbol]:
    """The variables of the goal, and those from which they are computed."""
    return get_dependencies(problem.system).reach(variables_in(problem.searched, problem.system.definitions))


def propose_domains(run: InferenceRun, mine: Mine, depth: Depth) -> Proposals[None]:
    """A goal that seems inductive, with only the domains of its own functions.

    The types of the variables that it depends on can take ten times longer to prove.
    """
    if FactSelection(mine, run.problem.searched, run.shared.proved.statements, {}, lambda: ()).is_inductive():
        yield from propose_with_domains(run, mine, [], depth)


def propose_with_domains(run: InferenceRun, mine: Mine, given: list[Term], depth: Depth) -> Proposals[None]:
    """The goal with these lemmas, and with only the domains of their functions as types."""
    problem = run.problem
    domains = yield from prove_domains(run, mine, [problem.searched, *given])
    lemmas = begin_selection(run, mine, domains)
    lemmas.selection.require(problem.searched, given)
    lemmas.selection.require(problem.searched, lemmas.selection.list_unused_proved(problem.searched))
    yield from lemmas.propose(depth)


def prove_domains(run: InferenceRun, mine: Mine, formulas: Sequence[Term]) -> Proposals[Shapes]:
    """The domains of the functions that the formulas read, as far as they are inductive."""
    own, known = frozenset(variables_in(conjunction(formulas), mine.system.definitions)), run.shared.domains
    if own not in known:
        known[own] = Shapes(mine, run.problem, set(own), set(), only_domains=True)
    yield from known[own].complete()
    return known[own]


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
    shapes = Shapes(mine, run.problem, read, shared.unproved)
    if shared.typing is not None:
        shapes.adopt(shared.typing)
    shared.shapes.append(shapes)
    return shapes


def begin_selection(run: InferenceRun, mine: Mine, shapes: Shapes) -> MinedLemmas:
    model = run.shared.proved
    selection = FactSelection(
        mine, run.problem.searched, shapes.facts, shapes.demoted, lambda: model.statements
    )
    problem = replace(run.problem, typing=shapes.typing)
    if mine.is_quick:
        # Such a type needs those of all its sources, whereas a lemma mostly needs only the domain.
        reach = get_dependencies(problem.system).reach
        costly = [v for v in shapes.demoted if v not in shapes.read and len(reach([v])) > _FEW_SOURCES]
        types = (type_ for v in costly for type_ in mine.paths.roots[v].list_type_facts())
        return MinedLemmas(run, problem, selection, types, deepest=Depth.PATIENT)
    return MinedLemmas(run, problem, selection, shapes.unproved)


class MinedLemmas:
    """The candidates of a selection.  After a failure, they change by the cheapest remedy that is left.

    postponed  the types that are costly, or that need lemmas.  They are tried only if a step fails.
    deepest    how hard the prover tries once no further lemma is found.
    on_failure  is called after each failure of the prover, before any remedy.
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
        self._proofs_left = 0
        self.on_failure: Callable[[], None] = lambda: None

    def select(self) -> Proposals[None]:
        """Let the selection and the prover take turns.  If the selection is late, another call goes on."""
        self._proofs_left = _MAX_PROOFS
        yield from select_inductive(self, self._propose_unless_implied)

    def choose(self) -> Sequence[Term] | None:
        return self.selection.lemmas if self._proofs_left and self.selection.complete() else None

    def _propose_unless_implied(self, _: Sequence[Term]) -> Proposals[Feedback]:
        yield from propose_proved_conjuncts(self._run)  # other goals have had turns meanwhile
        return (yield from self.propose(self._depth))

    def propose(self, depth: Depth) -> Proposals[Feedback]:
        """Propose the lemmas that are selected now."""
        lemmas = [lemma for lemma in self.selection.lemmas if lemma != self._problem.typing.formula]
        may_imply = bool(lemmas) and self.selection.is_consequence()
        return (yield from propose_lemmas(self._problem, lemmas, depth, may_imply=may_imply))

    def revise(self, feedback: Feedback) -> bool:
        self._proofs_left -= 1
        target = self._find_target(feedback)
        self.on_failure()
        # Without a failed cell, a QED step or an auxiliary theorem is open.  No lemma helps, as for Init.
        return self._react(target, INIT if feedback.failed is None else feedback.failed.column)

    def _find_target(self, feedback: Feedback) -> Term:
        """The formula whose cell has failed.  The goal stands for those that the selection does not have."""
        types = self._problem.typing.formula
        has_lost_types = feedback.failed is not None and feedback.failed.conjunct == feedback.proof.types.name
        if has_lost_types and types in self.selection.lemmas:
            return types
        return feedback.rejected[-1] if feedback.rejected else self._problem.searched

    def _react(self, target: Term, column: int) -> bool:
        """Change the invariant after a step for the target has failed.  Returns False if nothing helps."""
        selection = self.selection
        if target in selection.spare:
            return selection.drop(target)
        if selection.is_quick and self._try_all_remedies(target, column):
            return True
        if not selection.with_clauses and self._depth < self._deepest:
            self._depth = self._deepest  # this costs less than more splicing
            return True
        if column != INIT and self._add_lemmas(target, column):
            return True
        if not selection.with_clauses:
            return selection.drop(target)
        parts = list(all_conjuncts(target, self._problem.system.definitions))
        has_new_parts = len(parts) > 1 and not {*parts} <= {*selection.lemmas, *selection.banned}
        if target == self._problem.searched and has_new_parts:
            # Each part gets smaller steps, and the goal is their consequence.
            selection.require(target, parts)
            return True
        if self._depth < self._deepest:
            self._depth = self._deepest
            return True
        return selection.drop(target)

    def _try_all_remedies(self, target: Term, column: int) -> bool:
        """Apply the cheap remedies together, because each further failure of the prover ends the turn."""
        selection, action = self.selection, None if column in (INIT, NEXT) else column - 1
        before, self._depth = (selection.lemmas, self._depth), self._deepest
        if column != INIT:
            self._admit_postponed()
            selection.require(target, selection.list_unused_proved(target))
            if not selection.strengthen(target, action) and target == self._problem.searched:
                selection.add_bounds(action)
        return (selection.lemmas, self._depth) != before

    def _admit_postponed(self) -> None:
        self.selection.banned.difference_update(self._postponed)
        self._postponed = set()

    def _add_lemmas(self, target: Term, column: int) -> bool:
        """Add proved lemmas, or the postponed types, or else a new lemma against rarer counterexamples."""
        selection, action = self.selection, None if column == NEXT else column - 1
        proved, system = selection.list_unused_proved(target), self._problem.system
        # Lemmas about folds and counts slow down both splicing and the prover.  A target without any seldom
        # needs them, so they come after the search for a new lemma.
        likely = proved if find_uses(target, system) else [x for x in proved if not find_uses(x, system)]
        if likely:
            selection.require(target, likely)
            return True
        before = selection.lemmas
        self._admit_postponed()
        if selection.lemmas != before or selection.strengthen(target, action):
            return True
        selection.require(target, proved)
        return bool(proved)


def _get_larger_walks(run: InferenceRun) -> list[Walks]:
    return run.get_walks("mining", lambda _: walk_larger_instances(run.problem, LARGER, 1.0))
