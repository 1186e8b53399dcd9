"""A table in the shape of the schema ``inductive``.  Formulas are TLA+ text, and values are ITF."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Annotated, Any, Literal

from msgspec import Struct

from tlaverify.check.session.outcome.judgement import Judgement
from tlaverify.explain.render.itf import itf_value, reading_itf
from tlaverify.explain.render.json_types import Itf
from tlaverify.explain.render.text import WIDTH
from tlaverify.explain.render.trace_text import trace_itf
from tlaverify.induction.table.table import Cell, CellStatus, ConjunctRow, InductionTable, Inductiveness
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.report.answers.violations import violation_lines
from tlaverify.report.document import Suggestion
from tlaverify.report.inductive import words
from tlaverify.report.serialise import ANSWERED, JsonObject, if_unanswered


class ActionJson(Struct, frozen=True):
    """An action with the ITF values of its arguments and its quantified variables."""

    name: str
    arguments: Sequence[Any]
    witnesses: JsonObject


class TraceJson(Struct, frozen=True):
    """A trace, which is a behaviour of the specification under ``conditions``."""

    itf: Itf
    actions: Sequence[ActionJson]
    conditions: Sequence[str]
    text: str


class CounterexampleJson(Struct, frozen=True):
    """A counterexample to induction.  It is ``new`` if the last run had none in this cell."""

    itf: Itf
    action: ActionJson | None
    changed: Sequence[str]
    new: bool
    text: str


class CellJson(Struct, frozen=True):
    """The claim that Init implies a conjunct, or that an action preserves it.

    premises  the conjuncts that the proof assumes.
    reason    why it is unknown.
    lemma     the LEMMA that states an unproved cell in the written proof.
    parts     the lemmas that would close it, and which theorems were tried.
    bounds    those of a bounded cell.
    """

    column: str
    status: CellStatus
    formula: str
    premises: Sequence[str]
    reason: str
    lemma: str
    parts: Sequence[str]
    bounds: Sequence[str]
    counterexample: CounterexampleJson | None
    next: Suggestion | None


class RowJson(Struct, frozen=True):
    """A conjunct, with a cell for each column.  ``false`` says that a reachable state violates it."""

    name: str
    formula: str
    false: bool
    trace: TraceJson | None
    cells: Sequence[CellJson]


class ViolatedCheck(Struct, frozen=True):
    name: str
    trace: TraceJson | None


class AssumptionJson(Struct, frozen=True):
    name: str
    formula: str


class ColumnJson(Struct, frozen=True):
    name: str
    kind: Annotated[str, Literal["init", "action", "stuttering"]]


@dataclass(frozen=True, slots=True)
class TableJson:
    """A table of conjuncts and actions.

    replaced        the definitions that the configuration replaces.
    false_in_model  the invariants and lemmas that are false with these replacements.
    notes           the limits of the answer.
    invariants      the definitions in the candidate.
    lemmas          the formulas of --lemma.
    untyped         the variables that have no type.
    added_types     the row with the types that the candidate lacks.
    constants       the values for which the cells were decided.
    round           what has changed since the last run.
    objection       why there is no proof although every cell is proved.
    proof           the text of the proof module.
    draft           the same with a LEMMA for each open cell, if a file was named.
    asked           the obligations and searches that the cache could not answer.
    written         the file of --write.
    """

    result: Inductiveness | Literal["error"] = field(metadata=if_unanswered("error"))
    summary: str
    judgement: Judgement = field(metadata=ANSWERED)
    file: str = field(metadata=ANSWERED)
    specification: str = field(metadata=ANSWERED)
    configuration: str | None = field(metadata=ANSWERED)
    replaced: Sequence[str] = field(metadata=ANSWERED)
    false_in_model: Sequence[ViolatedCheck] = field(metadata=ANSWERED)
    notes: Sequence[str] = field(metadata=ANSWERED)
    invariants: Sequence[str]
    lemmas: Sequence[str]
    assumptions: Sequence[AssumptionJson]
    untyped: Sequence[str]
    added_types: str | None = field(metadata=ANSWERED)
    constants: str = field(metadata=ANSWERED)
    round: str = field(metadata=ANSWERED)
    columns: Sequence[ColumnJson]
    conjuncts: Sequence[RowJson]
    objection: str
    proof: str | None
    draft: str | None = field(metadata=ANSWERED)
    asked: int
    written: str | None


def describe_table(table: InductionTable, written: str | None = None) -> TableJson:
    """``written`` is the file that has got the proof."""
    subject = table.subject
    return TableJson(
        result=table.conclusion,
        summary=words.summary(table),
        judgement=table.judgement,
        file=subject.system.module.path,
        specification=subject.system.name,
        configuration=None if subject.model is None else subject.model.place.path,
        replaced=table.replaced,
        false_in_model=[ViolatedCheck(a.check.name, _describe_trace(a)) for a in table.in_model.violated],
        notes=list(words.notes(table)),
        invariants=table.candidate.invariants,
        lemmas=table.question.lemmas,
        assumptions=[AssumptionJson(name, formula) for name, formula in table.scope.assumptions],
        untyped=table.candidate.untyped,
        added_types=table.candidate.added_types or None,
        constants=table.scope.constants.describe(),
        round=words.describe_round(table),
        columns=[ColumnJson(column.name, column.kind) for column in table.columns],
        conjuncts=[_describe_row(table, row) for row in table.rows],
        objection=table.objection,
        proof=table.proof,
        draft=table.draft,
        asked=table.asked,
        written=written,
    )


def _describe_trace(violated: ModelAnswer | None) -> TraceJson | None:
    if violated is None or (violation := violated.violation) is None:
        return None
    return TraceJson(
        itf=trace_itf(violation.trace),
        actions=[_describe_action(action) for action in violation.trace.actions],
        conditions=violation.trace.given,
        text="\n".join(violation_lines(violated, WIDTH)),
    )


def _describe_row(table: InductionTable, row: ConjunctRow) -> RowJson:
    cells = [_describe_cell(table, cell) for cell in row.cells]
    trace = _describe_trace(row.violated)
    # The first column is that of the initial states, so its counterexample is a behaviour without steps.
    if trace is None and (initial := cells[0].counterexample) is not None:
        trace = TraceJson(initial.itf, actions=(), conditions=(), text=initial.text)
    return RowJson(row.name, row.formula, row.is_false, trace, cells)


def _describe_cell(table: InductionTable, cell: Cell) -> CellJson:
    return CellJson(
        column=cell.column.name,
        status=cell.status,
        formula=cell.formula,
        premises=cell.premises,
        reason=cell.reason,
        lemma=cell.lemma,
        parts=cell.parts,
        bounds=cell.bounds,
        counterexample=_describe_counterexample(table, cell),
        next=words.cell_next_step(table, cell) if cell.is_open or cell.refutation else None,
    )


def _describe_counterexample(table: InductionTable, cell: Cell) -> CounterexampleJson | None:
    if cell.refutation is None:
        return None
    reading, headline = cell.refutation.reading, words.cell_headline(cell)
    return CounterexampleJson(
        itf=reading_itf(reading, headline, table.subject.system.module),
        action=_describe_action(reading.action) if reading.action else None,
        changed=[name for name, _ in reading.changed()],
        new=cell.is_new,
        text="\n".join([headline, *words.cell_details(cell, WIDTH)]),
    )


def _describe_action(action: ActionTaken) -> ActionJson:
    return ActionJson(
        name=action.name,
        arguments=[None if value is None else itf_value(value) for value in action.arguments],
        witnesses={name: itf_value(value) for name, value in action.witnesses},
    )
