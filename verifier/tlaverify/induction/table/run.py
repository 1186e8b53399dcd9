"""Check a candidate invariant: read the question, fill the table, and certify the proof."""

from collections.abc import Sequence
from typing import Final

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.engine.effort import ALL_PASSES
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.subject import Question
from tlaverify.induction.table import advice
from tlaverify.induction.table.certificate import certify, list_assumed
from tlaverify.induction.table.filling import Filling
from tlaverify.induction.table.fixed_cells import make_decider
from tlaverify.induction.table.in_model import check_assertions, check_in_model
from tlaverify.induction.table.layers import find_layers
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.progress import TableProgress
from tlaverify.induction.table.reading import read_candidate, read_last_proof
from tlaverify.induction.table.rounds import save_round
from tlaverify.induction.table.summary import TableFindings, summarise_table
from tlaverify.induction.table.table import Answered, CellStatus, InductionTable, Inductiveness, ModelOutcome
from tlaverify.induction.table.written.proof_file import ProofFile
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction
from tlaverify.kernel.verdict import Cause
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.solvers.schedule.result import Result


def check_candidate(
    question: Question, prover: Prover, options: InductiveOptions, workspace: Workspace
) -> InductionTable:
    """Fill the table for the conjunction of the question's properties and lemmas. No file is written.

    If the question names no property, the invariants of the TLC configuration take their place. After a
    KeyboardInterrupt, the cells without an answer are unknown.

    Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory. Raises
    KeyboardInterrupt if the input has not been read yet.
    """
    run = _Run(*read_candidate(question, prover, options, workspace), options)
    run.filling.begin()
    try:
        return _choose_table(run)
    except KeyboardInterrupt:  # between two tables
        return summarise_table(run.filling, run.progress, TableFindings(interrupted=True))


def _choose_table(run: _Run) -> InductionTable:
    """The first table, unless its answer depends on the types that were added."""
    types = run.filling.types
    table = run.conclude()
    may_differ = table.candidate.added_types and (_is_spoiled_by_types(table) or not _has_failed(table))
    if may_differ and types.shapes != types.narrow:
        narrower = [formula for formula in types.narrow if formula not in types.shapes]
        run.filling.change_types(types.shapes)
        table = _compare_types(run.conclude(), table, narrower)
    if _is_spoiled_by_types(table):
        run.progress.is_quiet = True
        run.filling.change_types(())
        plain = run.conclude()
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
    return replace(table, candidate=candidate, mended=None if _is_refuted(table) else narrow.mended)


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


class _Run:
    """The tables of one candidate, which differ in their added types."""

    def __init__(
        self, context: QuestionContext, given: Sequence[tuple[str, Term]], options: InductiveOptions
    ) -> None:
        self.progress: Final = TableProgress(options)
        self._disagreements: Final[list[Result]] = []
        system, additions = context.assume_model()
        self._unproved: Final = dict.fromkeys(options.unproved, "not proved")
        # An answer for fixed constants rests on no proof.
        layers = () if options.fixed_constants else find_layers(system, given, context.trials, self._unproved)
        invariant = conjunction([*(formula for _, formula in given), *(layer.formula for layer in layers)])
        checker = Checker(context.prover, options.cache.outcomes if options.cache else None, self._on_result)
        # The table has its own search for counterexamples, which satisfy all conjuncts.
        own_options = ALL_PASSES.apply(context.prover.options)
        own_options = replace(own_options, hints=False)
        self.filling: Final = Filling(
            context=context,
            decider=make_decider(context, system, invariant, options.fixed_constants),
            additions=additions,
            given=given,
            trials=replace(context.trials, checker=checker, options=own_options),
            options=options,
            file=ProofFile() if options.fixed_constants else read_last_proof(context, options),
            layers=layers,
            listener=self.progress,
        )

    def conclude(self) -> InductionTable:
        """Decide the open cells, and save the round for the next run."""
        filling = self.filling
        found = TableFindings(unproved=self._unproved)
        try:
            self._examine(found)
        except KeyboardInterrupt:
            found.interrupted = True
        if (cache := filling.options.cache) is not None:
            save_round(cache.modules, filling.cells.problem, self.progress.view.make_round())
        return summarise_table(filling, self.progress, found)

    def _examine(self, found: TableFindings) -> None:
        filling = self.filling
        filling.decide()
        table = filling.cells.table
        if table.refuted:
            table.skipped.update(table.keys)
        else:
            filling.prepare_proof()
        found.certificate = certify(filling, self._disagreements)
        if found.certificate is None:
            advice.check_assumptions(filling)
            advice.find_false_conjuncts(filling, found.violated)
            if not (table.refuted or found.violated):
                advice.narrow_open_cells(self.progress.view, filling.options.narrows_all)
                if not table.graph.list_open_cells():
                    found.certificate = certify(filling, self._disagreements)
        if not (found.violated or (found.certificate and found.certificate.in_model.violated)):
            found.in_model = self._check_model(found.is_answered)

    def _check_model(self, is_answered: bool) -> ModelOutcome:
        """The TLC model may replace definitions, or have errors that no cell shows."""
        filling = self.filling
        states = filling.options.max_states
        if filling.options.fixed_constants or filling.context.subject.model is None:
            return check_assertions(filling.decider, filling.given, states or advice.SEARCHED_STATES)
        if is_answered:
            return check_in_model(filling.context, filling.given, list_assumed(filling), states)
        return check_in_model(filling.context, filling.given, None, states or advice.SEARCHED_STATES)

    def _on_result(self, result: Result) -> None:
        if any(attempt.cause is Cause.DISAGREES for attempt in result.attempts):
            self._disagreements.append(result)
        if result.attempts:  # a trivial step needs no solver
            self.progress.on_search()
