"""A source that needs no circuit: facts that are mined from random walks."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import IS_FINITE
from tlaverify.induction.engine.turns import Cost, pause, suspend_checkpoints
from tlaverify.induction.evidence.splicing import Spliced
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.graph.cells import INIT, NEXT
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.term import Apply, Symbol, Term, conjunction, is_builtin
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.selection import FactSelection
from tlaverify.search.infer.mining.support import OutOfTime
from tlaverify.search.invariance.candidates import propose_lemmas, select_inductive
from tlaverify.search.invariance.proposal import Feedback, Proposals
from tlaverify.search.invariance.shapes import Shapes
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.without_search import propose_proved_conjuncts

_FEW_SOURCES: Final = 4
"""The types of so many variables cost about as much as one failed proof."""
_FEW_VARIABLES: Final = 3
"""A goal about more variables is mostly a type invariant, which their domains cannot prove."""
_ARITHMETIC: Final = ("Len", "Cardinality", "+", "-", "*", "%")
"""These mean nothing without the types of their operands."""
_SECONDS_PER_VARIABLE: Final = 0.5
"""The expected cost of a goal grows with the variables that it depends on."""
_MAX_PROOFS: Final = 10
"""How often the prover may reject an invariant before the stage gives up.

Each rejection takes about a second.
"""


def propose_mined(run: InferenceRun) -> Proposals[None]:
    """Lemmas that exclude spliced counterexamples.  Raises Violated.

    The small goals go first, because the others often need them as lemmas.
    """
    if (mine := run.find_mine()) is None:
        return
    for walks in mine.evidence:
        walks.check(run.problem.goal)
    goal, sources = run.problem.searched, _list_sources(run.problem)
    if not mine.is_true(goal):  # it has no value in some state
        return
    if run.is_large and _may_need_no_types(run, mine):  # its types may never be proved
        yield from _propose_without_types(run, mine)
    cost = (Cost.FULL_PROOF if run.has_costly_goal else Cost.SEARCH) + _SECONDS_PER_VARIABLE * len(sources)
    pause(cost)
    known = [*_guess_types(mine, variables_in(goal, mine.system.definitions)), *run.shared.proved.statements]
    if not FactSelection(mine, goal, known, {}, lambda: ()).is_inductive():
        cost += Cost.SEARCH
        pause(cost)
    run.on_status("mining facts from random walks")
    yield from propose_proved_conjuncts(run)
    shapes = _find_shapes(run, mine, sources if run.is_large else set(mine.system.variables))
    yield from shapes.complete()
    lemmas = _begin_selection(run, mine, shapes)
    lemmas.selection.require(goal, [*mine.list_stronger_forms(goal), *run.supporting])
    lemmas.selection.require(
        goal, [*_list_witnesses(run.problem, mine), *_list_finite_sets(run.problem, mine)]
    )
    if run.has_costly_goal:  # a failure of the prover would cost more than a few needless lemmas
        lemmas.selection.add_bounds(None)
    yield from lemmas.select_in_turns(cost)
    if not run.is_large and _may_need_no_types(run, mine):
        yield from _propose_without_types(run, mine)
    pause(Cost.LONG_SEARCH)  # the later stages seldom help, so the other goals finish this one first


def _guess_types(mine: Mine, variables: Iterable[Symbol]) -> list[Term]:
    return [type_ for variable in variables for type_ in mine.paths.roots[variable].list_type_facts()[:1]]


def _may_need_no_types(run: InferenceRun, mine: Mine) -> bool:
    goal, definitions = run.problem.searched, mine.system.definitions
    own = variables_in(goal, definitions)
    if run.shared.typing or len(own) > _FEW_VARIABLES or run.has_costly_goal:
        return False
    paths = (path for variable in own for path in mine.paths.roots[variable].list_descendants())
    has_sequences = any(isinstance(value, tuple) and value for path in paths for _, value in path.values)
    terms = reached_subterms([goal], mine.system.own)
    used = {t.op.name for t in terms if isinstance(t, Apply) and (t.free or variables_in(t, definitions))}
    return used.isdisjoint(_ARITHMETIC) and not (has_sequences and "DOMAIN" in used)


def _propose_without_types(run: InferenceRun, mine: Mine) -> Proposals[None]:
    """A small goal with only the domains of its functions."""
    goal, proved = run.problem.searched, run.shared.proved
    with suspend_checkpoints():  # or another goal would begin its long attempts halfway
        if FactSelection(mine, goal, proved.statements, {}, lambda: ()).is_inductive():
            yield from _propose_with_domains(run, mine, [], Depth.GLANCE)
    if not find_folds([mine.system.next], mine.system):
        return
    # The type of a recursively computed value is seldom proved, so lemmas go without it, too.
    pause(Cost.WRITTEN)
    selection = FactSelection(mine, goal, (), {}, lambda: proved.statements)
    with suspend_checkpoints():
        if selection.complete():
            types = _guess_types(mine, variables_in(goal, mine.system.definitions))
            yield from _propose_with_domains(run, mine, [*types, *selection.lemmas], Depth.BRIEF)


def _list_sources(problem: Problem) -> set[Symbol]:
    """The variables of the goal, and those from which they are computed."""
    return get_dependencies(problem.system).reach(variables_in(problem.searched, problem.system.definitions))


def _propose_with_domains(run: InferenceRun, mine: Mine, given: list[Term], depth: Depth) -> Proposals[None]:
    """The goal with these lemmas, and with only the domains of their functions as types."""
    problem = run.problem
    domains = yield from prove_domains(run, mine, [problem.searched, *given])
    lemmas = _begin_selection(run, mine, domains)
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


def _find_shapes(run: InferenceRun, mine: Mine, read: set[Symbol]) -> Shapes:
    """The shapes of at least these variables."""
    shared = run.shared
    # The shapes of many more variables may take much longer than one's own.
    usable = (s for s in shared.shapes if read <= s.read and (s.is_complete or len(s.read) <= len(read) + 2))
    if known := max(usable, key=lambda shapes: shapes.is_complete, default=None):
        return known
    shapes = Shapes(mine, run.problem, read, shared.unproved)
    if shared.typing is not None:
        shapes.adopt(shared.typing)
    elif not (run.has_many_slow_goals or run.is_large or run.has_open_types or run.problem.typing.missing):
        # No step has failed for these types, and the laws of a fold need them whole.
        shapes.adopt(run.problem.typing)
        return shapes
    shared.shapes.append(shapes)
    return shapes


def _begin_selection(run: InferenceRun, mine: Mine, shapes: Shapes) -> MinedLemmas:
    model = run.shared.proved
    selection = FactSelection(
        mine, run.problem.searched, shapes.facts, shapes.demoted, lambda: model.statements
    )
    problem = replace(run.problem, typing=shapes.typing)
    # Such a type needs those of all its sources, whereas a lemma mostly needs only the domain.
    reach = get_dependencies(problem.system).reach
    costly = [v for v in shapes.demoted if v not in shapes.read and len(reach([v])) > _FEW_SOURCES]
    types = (type_ for v in costly for type_ in mine.paths.roots[v].list_type_facts())
    return MinedLemmas(run, problem, selection, types)


class MinedLemmas:
    """The candidates of a selection.  After a failure, they change by the cheapest remedy that is left.

    postponed  the types that are costly, or that need lemmas.  They are tried only if a step fails.
    """

    def __init__(
        self, run: InferenceRun, problem: Problem, selection: FactSelection, postponed: Iterable[Term]
    ) -> None:
        self._run, self._problem, self.selection = run, problem, selection
        self._postponed = set(postponed)
        self.selection.banned.update(self._postponed)
        self._depth = Depth.BRIEF
        self._proofs_left = 0
        self._cost = 0.0

    def select_in_turns(self, cost: float) -> Proposals[None]:
        """Let the selection and the prover alternate.  After a setback, pause and announce this cost.

        With shorter turns, several goals would work on the same lemmas at once.
        """
        self._cost = cost
        while True:
            self._proofs_left = _MAX_PROOFS
            with suspend_checkpoints():
                yield from select_inductive(self, self._propose_unless_implied)
            if not self.selection.is_late:
                return
            pause(cost)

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
        pause(self._cost)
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
        if self._try_all_remedies(target, column):
            return True
        parts = list(all_conjuncts(target, self._problem.system.definitions))
        has_new_parts = len(parts) > 1 and not {*parts} <= {*selection.lemmas, *selection.banned}
        if target == self._problem.searched and has_new_parts:
            # Each part gets smaller steps, and the goal is their consequence.
            selection.require(target, parts)
            return True
        return selection.drop(target)

    def _try_all_remedies(self, target: Term, column: int) -> bool:
        """Apply the cheap remedies together, because each further failure of the prover ends the turn."""
        selection, action = self.selection, None if column in (INIT, NEXT) else column - 1
        before, self._depth = (selection.lemmas, self._depth), Depth.PATIENT
        if column != INIT:
            selection.banned.difference_update(self._postponed)
            self._postponed = set()
            selection.require(target, selection.list_unused_proved(target))
            exact = self._list_counterexamples(target)
            if not selection.strengthen(target, action, exact) and target == self._problem.searched:
                selection.add_bounds(action)
        return (selection.lemmas, self._depth) != before

    def _list_counterexamples(self, target: Term) -> list[Spliced]:
        with suppress(OutOfTime, *TOO_LARGE):
            if search := self._run.shared.support:
                return search.list_counterexamples(self.selection.invariant, target)
        return []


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
