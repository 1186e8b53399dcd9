"""Keep the plans of a table's cells for the next run.  A plan only suggests a step to try."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.graph.cells import NEXT, WHOLE, CellKey, CellPlan
from tlaverify.induction.graph.graph import ProofGraph
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.table.table import list_columns
from tlaverify.solvers.schedule.module_cache import ModuleCache


def load_plans(cache: ModuleCache, specification: Path, problem: Problem) -> dict[CellKey, CellPlan]:
    """The last plans of the cells. Their premises need not be conjuncts any more."""
    _, lines = cache.advice(_make_key(specification)) or ("", [])
    columns, found = [column.name for column in list_columns(problem.system)], {}
    for line in lines:
        with suppress(ValueError, TypeError, LookupError):
            entry = json.loads(line)
            found[CellKey(entry["conjunct"], columns.index(entry["column"]))] = CellPlan(
                premises=tuple(map(str, entry["premises"])),
                assumptions=frozenset(problem.from_model[index] for index in entry["assumptions"]),
                facts=tuple(map(str, entry["facts"])),
                expanded=bool(entry["expanded"]),
                quorums=bool(entry["quorums"]),
                effort=entry["effort"] and _read_effort(*entry["effort"]),
            )
    return found


def _read_effort(portfolio: str, factor: float, encodings: Sequence[str] | None) -> Effort:
    return Effort(portfolio, float(factor), tuple(encodings) if encodings else None)


def save_plans(cache: ModuleCache, specification: Path, problem: Problem, graph: ProofGraph) -> None:
    """Store the plans of the cells that were attempted one by one."""
    columns, lines = list_columns(problem.system), []
    for key, plan in graph.plans.items():
        was_attempted = key in graph.proved or (key in graph.failures and not graph.find_proved_plan(key))
        if key.conjunct == WHOLE or key.column == NEXT or not was_attempted:
            continue
        entry = {
            "conjunct": key.conjunct,
            "column": columns[key.column].name,
            "premises": plan.premises,
            "assumptions": sorted(map(problem.from_model.index, plan.assumptions)),
            "facts": plan.facts,
            "expanded": plan.expanded,
            "quorums": plan.quorums,
            "effort": plan.effort and (plan.effort.portfolio, plan.effort.factor, plan.effort.encodings),
        }
        lines.append(json.dumps(entry))
    cache.keep_advice(_make_key(specification), "", lines)


def _make_key(specification: Path) -> tuple[str, str]:
    return "inductive", os.path.realpath(specification)
