"""Tactics that prove many cells of a column in one step, which encodes the action only once."""

from collections.abc import Iterator
from typing import Final

from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.graph.attempts import LONGER, add_assumptions
from tlaverify.induction.graph.cells import INIT, WHOLE, CellKey, CellPlan
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.tactics.premises import SORTED, TWINS, is_cut_short
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.systems.houdini import houdini

_PLAIN: Final = Effort("first", 0.5, ("typed-def",))
_BRIEF: Final = replace(_PLAIN, factor=0.15)
_JOINED: Final = replace(_PLAIN, factor=1.5)
_SHARE_OF_ROW: Final = 0.05
"""What each row adds to the effort for a column.  That is about a third of what its own step would cost."""
_COLUMN_TWINS: Final = replace(TWINS, factor=0.95)


def prove_column(table: OpenTable, column: CellKey) -> Iterator[CellPlan]:
    """All conjuncts at once, unless most of them have their proofs."""
    graph = table.graph
    rows = tuple(graph.asked)  # the step for all rows would assume the layers in the next state, too
    if 2 * sum(table.is_open(CellKey(name, column.column)) for name in rows) <= len(rows):
        return
    last = table.earlier.get(column)
    if last and last.effort in (SORTED, _COLUMN_TWINS):  # the attempts before it would fail again
        yield replace(last, premises=rows)
    before = (CellKey(WHOLE, number) for number in range(1, column.column))
    plans = [graph.plans[key] for key in before if key in graph.proved]
    efforts = [plan.effort for plan in plans if plan.premises == rows]
    if table.builder.is_relational:
        if SORTED not in efforts:
            yield CellPlan(rows, effort=_BRIEF)
        plan = add_assumptions(table.builder, column, CellPlan(rows, effort=SORTED))
        yield plan
        if is_cut_short(table, column, plan):
            return
    factor = _PLAIN.factor
    # If the conjuncts have misled the solver in all columns so far, they will again.
    if column.column <= 1 or any(effort != _COLUMN_TWINS for effort in efforts):
        factor = min(factor + _SHARE_OF_ROW * len(rows), LONGER.factor)
    facts = table.builder.sizes.list_plain(column)
    plan = CellPlan(rows, facts=facts, effort=replace(_PLAIN, factor=factor))
    yield plan
    if is_cut_short(table, column, plan):
        plan = replace(plan, effort=_COLUMN_TWINS)
    yield add_assumptions(table.builder, column, plan)


def preserve_unaffected(table: OpenTable, column: CellKey) -> Iterator[CellPlan]:
    """The conjuncts whose variables the action leaves alone.  The frame rule proves them without a search."""
    graph = table.graph
    if column.column == INIT or column in graph.proved:
        return
    system = graph.system
    if column.column == graph.stuttering_column:
        changed = set(system.variables) - system.find_variables(system.subscript)
    else:
        changed = get_dependencies(system).assigned[system.actions[column.column - 1].closed]
    unaffected = (name for name, read in table.variables.items() if changed.isdisjoint(read))
    rows = tuple(name for name in unaffected if table.is_open(CellKey(name, column.column)))
    if len(rows) > 1:
        yield CellPlan(rows, effort=TWINS)


def join_cells(table: OpenTable, column: CellKey) -> Iterator[CellPlan]:
    """One step for those proved cells of a column that need only each other.  It is shorter to read."""
    graph = table.graph
    keys = [CellKey(name, column.column) for name in graph.rows]
    joined = [key.conjunct for key in keys if graph.is_in_proved_column(key)]
    plans = {key.conjunct: plan for key in keys if (plan := graph.find_proved_plan(key))}
    plain = [name for name, plan in plans.items() if not (plan.draft or plan.primed or plan.facts)]
    alone = [name for name in plain if name in joined or {*plans[name].premises} <= {name, *table.typed}]
    for names, effort in ((plain, _JOINED), (alone, _JOINED), (alone, TWINS)):
        rows = houdini(names, lambda kept: {n for n in kept if not {*plans[n].premises} <= {*kept}})
        if len(rows) > 1 and set(joined) < set(rows):
            assumptions = frozenset[Term]().union(*(plans[name].assumptions for name in rows))
            yield CellPlan(tuple(rows), assumptions=assumptions, effort=effort)
