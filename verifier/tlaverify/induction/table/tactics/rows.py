"""Tactics that split a row into a cell for each action.  Such a cell is often fifty times faster.

They have no plans of their own.  A row that the solvers have refuted stays whole, unless the caller asks
which action is to blame.
"""

from collections.abc import Iterator

from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.induction.table.open_table import OpenTable


def split_slow_row(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """With more facts and the same resources, it would be cut short again."""
    return _split_if(_is_cut_short(table, key), table, key)


def split_row(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """In a large system, a row gets no attempts for sizes and operators."""
    has_sizes = table.builder.sizes.matter and is_large(table.graph.system)
    return _split_if(table.locates or has_sizes or _is_cut_short(table, key), table, key)


def split_row_with_sizes(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A row gets no structured proof."""
    return _split_if(table.builder.sizes.matter or _is_cut_short(table, key), table, key)


def _is_cut_short(table: OpenTable, key: CellKey) -> bool:
    return key in table.graph.failures and table.graph.failures[key].is_cut_short


def _split_if(is_useful: bool, table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    if is_useful and table.builder.can_split(key):
        table.split(key)
    return iter(())
