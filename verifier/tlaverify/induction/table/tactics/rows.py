"""Tactics that split a row into a cell for each action.  Such a cell is often fifty times faster.

They have no plans of their own.  A row that the solvers have refuted stays whole, unless the caller asks
which action is to blame.
"""

from collections.abc import Iterator

from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.induction.table.open_table import OpenTable


def split_slow_row(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    return _split_if(is_slow_row(table, key), table, key)


def split_row(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """In a large system, a row gets no attempts for sizes and operators."""
    has_sizes = table.builder.sizes.matter and is_large(table.graph.system)
    return _split_if(table.locates or has_sizes or is_slow_row(table, key), table, key)


def split_row_with_sizes(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A row gets no structured proof."""
    return _split_if(table.builder.sizes.matter or is_slow_row(table, key), table, key)


def is_slow_row(table: OpenTable, key: CellKey) -> bool:
    """Whether the solvers have run out of resources for all actions.  With other facts, they would again."""
    failure = table.graph.failures.get(key)
    return failure is not None and failure.is_cut_short and table.builder.can_split(key)


def _split_if(is_useful: bool, table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    if is_useful and table.builder.can_split(key):
        table.split(key)
    return iter(())
