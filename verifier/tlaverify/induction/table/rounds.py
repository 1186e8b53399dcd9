"""Keep what a round has found for the next one.  It only suggests what to try, so nothing here is trusted."""

import json
import os
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from msgspec import Struct, field

from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.finite.cells import ConfirmedStep
from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.table.columns import list_columns
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.values import (
    ORDER,
    Boolean,
    FiniteFunction,
    Model,
    Value,
    boolean,
    function,
    pairs,
)
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.stored import structure, to_json


class Round(Struct, frozen=True):
    """``rows`` has the text of each conjunct.  The premises of a plan need not be conjuncts any more."""

    rows: Mapping[str, str] = field(default_factory=dict)
    plans: Mapping[CellKey, CellPlan] = field(default_factory=dict)
    counterexamples: Mapping[CellKey, ConfirmedStep] = field(default_factory=dict)


def load_round(cache: ModuleCache, problem: Problem) -> Round:
    """The last round, without what does not fit the specification any more."""
    _, lines = cache.advice(_make_key(problem)) or ("", [])
    columns = [column.name for column in list_columns(problem.system)]
    rows, plans, steps = {}, {}, {}
    for line in lines:
        with suppress(ValueError, TypeError, LookupError):
            kind, conjunct, column, entry = json.loads(line)
            if kind == "row":
                rows[conjunct] = entry
            elif kind == "plan":
                plans[CellKey(conjunct, columns.index(column))] = _read_plan(entry, problem)
            else:
                steps[CellKey(conjunct, columns.index(column))] = _read_step(entry, problem.system.variables)
    return Round(rows, plans, steps)


def save_round(cache: ModuleCache, problem: Problem, round_: Round) -> None:
    columns = [column.name for column in list_columns(problem.system)]
    entries = (
        *(("row", name, "", text) for name, text in round_.rows.items()),
        *(("plan", k.conjunct, columns[k.column], _write_plan(p, problem)) for k, p in round_.plans.items()),
        *(("step", k.conjunct, columns[k.column], _write_step(s)) for k, s in round_.counterexamples.items()),
    )
    cache.keep_advice(_make_key(problem), "", [to_json(entry) for entry in entries])


def _make_key(problem: Problem) -> tuple[str, str]:
    """A module of lemmas shares its rounds with the module that defines the actions."""
    system = problem.system
    return "inductive", os.path.realpath((system.actions or [system])[0].place.path)


def _write_plan(plan: CellPlan, problem: Problem) -> dict[str, object]:
    return {
        "premises": plan.premises,
        "assumptions": sorted(map(problem.from_model.index, plan.assumptions)),
        "facts": plan.facts,
        "expanded": plan.expanded,
        "quorums": plan.quorums,
        "effort": plan.effort,
    }


def _read_plan(entry: Mapping[str, Any], problem: Problem) -> CellPlan:
    return CellPlan(
        premises=tuple(map(str, entry["premises"])),
        assumptions=frozenset(problem.from_model[index] for index in entry["assumptions"]),
        facts=tuple(map(str, entry["facts"])),
        expanded=bool(entry["expanded"]),
        quorums=bool(entry["quorums"]),
        effort=entry["effort"] and structure(entry["effort"], Effort),
    )


def _write_step(step: ConfirmedStep) -> list[object]:
    states = (
        {v.name: _write_value(value) for v, value in state.items()} for state in (step.before, step.after)
    )
    return [*states, [*map(_write_value, step.witnesses)]]


def _read_step(entry: Sequence[Any], variables: Sequence[Symbol]) -> ConfirmedStep:
    before, after = (
        {v: _read_value(state[v.name]) for v in variables if v.name in state} for state in entry[:2]
    )
    return ConfirmedStep(before, after, tuple(map(_read_value, entry[2])))


def _write_value(value: Value) -> object:
    """ITF would not do, as it confuses model values with strings."""
    if isinstance(value, frozenset):
        return [*map(_write_value, ORDER.sorted(value))]
    if isinstance(value, FiniteFunction):
        return {"pairs": [[*map(_write_value, pair)] for pair in pairs(value).items()]}
    if isinstance(value, Model):
        return {"model": value.name}
    if isinstance(value, Boolean):
        return bool(value)
    return value if isinstance(value, int | str) else None


def _read_value(data: Any) -> Value:
    if isinstance(data, bool):
        return boolean(data)
    if isinstance(data, int | str):
        return data
    if isinstance(data, list):
        return frozenset(map(_read_value, data))
    if "model" in data:
        return Model(str(data["model"]))
    return function({_read_value(key): _read_value(value) for key, value in data["pairs"]})
