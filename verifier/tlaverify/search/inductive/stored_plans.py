"""Keep the plans of a table's cells for the next run.  A plan only suggests a step to try."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from tlaverify.search.inductive.proof import CellKey, CellPlan
from tlaverify.search.invariance.certify.plan import StepPlan
from tlaverify.solvers.schedule.module_cache import ModuleCache


def load_plans(cache: ModuleCache, specification: Path, columns: Sequence[str]) -> dict[CellKey, CellPlan]:
    """The last plans of the cells. Their premises need not be conjuncts any more."""
    _, lines = cache.advice(_key(specification)) or ("", [])
    found = {}
    for line in lines:
        with suppress(ValueError, TypeError):
            conjunct, column, premises, facts, quorum_fact, flags = json.loads(line)
            optional, expanded, opaque, hard = map(bool, flags)
            only = None if quorum_fact is None else int(quorum_fact)
            step = StepPlan(tuple(map(str, facts)), optional, quorum_fact=only)
            key = CellKey(str(conjunct), columns.index(column))
            found[key] = CellPlan(tuple(map(str, premises)), step, expanded, opaque, hard=hard)
    return found


def save_plans(
    cache: ModuleCache, specification: Path, columns: Sequence[str], plans: Mapping[CellKey, CellPlan]
) -> None:
    lines = []
    for (conjunct, column), plan in plans.items():
        step, flags = plan.step, (plan.step.optional, plan.expanded, plan.opaque, plan.hard)
        entry = conjunct, columns[column], plan.premises, step.facts or (), step.quorum_fact, flags
        lines.append(json.dumps(entry))
    cache.keep_advice(_key(specification), "", lines)


def _key(specification: Path) -> tuple[str, str]:
    return "inductive", os.path.realpath(specification)
