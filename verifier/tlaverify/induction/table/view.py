"""Read the cells of a table from the work on them."""

from typing import Final

from tlaverify.induction.finite.cells import ConfirmedStep
from tlaverify.induction.finite.decider import INTERNAL_ERROR
from tlaverify.induction.graph.cells import NEXT, CellKey, CellPlan, deduplicate
from tlaverify.induction.table.columns import list_columns, select_cells
from tlaverify.induction.table.filling import CandidateCells
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.rounds import Round
from tlaverify.induction.table.table import NOT_REACHED, NOT_TRIED, Cell, CellStatus
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Symbol, is_builtin


class CellView:
    """``keys`` has all cells, and ``parts`` has for some open ones the lemmas that would close them."""

    def __init__(self, cells: CandidateCells, options: InductiveOptions) -> None:
        self.cells: Final = cells
        self._options: Final = options
        self._table: Final = cells.table
        self._fixed: Final = cells.fixed
        self._graph: Final = cells.table.graph
        self.columns: Final = list_columns(self._graph.system)
        self.keys: Final = select_cells(self._graph.asked, self.columns, ())
        self.parts: Final[dict[CellKey, tuple[str, ...]]] = {}

    def find_status(self, key: CellKey) -> CellStatus | None:
        """None if nothing has been tried yet."""
        if key in self._fixed.refuted:
            return CellStatus.COUNTEREXAMPLE
        if self._graph.find_proved_plan(key):
            return CellStatus.PROVED
        if key in self._fixed.answers:
            return CellStatus(self._fixed.answers[key].result.value)
        return CellStatus.UNKNOWN if key in self._graph.failures else None

    def build_row(self, conjunct: str, interrupted: bool) -> tuple[Cell, ...]:
        return tuple(self.build_cell(CellKey(conjunct, i), interrupted) for i in range(len(self.columns)))

    def build_cell(self, key: CellKey, interrupted: bool = False) -> Cell:
        status = self.find_status(key) or CellStatus.UNKNOWN
        plan = self._graph.find_proved_plan(key)
        shown = plan if plan and not plan.implied else CellPlan(tuple(self._graph.rows))
        stated = self._table.builder.state_cell(key, shown)
        cell = Cell(key.conjunct, self.columns[key.column], status, stated.statement)
        if status is CellStatus.PROVED:
            return replace(cell, premises=stated.premises)
        cell = replace(cell, lemma=self.cells.proof.name_lemma(key), parts=self.parts.get(key, ()))
        if status is CellStatus.COUNTEREXAMPLE:
            is_new = key not in self.cells.last.counterexamples
            return replace(
                cell, refutation=self._fixed.refuted[key], reads=self._list_read(key), is_new=is_new
            )
        if self._fixed.is_unrefuted(key):
            cell = replace(
                cell, bounds=self._fixed.answers[key].bounds, premises=self._fixed.answers[key].premises
            )
        return cell if self._fixed.suffices(key) else replace(cell, reason=self._explain(key, interrupted))

    def _explain(self, key: CellKey, interrupted: bool) -> str:
        answer = self._fixed.answers.get(key)
        options = self._options
        if options.fixed_constants and answer is not None:
            return answer.reason or f"the {'bounds' if answer.bounds else 'constants'} are not the user's own"
        if options.fixed_constants and self._fixed.decider.constants.failure:
            return self._fixed.decider.constants.failure
        is_skipped = key in self._table.skipped or (options.fail_fast and self._fixed.refuted)
        if is_skipped or key not in self._graph.failures:
            return NOT_REACHED if interrupted else NOT_TRIED
        reason = self._graph.failures[key].reason
        return f"{reason}; for fixed constants, {answer.reason}" if answer and answer.reason else reason

    def _list_read(self, key: CellKey) -> tuple[str, ...]:
        """The variables of the conjunct and of the action, without those that it only leaves unchanged."""
        action = self.columns[key.column].action
        definitions = self._graph.system.definitions
        todo = [self._graph.rows[key.conjunct].formula, *([action.closed] if action else [])]
        seen: set[Symbol] = set()
        for term in todo:  # grows during the iteration
            if isinstance(term, Apply) and term.op not in seen:
                seen.add(term.op)
                todo += [definitions[term.op].body] if term.op in definitions else []
            todo += () if is_builtin(term, "UNCHANGED") else children(term)
        return tuple(variable.name for variable in self._graph.system.variables if variable in seen)

    def list_defects(self) -> tuple[Diagnostic, ...]:
        reasons = deduplicate(answer.reason for answer in self._fixed.answers.values())
        return tuple(
            Diagnostic("internal", reason) for reason in reasons if reason.startswith(INTERNAL_ERROR)
        )

    def list_mended(self) -> tuple[str, ...] | None:
        if not self.cells.last.rows:
            return None
        keys = (key for key in self.keys if key in self.cells.last.counterexamples)
        mended = (key for key in keys if self._graph.find_proved_plan(key) or self._fixed.is_unrefuted(key))
        return tuple(self.build_cell(key).name for key in mended)

    def make_round(self) -> Round:
        """What the next round should know.  A cell that this one has not tried keeps what it had."""
        last = self.cells.last
        graph = self._graph
        plans = {key: plan for key, plan in last.plans.items() if key not in graph.failures}
        for key, plan in graph.plans.items():
            if key in graph.proved and key.column != NEXT and not plan.draft:
                plans[key] = plan
        steps = {
            key: step
            for key, step in last.counterexamples.items()
            if key in self.keys and not self.find_status(key)
        }
        for key, refutation in self._fixed.refuted.items():
            found = refutation.counterexample
            steps[key] = ConfirmedStep(found.state, found.next_state, found.witnesses)
        return Round(self.cells.texts, plans, steps)
