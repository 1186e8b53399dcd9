"""Check a candidate invariant: read the question, fill the table, and certify the proof."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from typing import Final, TypeVar

from tlaverify.check.proofs.draft import ByProof, DraftStep
from tlaverify.check.session.consistency import possibly_vacuous
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.workspace import Workspace
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.engine.effort import ALL_PASSES
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.graph.graph import ProofGraph, Role
from tlaverify.induction.graph.prover import UNREADABLE
from tlaverify.induction.graph.trials import explain_failure, list_obligations
from tlaverify.induction.premises.consistency import require_consistent
from tlaverify.induction.premises.missing_assumptions import guess_assumptions
from tlaverify.induction.problem.families import guess_family_facts, guess_family_operator_facts
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, extract_typing, find_typing
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.goals import choose_typing
from tlaverify.induction.question.subject import Question
from tlaverify.induction.table.conjuncts import CandidateInvariant, split_candidate
from tlaverify.induction.table.counterexamples import CounterexampleSearch
from tlaverify.induction.table.in_model import check_in_model
from tlaverify.induction.table.ladder import decide_cells, make_cell_prover
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.premises import PremiseSearch
from tlaverify.induction.table.reachable import find_violations
from tlaverify.induction.table.reading import list_left_out, read_candidate
from tlaverify.induction.table.start import starts_from_candidate
from tlaverify.induction.table.stored_plans import load_plans, save_plans
from tlaverify.induction.table.table import (
    NOT_REACHED,
    Cell,
    CellStatus,
    Column,
    ConjunctRow,
    InductionTable,
    InvarianceClaim,
    LiveCells,
    ModelOutcome,
    list_columns,
)
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Hypothesis
from tlaverify.kernel.term import Term, builtin
from tlaverify.kernel.verdict import Cause
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.decision import ModelAnswer, contradiction
from tlaverify.models.modelcheck.instances import lacks_initial_state
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.sizes import list_fixed_sizes
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.systems.verification_conditions import implication
from tlaverify.solvers.schedule.cache import DISAGREES
from tlaverify.solvers.schedule.result import Result

T = TypeVar("T")

_SEARCHED_STATES: Final = 5_000
"""The number of states in which false conjuncts are sought, unless the user gives another.

They take about as long as a small table.
"""
_FORMULA_WIDTH: Final = 88
"""A formula is printed with an indentation, and should still fit into 100 columns."""
_NO_TYPES: Final = Typing({}, builtin("TRUE"))


def check_candidate(
    question: Question, prover: Prover, options: InductiveOptions, workspace: Workspace
) -> InductionTable:
    """Fill the table for the conjunction of the question's properties and lemmas. No file is written.

    If the question names no property, the invariants of the TLC configuration take their place. After a
    KeyboardInterrupt, the cells without an answer are unknown.

    Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory. Raises
    KeyboardInterrupt if the input has not been read yet.
    """
    context, given = read_candidate(question, prover, options, workspace)
    system, _ = context.assume_model()
    candidate = split_candidate(system, given)  # a row for each conjunct of the invariant
    columns = list_columns(system)  # a column for Init, and one for each disjunct of Next
    run = _Run(context, given, candidate, columns, options)
    try:
        run.check_assumptions()
        decide_cells(run.cells)
        if run.is_inductive:
            run.certify()
        else:
            run.find_false_conjuncts()
        run.check_model()
    except KeyboardInterrupt:
        return run.finish(interrupted=True)
    return run.finish()


class _Run:
    """What is known about a candidate so far.  ``finish`` can turn that into a table at any time."""

    def __init__(
        self,
        context: QuestionContext,
        given: Sequence[tuple[str, Term]],
        candidate: CandidateInvariant,
        columns: tuple[Column, ...],
        options: InductiveOptions,
    ) -> None:
        self._context, self._options = context, options
        self._given, self._candidate, self._columns = given, candidate, columns
        self._system, additions = context.assume_model()
        prover, cache = context.prover, options.cache
        typing = extract_typing(self._system, candidate.formula, "") or _NO_TYPES
        self._problem = Problem(self._system, candidate.formula, "", typing, additions)
        self._checker = Checker(prover, cache.outcomes if cache else None, self._on_result)
        self._disagreements: list[Result] = []
        """The results for which ``--recheck`` has contradicted the cache."""
        self._asked = 0
        self._violated: dict[str, ModelAnswer] = {}
        self._proof: str | None = None
        self._objection, self._vacuous = "", False
        self._warnings, self._in_model = context.subject.warnings, ModelOutcome()
        self._unmet: Sequence[Hypothesis] | None = None
        """The assumptions for which no example is known."""
        self._untyped = [v for v in self._system.variables if v not in typing.types]
        # The table has its own search for counterexamples, which satisfy all conjuncts.
        own_options = replace(ALL_PASSES.apply(prover.options), hints=False)
        self._trials = replace(context.trials, checker=self._checker, options=own_options)
        self._graph, self._cell_prover = ProofGraph(self._system), make_cell_prover(self._trials)
        for conjunct in candidate.conjuncts:
            self._graph.propose(conjunct, Role.GOAL)
        self._builder = CellBuilder(
            self._problem, self._graph, self._trials.path.stem, self._cell_prover.operators
        )
        counterexamples = CounterexampleSearch(
            self._system, candidate, self._checker, prover.pool.open_context, self._on_ask
        )
        self.cells = PremiseSearch(
            self._builder,
            self._cell_prover,
            counterexamples,
            candidate.types,
            lambda: [self._types.formula] if self._types else [],
            remembered=load_plans(cache.modules, context.question.file, self._problem) if cache else {},
            prove_steps=options.prove_steps,
        )

    @property
    def is_inductive(self) -> bool:
        return not self._graph.list_open_cells()

    def check_assumptions(self) -> None:
        """Refuse contradictory assumptions, and prove what they imply about quorums."""
        self._unmet = self._search_unless_failed(
            "contradiction", lambda: require_consistent(self._problem, self._context.prover)
        )
        self._cell_prover.prove_conjectures(self._builder, self._list_conjectures())

    def _list_conjectures(self) -> dict[Term, dict[str, Term]]:
        """The facts about quorums that hold in small instances. They mention no variable."""
        with suppress(NotExplored):
            instances = [small_instances(self._system, size)[0] for size in (3, 2)]
            of_operators = guess_family_operator_facts(instances, self._problem.typing.types)
            return of_operators | guess_family_facts(instances, [self._candidate.formula])
        return {}

    def certify(self) -> None:
        """Check the cells again as one proof, and make sure that it is not vacuous."""
        self._proof, self._objection, work = self._check_proof()
        if self._unmet and (unmet := require_consistent(self._problem, self._context.prover, work)):
            self._warnings += (possibly_vacuous(None, unmet),)
        self._vacuous = bool(self._search_unless_failed("vacuity", lambda: lacks_initial_state(self._system)))

    def find_false_conjuncts(self) -> None:
        inductive = self._graph.find_inductive_subset()  # only the others can be false in a reachable state
        checks = [
            Check(CheckKind.INVARIANT, c.name, c.formula)
            for c in self._candidate.conjuncts
            if c.name not in inductive
        ]
        find_violations(
            self._context,
            self._system,
            checks,
            self._options.max_states or _SEARCHED_STATES,
            lambda answer: self._violated.update({answer.check.name: answer}),
        )

    def check_model(self) -> None:
        """The TLC model may replace definitions, or have errors that no cell shows."""
        if self._violated:
            return
        states = self._options.max_states
        if self._proof:
            self._in_model = check_in_model(self._context, self._given, self._list_assumed(), states)
        else:
            self._in_model = check_in_model(self._context, self._given, None, states or _SEARCHED_STATES)

    def finish(self, interrupted: bool = False) -> InductionTable:
        """Save the plans for the next run, and return the table."""
        question, subject, cache = self._context.question, self._context.subject, self._options.cache
        proof, in_model = None if interrupted else self._proof, self._in_model
        warnings = self._warnings + in_model.warnings
        warnings += tuple(contradiction(a.check) for a in in_model.violated if a.decision.contradictory)
        if cache is not None:
            save_plans(cache.modules, question.file, self._problem, self._graph)
        assumptions = list(self._problem.list_assumptions(self._list_unused_assumptions()))
        warnings += () if proof else self._context.constants.offer_withheld()
        unsaid = () if proof or interrupted else guess_assumptions(self._problem)
        scope = self._builder.scope
        definitions = {name: row.definition for name, row in self._graph.rows.items()}
        claim = InvarianceClaim(
            scope.specification, scope.print_operand(self._candidate.formula), definitions
        )
        return InductionTable(
            question,
            subject,
            title=" /\\ ".join(name for name, _ in self._given),
            invariants=tuple(name for name, _ in self._given[: len(self._given) - len(question.lemmas)]),
            columns=self._columns,
            rows=tuple(self._list_rows()),
            claim=claim,
            assumptions=tuple((name, self._show(formula)) for name, formula in assumptions),
            untyped=tuple(v.name for v in self._untyped),
            types=() if proof or interrupted else self._suggest_flag_for_types(),
            unsaid=tuple(map(self._show, unsaid)),
            proof=None if in_model.violated else proof,
            objection=self._objection,
            vacuous=self._vacuous,
            warnings=warnings,
            interrupted=interrupted,
            asked=self._asked,
            in_model=in_model,
            fixed_sizes=list_fixed_sizes(self._system, (formula for _, formula in assumptions)),
            step_only=starts_from_candidate(self._system, [self._candidate.formula]),
            left_out=tuple(list_left_out(question, subject)),
        )

    def _on_result(self, result: Result) -> None:
        if any(attempt.cause is Cause.DISAGREES for attempt in result.attempts):
            self._disagreements.append(result)
        if result.attempts:  # a trivial step needs no solver
            self._on_ask()

    def _on_ask(self) -> None:
        self._asked += 1
        rows: LiveCells = {}
        for key in self.cells.keys:
            rows.setdefault(key.conjunct, []).append(self._find_status(key))
        decided = sum(row.count(CellStatus.PROVED) for row in rows.values()) + len(self.cells.refuted)
        self._options.on_cells(rows)
        self._options.status(f"cells decided: {decided} of {len(self.cells.keys)}")

    def _find_status(self, key: CellKey) -> CellStatus | None:
        if key in self.cells.refuted:
            return CellStatus.COUNTEREXAMPLE
        if self._graph.find_proved_plan(key):
            return CellStatus.PROVED
        return CellStatus.UNKNOWN if key in self._graph.failures else None

    def _list_unused_assumptions(self) -> set[Term]:
        """The assumptions from the TLC model on which no answer rests.  A counterexample satisfies all."""
        if self.cells.refuted:
            return set()
        cited = (plan.assumptions for plan in self._graph.plans.values())
        return set(self._problem.from_model).difference(*cited, *self._graph.premises_of_facts.values())

    @cached_property
    def _types(self) -> Typing | None:
        """A type invariant for the variables to which the candidate gives no type, if one is found."""
        with suppress(DiagnosticError, NotExplored):
            if self._untyped:
                found = choose_typing(self._system, "", self._problem.additions, partial=True)
                found = found if found.name else find_typing(self._system) or found
                return found if any(v in found.types for v in self._untyped) else None
        return None

    def _suggest_flag_for_types(self) -> tuple[str, ...]:
        if self._types is None:
            return ()
        if self._types.name:
            return "--invariant", self._types.name
        return "--lemma", f"Types == {self._show(self._types.restrict(self._untyped).formula)}"

    def _search_unless_failed(self, name: str, search: Callable[[], T]) -> T | None:
        """Run ``search``, unless the cache records that it failed for this specification and these types."""
        system, types = self._system, self._problem.typing.formula
        key = implication(system, builtin("/\\", system.init, system.next), types)
        return self._checker.search_unless_failed(name, key, search)

    def _list_assumed(self) -> list[Term]:
        return [formula for _, formula in self._problem.list_assumptions(self._list_unused_assumptions())]

    def _check_proof(self) -> tuple[str | None, str, float]:
        """The proof's text or an objection, and the nominal seconds of its hardest step."""
        builder, candidate = self._builder, self._candidate
        goal = builder.scope.print_operand(candidate.formula)
        parts = (conjunct.name for conjunct in candidate.conjuncts if not conjunct.defined)
        by_parts = ByProof((), (builder.whole, *builder.scope.name_symbols(candidate.opened), *parts))
        builder.conclude(goal, DraftStep("1", f"{builder.whole} <=> {goal}", by_parts))
        text = builder.write_module().text()
        snapshot = self._trials.read(text)
        results = self._trials.check(list_obligations(snapshot), ALL_PASSES)
        claim = builtin("[]", self._candidate.formula)
        objections = (
            *(f"{UNREADABLE}: {d.message}" for d in snapshot.diagnostics),
            *(f"{r.id}: {DISAGREES}" for r in self._disagreements),
            *(f"{r.step} is not proved: {explain_failure(r)}" for r in results if not r.proved),
            self._context.find_objection(claim, self._list_assumed(), snapshot, results) or "",
        )
        objection = objections[0]
        hardest = max((result.work for result in results), default=0.0)
        return None if objection else text, objection, hardest

    def _list_rows(self) -> Iterator[ConjunctRow]:
        for conjunct in self._candidate.conjuncts:
            cells = (self._build_cell(CellKey(conjunct.name, i)) for i in range(len(self._columns)))
            body = unfold_head(conjunct.formula, self._system.own) if conjunct.defined else conjunct.formula
            formula = self._show(body, _FORMULA_WIDTH)
            yield ConjunctRow(
                conjunct.name, formula, conjunct.defined, tuple(cells), self._violated.get(conjunct.name)
            )

    def _build_cell(self, key: CellKey) -> Cell:
        graph, status = self._graph, self._find_status(key) or CellStatus.UNKNOWN
        plan = graph.find_proved_plan(key)
        premises = plan.premises if plan and not plan.implied else tuple(graph.rows)
        stated = self._builder.state_cell(key, CellPlan(premises))
        cell = Cell(key.conjunct, self._columns[key.column], status, stated.statement)
        if status is CellStatus.PROVED:
            return replace(cell, premises=stated.premises)
        if status is CellStatus.COUNTEREXAMPLE:
            return replace(cell, refutation=self.cells.refuted[key])
        if key in self.cells.lack_types:
            return replace(
                cell, reason="the solvers prove this step only if they may assume the type invariant"
            )
        return replace(cell, reason=graph.failures[key].reason if key in graph.failures else NOT_REACHED)

    def _show(self, formula: Term, width: int = ONE_LINE) -> str:
        return show(formula, width, names=NamesAt(self._system.module.scope))
