"""Check a candidate invariant: read the question, fill the table, and certify the proof."""

import os
import time
from collections.abc import Callable, Iterator, Sequence, Set
from contextlib import suppress
from functools import partial
from typing import Final

from tlaverify.check.ledger.model import QuestionPart
from tlaverify.check.proofs.recipe import Recipe
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.check import Findings, VacuityCheck
from tlaverify.check.session.vacuity.consistency import UNDECIDED
from tlaverify.check.session.vacuity.finding import summarise
from tlaverify.induction.assumptions.consistency import examine_premise, require_consistent, without_unused
from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions
from tlaverify.induction.assumptions.shapes import list_assigned, list_typed
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.engine.effort import ALL_PASSES
from tlaverify.induction.finite.constants import FixedConstants
from tlaverify.induction.finite.decider import CellDecider
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.graph.graph import Conjunct, ProofGraph, Role
from tlaverify.induction.graph.prover import UNREADABLE, CellProver
from tlaverify.induction.graph.trials import explain_failure
from tlaverify.induction.problem.additions import SWITCH, list_missing_modules
from tlaverify.induction.problem.problem import Problem, list_guesses, name_switches
from tlaverify.induction.problem.types import Typing, extract_typing
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.record import digest_question, record_question
from tlaverify.induction.question.subject import Question
from tlaverify.induction.table.added_types import MissingTypes, list_untyped
from tlaverify.induction.table.columns import list_columns
from tlaverify.induction.table.conjuncts import CandidateInvariant, split_candidate
from tlaverify.induction.table.counterexamples import CounterexampleSearch
from tlaverify.induction.table.fixed_cells import FixedCells, make_decider
from tlaverify.induction.table.in_model import check_assertions, check_in_model, check_last
from tlaverify.induction.table.loop import CellLoop
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.premise import examine_fixed_premise
from tlaverify.induction.table.reading import list_left_out, list_properties, read_candidate, read_last_proof
from tlaverify.induction.table.rounds import Round, load_round, save_round
from tlaverify.induction.table.start import starts_from_candidate
from tlaverify.induction.table.table import (
    Answered,
    AnswerScope,
    CellStatus,
    CheckedCandidate,
    ConjunctRow,
    InductionTable,
    Inductiveness,
    InvarianceClaim,
    LiveCells,
    ModelOutcome,
    Unanswered,
)
from tlaverify.induction.table.view import CellView, select_cells
from tlaverify.induction.table.written.proof_file import ProofFile
from tlaverify.induction.table.written.table_proof import TableProof
from tlaverify.induction.table.written.theorems import UserTheorems
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.premise import UNEXAMINED
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, conjunction
from tlaverify.kernel.verdict import Cause
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.decision import ModelAnswer, contradiction
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.constants.sizes import list_fixed_sizes
from tlaverify.models.systems.initialisers import list_initialisers
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.systems.verification_conditions import implication
from tlaverify.solvers.schedule.cache import DISAGREES
from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.induction.table.reachable import find_violations

_SEARCHED_STATES: Final = 5_000
"""The number of states in which false conjuncts are sought, unless the user gives another.

They take about as long as a small table.
"""
_FEW_STATES: Final = 1_000
"""The same if no cell has a counterexample for the fixed constants."""
_SPLIT_CELLS: Final = 3
"""The number of open cells whose parts are tried.  A report explains as many."""
_FORMULA_WIDTH: Final = 88
"""A formula is printed with an indentation, and should still fit into 100 columns."""
_PAUSE: Final = 30
"""The progress display takes at most one part in so many of the time."""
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
    invariant = conjunction([formula for _, formula in given])
    decider = make_decider(context, invariant, options.fixed_constants)  # it has split Next into actions
    system = decider.system
    types = MissingTypes(context, decider, invariant)
    quiet = replace(options, on_counterexample=lambda _: None)

    def fill(
        added: Sequence[Term], options: InductiveOptions, find_types: Callable[[], None] | None = None
    ) -> InductionTable:
        candidate = split_candidate(system, given, decider.kept, conjunction(added) if added else None)
        return _fill_table(_Run(context, decider, given, candidate, options), find_types)

    def require_no_types() -> None:
        if types.narrow:
            raise _TypesMissing

    # A proof may do without the missing types, but a circuit cannot.  A file or --only may name their row.
    needs_row = decider.is_decisive or options.wants_proof or options.only
    if not needs_row and list_untyped(system, invariant) and not read_last_proof(context, options).pieces:
        with suppress(_TypesMissing):
            return fill((), options, require_no_types)
    table = fill(types.narrow, options)
    may_differ = table.candidate.added_types and (_is_spoiled_by_types(table) or not _has_failed(table))
    if may_differ and types.shapes != types.narrow:
        narrower = [formula for formula in types.narrow if formula not in types.shapes]
        table = _compare_types(fill(types.shapes, options), table, narrower)
    if _is_spoiled_by_types(table):
        plain = fill((), quiet)
        if plain.passes or table.rows[0].is_false or _is_refuted(table) != _is_refuted(plain):
            return _compare_types(plain, table, ())
    return table


def _has_failed(table: InductionTable) -> bool:
    """Whether wider types cannot change the answer, because a cell that was asked for is open or false."""
    is_open = any(cell.refutation or (cell.is_open and not cell.was_skipped) for cell in table.cells)
    return is_open or table.conclusion in (Inductiveness.FALSE, Inductiveness.INTERRUPTED)


def _compare_types(table: InductionTable, narrow: InductionTable, narrower: Sequence[Term]) -> InductionTable:
    """The table with wider types.  If it fails where the narrow one does not, it offers those as a lemma."""
    lemma = narrow.candidate.narrower_types
    if narrower and isinstance(narrow.ending, Answered):
        names = NamesAt(table.subject.system.module.scope)
        lemma = show(conjunction(narrower), ONE_LINE, names=names).replace("\n", " ")
    candidate = replace(table.candidate, narrower_types=lemma if _has_failed(table) else "")
    # The first table has been compared with the last run, and has replaced it in the cache.
    return replace(table, candidate=candidate, mended=None if _is_refuted(table) else narrow.mended)


def _fill_table(run: _Run, find_types: Callable[[], None] | None = None) -> InductionTable:
    try:
        run.cells.theorems.require_no_assumption()
        with suppress(_FirstFailure):
            CellLoop(run.cells, find_types).decide_cells()
        if run.is_decided:
            run.certify()
        else:
            run.check_assumptions()
            run.find_false_conjuncts()
            run.find_open_parts()
        run.check_model()
    except KeyboardInterrupt:
        return run.finish(interrupted=True)
    return run.finish()


def _is_spoiled_by_types(table: InductionTable) -> bool:
    """Whether only our own guess keeps the table from passing.  The user must not be blamed for that."""
    if not table.candidate.added_types or table.interrupted:
        return False
    failed = [c for c in table.cells if c.refutation] or [
        c for c in table.cells if c.is_open and not c.was_skipped
    ]
    return table.rows[0].is_false or {cell.conjunct for cell in failed} == {table.candidate.added_types}


def _is_refuted(table: InductionTable) -> bool:
    return any(table.select_cells(CellStatus.COUNTEREXAMPLE))


class _FirstFailure(Exception):
    """Ends the work on the cells."""


class _TypesMissing(Exception):
    """Ends a run, so that another can begin with more types."""


class _Run:
    """What is known about a candidate so far.  ``finish`` can turn that into a table at any time."""

    def __init__(
        self,
        context: QuestionContext,
        decider: CellDecider,
        given: Sequence[tuple[str, Term]],
        candidate: CandidateInvariant,
        options: InductiveOptions,
    ) -> None:
        self._context, self._options, self._system = context, options, decider.system
        self._given, self._candidate = given, candidate
        prover, cache = context.prover, options.cache
        invariant = {conjunct.name: conjunct.formula for conjunct in candidate.conjuncts}
        whole = conjunction([*invariant.values()])
        self._typed = list_typed(self._system, whole) | list_assigned(self._system, whole)
        typing = extract_typing(self._system, whole, "") or _NO_TYPES
        self._problem = Problem(self._system, candidate.formula, "", typing, context.assume_model()[1])
        self._checker = Checker(prover, cache.outcomes if cache else None, self._on_result)
        self._disagreements: list[Result] = []
        """The results for which ``--recheck`` has contradicted the cache."""
        self._asked = 0
        self._violated: dict[str, ModelAnswer] = {}
        self._objection = ""
        self._is_answered = False
        self._premise = UNEXAMINED
        self._warnings, self._in_model = context.subject.warnings, ModelOutcome()
        self._progress, self._next_look = "", 0.0
        # The table has its own search for counterexamples, which satisfy all conjuncts.
        own_options = replace(ALL_PASSES.apply(prover.options), hints=False)
        own_options = replace(own_options, shares_context=not options.wants_proof)
        self._trials = replace(context.trials, checker=self._checker, options=own_options)
        self._graph, cell_prover = ProofGraph(self._system), CellProver(self._trials)
        for conjunct in candidate.conjuncts:
            self._graph.propose(conjunct, Role.GOAL)
        self._builder = CellBuilder(self._problem, self._graph, self._trials.path.stem, cell_prover.operators)
        if candidate.added:
            self._builder.outline.libraries[candidate.added] = list_missing_modules(
                self._system.module, [invariant[candidate.added]]
            )
        file = ProofFile() if options.fixed_constants else read_last_proof(context, options)
        self._module = TableProof(
            self._builder, self._trials, candidate, list_properties(context, given), file
        )
        search = CounterexampleSearch(self._system, candidate, self._checker, self._on_ask)
        self._fixed = FixedCells(decider, invariant, search, self._show_progress, self._on_refuted)
        last = load_round(cache.modules, self._problem) if cache else Round()
        if options.wants_proof:  # the file must not depend on earlier rounds
            last = replace(last, plans={})
        self._texts = {conjunct.name: self._show_conjunct(conjunct) for conjunct in candidate.conjuncts}
        keys = select_cells([*invariant], list_columns(self._system), options.only, candidate.added)
        self.cells = OpenTable(
            self._builder,
            cell_prover,
            self._fixed,
            UserTheorems(self._builder, self._trials, self._fixed),
            typed=candidate.types,
            last=last,
            keys=keys,
            suspects=self._list_suspects(keys, last),
            options=options,
        )
        self.cells.theorems.unproved.update(dict.fromkeys(options.unproved, "not proved"))
        self._view = CellView(self.cells, self._module)
        options.on_columns([column.name for column in self._view.columns])
        self._graph.plans.update(dict.fromkeys(self._view.keys, CellPlan()))

    def _list_suspects(self, keys: Sequence[CellKey], last: Round) -> list[CellKey]:
        """The last round's counterexamples and the new lemmas.  A model's invariants are seldom inductive."""
        if self._options.wants_proof:  # the cores, and so the proof, depend on what is decided together
            return []
        if self._options.fail_fast and not last.counterexamples:
            return list(keys)
        if last.counterexamples:
            new = {name for name, text in self._texts.items() if last.rows.get(name) != text}
            return [key for key in keys if key in last.counterexamples or key.conjunct in new]
        question = self._context.question
        return [] if last.rows or question.properties or question.lemmas else list(keys)

    @property
    def is_decided(self) -> bool:
        """Whether every cell is proved, or holds for all constants that the question is about."""
        return all(map(self._fixed.suffices, self._graph.list_open_cells()))

    def check_assumptions(self) -> None:
        """Refuse contradictory assumptions, for a table without a proof.  A counterexample satisfies them."""
        if not self._has_given_constants and not self._fixed.refuted:
            check = partial(require_consistent, self._problem, self._context.prover)
            self._search_unless_failed("contradiction", check)

    @property
    def _has_given_constants(self) -> bool:
        return self._options.fixed_constants and self._fixed.decider.constants.is_given

    def certify(self) -> None:
        """Check the proved cells again as one proof, and make sure that the answer is not vacuous."""
        unproved = self._graph.list_open_cells()
        work = 0.0
        if not unproved or not all(map(self._fixed.suffices, self._view.keys)):
            self._objection, work = self._check_proof()
        if unproved and not self._objection:
            self._options.status("testing the answer")
            self._in_model, self._objection = check_last(self._fixed.decider, self._given, self._candidate)
        self._is_answered = not self._objection and not self._in_model.violated
        if self._options.wants_proof:  # the file has them all, and fails if one does
            self.cells.theorems.audit(
                u.name for u in self._builder.outline.own if u.keyword and u.name.isidentifier()
            )
        found = self._examine_premise(work)
        self._premise = summarise(found)
        system = self._system
        self._warnings += tuple(
            one.describe(system.name, system.place) for one in found if one.code == UNDECIDED
        )

    def _examine_premise(self, work: float) -> Findings:
        """``work``: the nominal seconds of the hardest step of the proof."""
        prover = self._context.prover
        check = VacuityCheck(prover.options, prover.pool, work)
        if self._options.fixed_constants or self._graph.list_open_cells():
            return examine_fixed_premise(self._problem, self._fixed, check)
        problem = without_unused(self._problem, self._list_assumed())
        invariant = self._candidate.formula
        key = implication(problem.system, problem.system.specification, invariant)
        examine = partial(examine_premise, problem, [invariant], check)
        return self._checker.search_unless_failed("vacuity", key, examine) or ()

    def find_false_conjuncts(self) -> None:
        if self._options.fail_fast or (
            self._fixed.decider.is_decisive and all(map(self._fixed.is_unrefuted, self.cells.keys))
        ):
            return
        # The first conjunct to become false in a behaviour has a cell that fails.
        failing = {
            key.conjunct
            for key in self._fixed.refuted or set(self.cells.keys).intersection(self._graph.list_open_cells())
        }
        self._explore(failing)
        if self._violated:
            self._explore(
                {key.conjunct for key in self.cells.keys} - {*failing, *self._graph.find_inductive_subset()}
            )

    def find_open_parts(self) -> None:
        if self._fixed.refuted or self._violated:
            return
        cells = {key: self._view.build_cell(key) for key in self.cells.keys if key in self._graph.failures}
        tried = [key for key, cell in cells.items() if cell.is_open and not cell.was_skipped]
        for key in tried[:_SPLIT_CELLS]:
            self._view.find_open_parts(key)

    def _explore(self, names: Set[str]) -> None:
        conjuncts = (c for c in self._candidate.conjuncts if c.name in names - {self._candidate.added})
        seems_true = all(map(self._fixed.is_unrefuted, self._graph.list_open_cells()))
        find_violations(
            self._context,
            self._options.fixed_constants or self._fixed.is_refuted_in_model,
            [Check(CheckKind.INVARIANT, conjunct.name, conjunct.formula) for conjunct in conjuncts],
            self._options.max_states or (_FEW_STATES if seems_true else _SEARCHED_STATES),
            lambda answer: self._violated.update({answer.check.name: answer}),
        )

    def check_model(self) -> None:
        """The TLC model may replace definitions, or have errors that no cell shows."""
        if self._violated or self._in_model.violated:
            return
        states = self._options.max_states
        self._warnings += self._in_model.warnings
        if self._options.fixed_constants or self._context.subject.model is None:
            self._in_model = check_assertions(self._fixed.decider, self._given, states or _SEARCHED_STATES)
        elif self._is_answered:
            self._in_model = check_in_model(self._context, self._given, self._list_assumed(), states)
        else:
            self._in_model = check_in_model(self._context, self._given, None, states or _SEARCHED_STATES)

    def finish(self, interrupted: bool = False) -> InductionTable:
        """Save the round for the next run, and return the table."""
        question, subject, options = self._context.question, self._context.subject, self._options
        is_answered, in_model = self._is_answered and not interrupted, self._in_model
        is_proved = not self._graph.list_open_cells()
        needs_advice = not (is_answered or options.fixed_constants)
        refuting = [refutation.counterexample.constants for refutation in self._fixed.refuted.values()]
        warnings = self._warnings + in_model.warnings + self._view.list_defects()
        warnings += (*self._module.warnings, *self._list_unproved_theorems())
        warnings += tuple(contradiction(a.check) for a in in_model.violated if a.decision.contradictory)
        warnings += self._context.constants.offer_withheld(refuting) if needs_advice else ()
        if options.cache is not None:
            save_round(options.cache.modules, self._problem, self._view.make_round(self._texts))
        scope = self._describe_scope(with_unsaid=needs_advice and not interrupted)
        rows = tuple(
            ConjunctRow(
                c.name,
                self._texts[c.name],
                c.defined,
                self._view.build_row(c.name, interrupted),
                self._violated.get(c.name),
            )
            for c in self._candidate.conjuncts
        )
        ending: Answered | Unanswered = Unanswered(self._objection, interrupted)
        if is_answered:
            proof = self._write_file() if is_proved and not in_model.violated else None
            ending = Answered(proof, self._premise)
        return InductionTable(
            question,
            subject,
            candidate=self._describe_candidate(),
            scope=scope,
            record=self._record_question(),
            columns=self._view.columns,
            rows=rows,
            ending=ending,
            in_model=in_model,
            draft=self._write_file() if options.wants_proof and not is_proved else None,
            mended=self._view.list_mended(),
            warnings=warnings,
            asked=self._asked,
        )

    def _describe_candidate(self) -> CheckedCandidate:
        names, scope = [name for name, _ in self._given], self._builder.scope
        formula = self._candidate.formula
        definitions = {name: row.definition for name, row in self._graph.rows.items()}
        return CheckedCandidate(
            title=" /\\ ".join(names),
            invariants=tuple(names[: len(names) - len(self._context.question.lemmas)]),
            properties=tuple(list_properties(self._context, self._given)),
            claim=InvarianceClaim(scope.specification, scope.print_operand(formula), definitions),
            added_types=self._candidate.added,
            untyped=tuple(v.name for v in self._system.variables if v not in self._typed),
            step_only=starts_from_candidate(self._system, [formula]),
        )

    def _describe_scope(self, with_unsaid: bool) -> AnswerScope:
        subject, constants = self._context.subject, self._fixed.decider.constants
        assumptions = list(self._problem.list_assumptions(self._list_unused_assumptions()))
        unsaid = guess_assumptions(self._problem) if with_unsaid else ()
        write = self._builder.scope.print_line
        return AnswerScope(
            assumptions=tuple((name, write(formula)) for name, formula in assumptions),
            guesses=list_guesses(assumptions),
            switches=name_switches(assumptions),
            fixed_sizes=list_fixed_sizes(self._system, (formula for _, formula in assumptions)),
            constants=constants if self._graph.list_open_cells() or constants.is_given else FixedConstants(),
            only_model=self._options.fixed_constants,
            initialisers=() if subject.initialiser else list_initialisers(self._system),
            unsaid=tuple(map(write, unsaid)),
            left_out=tuple(list_left_out(self._context.question, subject)),
        )

    def _record_question(self) -> tuple[QuestionPart, ...]:
        added = self._problem.additions.assumed
        origins = {
            f.hypothesis.statement: added.get(f.hypothesis.name, "ASSUME") for f in self._system.assumptions
        }
        origins |= dict.fromkeys(self._context.switches, SWITCH)
        constants = self._fixed.decider.constants.record() if self._options.fixed_constants else None
        assumptions = {formula: origins[formula] for formula in self._list_assumed()}
        return record_question(self._context.subject, self._system, self._given, assumptions, constants)

    def _on_refuted(self, key: CellKey) -> None:
        if key.conjunct != self._candidate.added:
            self._options.on_counterexample(self._view.build_cell(key))
            if self._options.fail_fast:
                raise _FirstFailure

    def _on_result(self, result: Result) -> None:
        if any(attempt.cause is Cause.DISAGREES for attempt in result.attempts):
            self._disagreements.append(result)
        if result.attempts:  # a trivial step needs no solver
            self._on_ask()

    def _on_ask(self) -> None:
        self._asked += 1
        self._show_progress()

    def _show_progress(self) -> None:
        """Each look visits all cells, so a large table gets few."""
        if (began := time.monotonic()) >= self._next_look:
            rows: LiveCells = {}
            for key in self._view.keys:
                rows.setdefault(key.conjunct, []).append(self._view.find_status(key))
            self._options.on_cells(rows)
            left = sum(not self._fixed.suffices(key) for key in self.cells.list_open())
            self._progress = f"cells decided: {len(self.cells.keys) - left} of {len(self.cells.keys)}"
            self._next_look = began + _PAUSE * (time.monotonic() - began)
        self._options.status(self._progress)

    def _list_unused_assumptions(self) -> set[Term]:
        """The assumptions from the TLC model on which no answer rests.  A counterexample satisfies all."""
        if self._options.fixed_constants:
            return set(self._problem.from_model)
        if self._fixed.refuted or any(map(self._fixed.suffices, self._graph.list_open_cells())):
            return set()
        cited = (plan.assumptions for plan in self._graph.plans.values())
        return set(self._problem.from_model).difference(
            *cited, self._module.list_cited_assumptions(), *self._graph.premises_of_facts.values()
        )

    def _search_unless_failed[T](self, name: str, search: Callable[[], T]) -> T | None:
        """Run ``search``, unless the cache records that it failed for this specification and these types."""
        system, types = self._system, self._problem.typing.formula
        key = implication(system, builtin("/\\", system.init, system.next), types)
        return self._checker.search_unless_failed(name, key, search)

    def _list_assumed(self) -> list[Term]:
        return [formula for _, formula in self._problem.list_assumptions(self._list_unused_assumptions())]

    def _write_file(self) -> str:
        question, folder = self._context.question, self._trials.path.parent
        given = (
            *(("--invariant", name) for name in question.properties),
            *(("--lemma", text) for text in question.lemmas),
            *(("--assume", text) for text in question.assumed),
            ("--spec", question.specification),
            ("--config", question.configuration and os.path.relpath(question.configuration, folder)),
        )
        flags = [*(str(word) for pair in given if pair[1] for word in pair), *question.overrides.flags()]
        file = os.path.relpath(question.file, folder)
        command = ("verify", "inductive", file, *flags, "--write", self._trials.path.name)
        return self._module.write_file(Recipe(command, question=digest_question(self._record_question())))

    def _list_unproved_theorems(self) -> Iterator[Diagnostic]:
        for name, state in self.cells.theorems.unproved.items():
            yield Diagnostic("not-used", f"the theorem {name} is not used, as it is {state}", severity="note")

    def _check_proof(self) -> tuple[str, float]:
        """An objection to the proof, if there is one, and the nominal seconds of its hardest step."""
        text, name = self._module.write_needed().text(), self._builder.outline.name
        omitted = self._module.name_open_cells().items()
        granted = [f"{name}!{lemma}" for key, lemma in omitted if self._fixed.suffices(key)]
        snapshot = self._trials.read(text)
        obligations = [o for t in snapshot.theorems.values() if t.id not in granted for o in t.obligations]
        results = self._trials.check(obligations, ALL_PASSES)
        self._options.on_proof(obligations, results)
        claim = builtin("[]", self._candidate.formula)
        objections = (
            *(f"{UNREADABLE}: {d.message}" for d in snapshot.diagnostics),
            *(f"{r.id}: {DISAGREES}" for r in self._disagreements),
            *(f"{r.step} is not proved: {explain_failure(r)}" for r in results if not r.proved),
            self._context.find_objection(
                claim, self._list_assumed(), snapshot, results, granted=granted, theorem=self._builder.safe
            )
            or "",
        )
        hardest = max((result.work for result in results), default=0.0)
        return objections[0], hardest

    def _show_conjunct(self, conjunct: Conjunct) -> str:
        body = unfold_head(conjunct.formula, self._system.own) if conjunct.defined else conjunct.formula
        return show(body, _FORMULA_WIDTH, names=NamesAt(self._system.module.scope))
