"""Tactics that choose the conjuncts which a cell assumes: few at first, because such a query ends quickly."""

from collections.abc import Collection, Iterator, Sequence
from itertools import product
from typing import Final

from tlaverify.induction.engine.effort import FIRST_PASSES, Effort
from tlaverify.induction.graph.attempts import BUILT, FROM_MODELS, add_assumptions
from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.kernel.structs import replace

TWINS: Final = Effort("", 0.6, ("typed-twins",))
_UNTYPED_MARKS: Final = Effort("", 0.6, ("untyped-marks",))
MARKS: Final = Effort("", 0.95, ("typed-marks",))
SORTED: Final = Effort("", 0.95, ("sorted",))
_APPLIED: Final = Effort("", 0.95, ("typed-applied",))
_PAIRED: Final = Effort("", 0.95, ("typed-paired",))
_BUILT: Final = replace(BUILT, factor=0.95)
LONG_SEARCH: Final = replace(FROM_MODELS, factor=0.95)
"""Each effort is below the budget of its pass, so that ``verify check`` succeeds, too."""


def reuse_proof(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """What somebody knows already: a search that suggests the cell, or the last round."""
    if table.knows_premises:
        yield table.complete_suggestion(key)
    plan = table.earlier.get(key)
    if plan and set(plan.premises) <= table.graph.rows.keys():
        yield replace(plan, quorums=plan.quorums and table.has_quorums)


def cite_stating_theorem(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Such a theorem must be proved first.  If the cell is false, that fails only after a long time."""
    if table.theorems is not None:
        yield from table.theorems.list_direct_plans(key)


def assume_own_conjunct(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The smallest step is the cheapest, and survives most edits."""
    if not table.knows_premises:
        yield CellPlan(table.make_plan(key).premises, facts=table.builder.sizes.list_plain(key), effort=TWINS)


def assume_near_conjuncts(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The conjuncts that read only the cell's own variables.  This also serves for a count that stays."""
    if not table.knows_premises:
        own = table.variables[key.conjunct]
        near = [name for name, read in table.variables.items() if read <= own]
        yield make_plain_plan(table, key, near, TWINS)


def assume_no_witnesses(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The instances of universal conjuncts lead to no further ones."""
    if _suits_many_premises(table, key):
        for effort in (TWINS, _UNTYPED_MARKS):
            yield make_plain_plan(table, key, table.universal, effort)


def assume_all_conjuncts(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """That takes less time than the circuits that select premises."""
    if not _suits_many_premises(table, key):
        return
    efforts = [MARKS]
    if table.builder.is_relational:
        efforts.append(SORTED)
    if uses_operator(table.graph.rows[key.conjunct].formula, table.graph.system.own, {"SUBSET", "[->]"}):
        efforts.append(_BUILT)
    for effort in efforts:
        yield make_plain_plan(table, key, table.graph.rows, effort)


def apply_data_lemmas(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The user's lemmas about operators take the place of their definitions."""
    yield from _fold_operators(table, key, table.graph.rows, [_APPLIED])


def vary_data_lemmas(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """With fewer conjuncts, the solver can afford more instances of those lemmas."""
    for names in ((), table.graph.plans[key].premises, table.graph.rows):
        yield from _fold_operators(table, key, names, [_APPLIED, _PAIRED, FIRST_PASSES])


def _fold_operators(
    table: OpenTable, key: CellKey, names: Collection[str], efforts: Sequence[Effort]
) -> Iterator[CellPlan]:
    if table.theorems is None:
        return
    for only_hard, effort in product((True, False), efforts):
        plan = make_plain_plan(table, key, names, effort)
        if folded := table.theorems.fold_operators(key, plan, only_hard=only_hard):
            yield folded


def cite_theorems(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The user's theorems have the ideas that solvers lack, but each choice of them takes a query."""
    if table.theorems is not None:
        yield from table.theorems.list_plans(key)


def _suits_many_premises(table: OpenTable, key: CellKey) -> bool:
    """These encodings know nothing about counts.  Such a query is slow, and a core mostly suffices."""
    formula = table.graph.rows[key.conjunct].formula
    return not (table.knows_premises or table.builder.sizes.are_counted_in([formula]))


def make_plain_plan(table: OpenTable, key: CellKey, names: Collection[str], effort: Effort) -> CellPlan:
    """It cites no theorem about operators, because those take seconds to guess and to prove."""
    plan = replace(table.make_plan(key, names), facts=table.builder.sizes.list_plain(key), effort=effort)
    return add_assumptions(table.builder, key, plan)


def is_cut_short(table: OpenTable, key: CellKey, plan: CellPlan) -> bool:
    """False if the solvers have given up on the plan before their resources ended."""
    failure = table.trials.find_failure(key, plan)
    return failure is None or failure.is_cut_short
