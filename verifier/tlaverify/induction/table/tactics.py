"""The ways to prove a cell.  ``loop.py`` lists them in order.

A tactic yields plans for one cell, and is resumed only after its last plan has failed.  A plan that gives the
same step as an earlier one costs nothing.  ``bench ablate_tactics`` finds an input that needs each.
"""

from collections.abc import Iterator
from typing import Final

from tlaverify.induction.engine.effort import FIRST_PASSES, Effort
from tlaverify.induction.graph import attempts
from tlaverify.induction.graph.attempts import FROM_MODELS, MOST_PASSES, OpenCell, add_assumptions
from tlaverify.induction.graph.cells import INIT, WHOLE, CellKey, CellPlan
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.systems.houdini import houdini

_PLAIN: Final = Effort("first", 0.5, ("typed-def",))
_GLANCE: Final = replace(_PLAIN, factor=0.15)
_JOINED: Final = replace(_PLAIN, factor=1.5)
_SHARE_OF_ROW: Final = 0.05
"""What each row adds to the effort for a column.  That is about a third of what its own step would cost."""
_TWINS: Final = Effort("", 0.6, ("typed-twins",))
_COLUMN_TWINS: Final = replace(_TWINS, factor=0.95)
_UNTYPED_MARKS: Final = Effort("", 0.6, ("untyped-marks",))
_MARKS: Final = Effort("", 0.95, ("typed-marks",))
_SORTED: Final = Effort("", 0.95, ("sorted",))
_BUILT: Final = replace(attempts.BUILT, factor=0.95)
_LONG_SEARCH: Final = replace(FROM_MODELS, factor=0.95)
"""Each effort is below the budget of its pass, so that ``verify check`` succeeds, too."""


def reuse_proof(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """After an edit, most plans of the last run still work.  So does a cell that the user has proved."""
    plan = table.last.plans.get(key)
    if plan and set(plan.premises) <= table.graph.rows.keys():
        yield replace(plan, quorums=plan.quorums and table.has_quorums)
    if key.conjunct != WHOLE:
        yield from table.theorems.list_direct_plans(key)


def prove_column(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """One step for a whole column encodes its action only once."""
    if key.conjunct != WHOLE:
        return
    rows, earlier = tuple(table.graph.rows), [CellKey(WHOLE, column) for column in range(1, key.column)]
    if table.builder.is_relational:
        if all(table.graph.plans.get(column, CellPlan()).effort != _SORTED for column in earlier):
            yield CellPlan(rows, effort=_GLANCE)
        yield (plan := add_assumptions(table.builder, key, CellPlan(rows, effort=_SORTED)))
        if _is_cut_short(table, key, plan):
            return
    factor = _PLAIN.factor
    # If the conjuncts have misled the solver in all columns so far, they will again.
    efforts = [table.graph.plans[column].effort for column in earlier if column in table.graph.proved]
    if not earlier or any(effort != _COLUMN_TWINS for effort in efforts):
        factor = min(factor + _SHARE_OF_ROW * len(rows), attempts.LONGER.factor)
    facts = table.builder.sizes.list_plain(key)
    yield (plan := CellPlan(rows, facts=facts, effort=replace(_PLAIN, factor=factor)))
    if _is_cut_short(table, key, plan):
        plan = replace(plan, effort=_COLUMN_TWINS)
    yield add_assumptions(table.builder, key, plan)


def assume_no_witnesses(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Most cells need only their own conjunct and universal ones.  Such a query ends quickly."""
    # The smallest step is the cheapest, and survives most edits.
    yield CellPlan(table.make_plan(key).premises, facts=table.builder.sizes.list_plain(key), effort=_TWINS)
    if not _is_about_counts(table, key):  # these encodings know nothing about counts
        for effort in (_TWINS, _UNTYPED_MARKS):
            yield _make_plain_plan(table, key, table.universal, effort)


def assume_all_conjuncts(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """That takes less time than the circuits that select premises."""
    if _is_about_counts(table, key):  # such a query is slow, and the core of the circuit mostly suffices
        return
    efforts = [_MARKS]
    if table.builder.is_relational:
        efforts.append(_SORTED)
    if uses_operator(table.graph.rows[key.conjunct].formula, table.graph.system.own, {"SUBSET", "[->]"}):
        efforts.append(_BUILT)
    for effort in efforts:
        yield _make_plain_plan(table, key, [*table.graph.rows], effort)


def assume_core(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The conjuncts that a cell needs for fixed constants mostly suffice for all."""
    plan = replace(_make_core_plan(table, key), facts=())
    yield replace(plan, effort=FIRST_PASSES) if _open_cell(table, key, plan).needs_instances else plan
    plan = replace(_make_core_plan(table, key), quorums=table.has_quorums)
    if _open_cell(table, key, plan).quorum_facts:
        yield plan


def instantiate_from_models(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    r"""Triggers drown in a chain of ``\A \E`` through quorums and logs."""
    if _suits_models(table, key):
        yield from _choose_instances(table, key, FROM_MODELS)


def derive_in_one_state(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A conjunct that others imply needs one proof, and none for each action."""
    if not table.options.only:
        yield from table.structured.derive_in_one_state(key)


def prove_by_stability(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """No solver finds an induction, and most recursive predicates in invariants just stay true."""
    return table.structured.prove_by_stability(key)


def instantiate_at_constants(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Counts, sums and queues are easy once a proof has named its processes, and chosen instances."""
    return table.structured.instantiate_at_constants(key)


def cite_theorems(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The user's theorems have the ideas that solvers lack, but each choice of them takes a query."""
    return table.theorems.list_plans(key)


def instantiate_longer(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A few seconds more for each cell cost less than the structured proofs that follow."""
    if _suits_models(table, key):
        yield from _choose_instances(table, key, _LONG_SEARCH)


def keep_quantifiers(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """An argument about quorums follows a chain of messages, whose numbers no trigger matches."""
    return table.structured.keep_quantifiers(key)


def assume_next_state(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A conjunct that is proved for the action may already have the hard part of the argument."""
    finished = tuple(table.graph.list_finished(key))
    if key.column != INIT and not set(finished) <= set(table.typed):
        yield add_assumptions(table.builder, key, CellPlan(primed=finished))
        yield from table.structured.assume_next_state(key)


def wait_longer(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A solver that ran out of resources may only need more, and a core may lack a premise."""
    plan = replace(_make_core_plan(table, key), quorums=table.has_quorums)
    yield plan
    if not _suits_models(table, key):
        yield replace(plan, facts=(), effort=_LONG_SEARCH)
    yield replace(_make_plain_plan(table, key, [*table.graph.rows], _LONG_SEARCH), quorums=plan.quorums)
    yield from attempts.cite_triggered_facts(cell := _open_cell(table, key, plan))
    yield from attempts.try_harder(cell)
    yield replace(plan, effort=MOST_PASSES)
    # This attempt hides nothing, so that its counterexample is one to the whole invariant.
    yield replace(cell.with_all_premises(), expanded=True, effort=MOST_PASSES)


def join_cells(table: OpenTable, column: CellKey) -> Iterator[CellPlan]:
    """One step for those proved cells of a column that need only each other.  It is shorter to read."""
    graph = table.graph
    keys = (CellKey(name, column.column) for name in graph.rows)
    plans = {key.conjunct: graph.plans[key] for key in keys if key in graph.proved}
    plain = [name for name, plan in plans.items() if not (plan.draft or plan.primed or plan.facts)]
    alone = [name for name in plain if {*plans[name].premises} <= {name, *table.typed}]
    for names, effort in ((plain, _JOINED), (alone, _JOINED), (alone, _TWINS)):
        rows = houdini(names, lambda kept: {n for n in kept if not {*plans[n].premises} <= {*kept}})
        if len(rows) > 1:
            assumptions = frozenset[Term]().union(*(plans[name].assumptions for name in rows))
            yield CellPlan(tuple(rows), assumptions=assumptions, effort=effort)


def _has_counts(table: OpenTable, key: CellKey) -> bool:
    return table.builder.sizes.are_counted_in(table.builder.list_terms(key, table.graph.plans[key]))


def _suits_models(table: OpenTable, key: CellKey) -> bool:
    """For queues, and for counts that no theorem about quorums hides, structured proofs do better."""
    if table.has_queues:
        return False
    if not _has_counts(table, key):
        return True
    plan = replace(table.graph.plans[key], quorums=table.has_quorums)
    return bool(_open_cell(table, key, plan).quorum_facts)


def _choose_instances(table: OpenTable, key: CellKey, effort: Effort) -> Iterator[CellPlan]:
    """A search that runs out of instances lacks a premise.  One that runs out of time may have too many."""
    # Without an answer for fixed constants, nothing tells which conjuncts the cell needs.
    core = table.graph.plans[key].premises if table.fixed.is_unrefuted(key) else ()
    quorums = _has_counts(table, key)
    yield (plan := replace(_make_plain_plan(table, key, [*core], effort), quorums=quorums))
    names = [] if core and _is_cut_short(table, key, plan) else [*table.graph.rows]
    yield replace(_make_plain_plan(table, key, names, effort), quorums=quorums)


def _is_about_counts(table: OpenTable, key: CellKey) -> bool:
    return table.builder.sizes.are_counted_in([table.graph.rows[key.conjunct].formula])


def _make_plain_plan(table: OpenTable, key: CellKey, names: list[str], effort: Effort) -> CellPlan:
    """It cites no theorem about operators, because those take seconds to guess and to prove."""
    plan = replace(table.make_plan(key, names), facts=table.builder.sizes.list_plain(key), effort=effort)
    return add_assumptions(table.builder, key, plan)


def _make_core_plan(table: OpenTable, key: CellKey) -> CellPlan:
    effort = attempts.choose_first_effort(table.builder, key)
    return add_assumptions(table.builder, key, replace(table.graph.plans[key], effort=effort))


def _is_cut_short(table: OpenTable, key: CellKey, plan: CellPlan) -> bool:
    failure = table.prover.find_failure(table.builder, key, plan)
    return failure is None or failure.is_cut_short


def _open_cell(table: OpenTable, key: CellKey, plan: CellPlan) -> OpenCell:
    return OpenCell(table.builder, key, plan, _is_cut_short(table, key, plan))
