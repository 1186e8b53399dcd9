"""A table as plain values for JSON (the schema ``inductive``). Formulas are TLA+ text; values are ITF."""

from __future__ import annotations

from typing import Any

from tlaverify.explain.render.itf import itf_states, itf_value
from tlaverify.explain.render.text import WIDTH
from tlaverify.explain.render.trace_text import trace_itf
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.report.inductive import words
from tlaverify.search.answers.answer import CheckAnswer
from tlaverify.search.inductive.table import Cell, CellStatus, ConjunctRow, InductionTable


def table_object(table: InductionTable) -> dict[str, Any]:
    """Everything in the table."""
    subject = table.subject
    return {
        "result": table.conclusion.value,
        "summary": words.summary(table),
        "file": subject.system.module.path,
        "specification": subject.system.name,
        "configuration": None if subject.model is None else subject.model.place.path,
        "replaced": list(table.replaced),
        "false_in_model": [{"name": a.check.name, "trace": _trace(a)} for a in table.in_model.violated],
        "notes": list(words.notes(table)),
        "invariants": list(table.invariants),
        "lemmas": list(table.question.lemmas),
        "assumptions": [{"name": name, "formula": formula} for name, formula in table.assumptions],
        "untyped": list(table.untyped),
        "columns": [{"name": column.name, "kind": column.kind} for column in table.columns],
        "conjuncts": [_row(table, row) for row in table.rows],
        "objection": table.objection,
        "proof": table.proof,
        "asked": table.asked,
    }


def _trace(violated: CheckAnswer | None) -> dict[str, Any] | None:
    if violated is None or (violation := violated.violation) is None:
        return None
    return {
        "itf": trace_itf(violation.trace),
        "actions": [_action(action) for action in violation.trace.actions],
        "conditions": list(violation.trace.given),
        "text": "\n".join(words.violation_details(violated, WIDTH)),
    }


def _row(table: InductionTable, row: ConjunctRow) -> dict[str, Any]:
    trace = _trace(row.violated)
    if trace is None and (initial := _counterexample(row.cells[0])) is not None:
        trace = {"itf": initial["itf"], "actions": [], "conditions": [], "text": initial["text"]}
    return {
        "name": row.name,
        "formula": row.formula,
        "false": row.is_false,
        "trace": trace,
        "cells": [_cell(table, cell) for cell in row.cells],
    }


def _cell(table: InductionTable, cell: Cell) -> dict[str, Any]:
    return {
        "column": cell.column.name,
        "status": cell.status.value,
        "formula": cell.formula,
        "premises": list(cell.premises),
        "reason": cell.reason,
        "counterexample": _counterexample(cell),
        "next": None if cell.status is CellStatus.PROVED else _next(words.cell_next_step(table, cell)),
    }


def _next(step: words.NextStep) -> dict[str, str | None]:
    return {"text": step.advice, "command": step.command or None}


def _counterexample(cell: Cell) -> dict[str, Any] | None:
    if cell.refutation is None:
        return None
    reading, headline = cell.refutation.reading, words.cell_headline(cell)
    states = [dict(reading.before), dict(reading.after)] if reading.stepwise else [dict(reading.before)]
    itf = itf_states(headline, dict(reading.constants), list(states[0]), states)
    if reading.table:
        itf["#meta"]["operators"] = {name: itf_value(value) for name, value in reading.table}
    return {
        "itf": itf,
        "action": reading.action and _action(reading.action),
        "changed": [name for name, _ in reading.changed()],
        "text": "\n".join([headline, *words.cell_details(cell, WIDTH)]),
    }


def _action(action: ActionTaken) -> dict[str, Any]:
    return {
        "name": action.name,
        "arguments": [None if value is None else itf_value(value) for value in action.arguments],
        "witnesses": {name: itf_value(value) for name, value in action.witnesses},
    }
