"""Look for counterexamples to open cells.  A cell that has none gets the premises that have excluded them."""

from collections.abc import Callable, Sequence
from typing import Final

from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.table.counterexamples import Scopes
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.kernel.term import Term

_FEW_CELLS: Final = 36
"""So many cells have their proofs in less than a second."""


def decide_suspects(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    """The user waits for the next counterexample.  A circuit that can answer the question goes first, too."""
    fixed.replay(keys)
    _decide(table, fixed, fixed.decide_briefly, [key for key in keys if key in table.suspects])
    if not fixed.decider.is_decisive:
        return
    _decide(table, fixed, fixed.decide_briefly, keys)
    if fixed.decider.only_model:
        fixed.refute_by_slices(list(filter(table.is_open, keys)))
        table.skipped.update(keys)
    elif len(table.keys) > _FEW_CELLS or table.builder.sizes.matter:
        _skip_answered(table, fixed)


def decide_tiny(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    """A tiny circuit takes less time than the further proofs of a false cell."""
    _decide(table, fixed, fixed.decide_if_tiny, keys)


def decide_briefly(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    _decide(table, fixed, fixed.decide_briefly, keys)
    fixed.refute_by_slices(list(filter(table.is_open, keys)))
    if not fixed.refuted:  # a step in which everything has a value is easier to read
        fixed.refute_with_gaps(list(filter(table.is_open, keys)))
    _skip_answered(table, fixed)


def decide_patiently(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    _decide(table, fixed, fixed.decide_patiently, keys)


def use_more_numbers(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    fixed.refute_with_more_numbers(keys)


def search_for_suspects(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    """If a counterexample is likely, other constants come before the proofs that take seconds."""
    if table.suspects:
        _search(table, fixed, Scopes.SMALLEST, keys)


def search_smallest_scopes(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    _search(table, fixed, Scopes.SMALLEST, keys)


def search_larger_scopes(table: OpenTable, fixed: FixedCells, keys: Sequence[CellKey]) -> None:
    _search(table, fixed, Scopes.LARGER, keys)


def _decide(
    table: OpenTable, fixed: FixedCells, decide: Callable[[Sequence[CellKey]], None], keys: Sequence[CellKey]
) -> None:
    """Refute open cells for fixed constants, or give them the premises in their unsat cores."""
    keys = list(filter(table.is_open, keys))
    decide([key for key in keys if key not in fixed.answers])
    for key in filter(table.is_open, keys):
        if fixed.is_unrefuted(key):
            answer = fixed.answers[key]
            plan = table.make_plan(key, {*answer.premises, *set(answer.built_in).difference(table.finite)})
        else:
            plan = table.make_plan(key, table.earlier[key].premises if key in table.earlier else ())
        if table.finite and _needs_finite_sets(table, table.builder.list_terms(key, plan)):
            plan = table.make_plan(key, [*plan.premises, *table.finite])
        table.graph.plans[key] = plan


def _needs_finite_sets(table: OpenTable, terms: Sequence[Term]) -> bool:
    """A count, and a CHOOSE of a maximum, mean something only for a finite set."""
    return table.builder.sizes.are_counted_in(terms) or bool(find_choices(tuple(terms), table.graph.system))


def _search(table: OpenTable, fixed: FixedCells, scopes: Scopes, keys: Sequence[CellKey]) -> None:
    """Refute open cells with other constants, or find the premises that exclude their counterexamples."""
    for key in keys:
        # A cell with an undefined value may well be false, for example if a variable gets no next value.
        seems_true = key in fixed.answers and not fixed.answers[key].reason
        if not (fixed.refuted and seems_true):
            premises = fixed.refine(key, table.graph.plans[key].premises, scopes)
            table.graph.plans[key] = table.make_plan(key, premises)


def _skip_answered(table: OpenTable, fixed: FixedCells) -> None:
    """If the module allows no other constants, a proof adds nothing."""
    if fixed.may_settle:
        table.skipped.update(filter(fixed.suffices, table.keys))
