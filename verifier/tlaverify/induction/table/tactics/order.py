"""The one list of all that is tried for a cell, in every command (ADR 116)."""

from collections.abc import Callable, Iterator, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.tactics import citations, columns, premises, refuters, rows, structured


class _Method(Struct, frozen=True, kw_only=True):
    """A place in ``ORDER``.

    price      the least budget for which it is tried, in nominal seconds.  One without a price always is.
    is_urgent  whether it goes on after a counterexample.  The next lemma may make the other cells easy.
    """

    price: float = 0.0
    is_urgent: bool = False


class Tactic(_Method, frozen=True):
    """A way to prove.  It is tried again when the cell has other premises.

    for_columns     whether it gets the key of a whole column.
    reads_finished  whether it is also tried again when more rows are proved for the cell's action.
    """

    run: Callable[[OpenTable, CellKey], Iterator[CellPlan]]
    for_columns: bool = False
    reads_finished: bool = False


class CellRefuter(_Method, frozen=True):
    """A search for counterexamples.  It is tried once for each cell.

    comes_first  whether it is only for a table that needs circuits before any proof.
    """

    run: Callable[[OpenTable, FixedCells, Sequence[CellKey]], None]
    comes_first: bool = False


ORDER: Final[tuple[Tactic | CellRefuter, ...]] = (
    CellRefuter(refuters.decide_suspects, comes_first=True, is_urgent=True),
    Tactic(columns.prove_column, for_columns=True, is_urgent=True),
    Tactic(columns.preserve_unaffected, for_columns=True, is_urgent=True),
    Tactic(premises.reuse_proof, is_urgent=True),
    Tactic(premises.assume_own_conjunct, is_urgent=True),
    Tactic(premises.apply_data_lemmas),
    Tactic(premises.assume_near_conjuncts, is_urgent=True),
    Tactic(premises.assume_no_witnesses, is_urgent=True),
    Tactic(premises.assume_all_conjuncts, is_urgent=True),
    CellRefuter(refuters.decide_tiny, is_urgent=True),
    CellRefuter(refuters.decide_briefly, price=1, is_urgent=True),
    Tactic(premises.cite_stating_theorem),
    CellRefuter(refuters.search_for_suspects, price=7),
    Tactic(citations.use_sorts, price=0.5),
    Tactic(rows.split_slow_row, price=0.5),
    Tactic(citations.repeat_operator_facts, price=0.5),
    Tactic(citations.assume_core, is_urgent=True),
    Tactic(rows.split_row, price=0.5),
    Tactic(structured.keep_views, price=2),
    Tactic(premises.vary_data_lemmas, price=2),
    Tactic(structured.prove_by_stability, price=7),
    Tactic(premises.cite_theorems, price=7, reads_finished=True),
    Tactic(structured.cite_in_cases, price=7),
    Tactic(citations.instantiate_from_models, price=7),
    Tactic(structured.derive_in_one_state, price=7, reads_finished=True),
    Tactic(structured.instantiate_at_constants, price=7),
    CellRefuter(refuters.decide_patiently, price=7, is_urgent=True),
    CellRefuter(refuters.search_smallest_scopes, price=7, is_urgent=True),
    Tactic(citations.instantiate_longer, price=7),
    Tactic(structured.send_early, price=7),
    Tactic(structured.keep_quantifiers, price=7),
    Tactic(structured.compare_thresholds, price=7),
    Tactic(structured.assume_next_state, price=7, reads_finished=True),
    Tactic(citations.instantiate_quorums, price=1),
    Tactic(citations.cite_other_facts),
    Tactic(citations.use_other_encodings, price=0.5),
    Tactic(structured.count_under_quantifiers, price=1),
    CellRefuter(refuters.use_more_numbers, price=7),
    CellRefuter(refuters.search_larger_scopes, price=7),
    Tactic(citations.cite_triggered_facts, price=2),
    Tactic(structured.apply_counting_laws, price=2),
    Tactic(citations.try_harder, price=2),
    Tactic(citations.instantiate_with_all, price=7),
    Tactic(citations.use_most_passes, price=5),
    Tactic(citations.hide_nothing, price=7),
    Tactic(rows.split_row_with_sizes, price=0.5),
)
"""``python -m bench ablate_tactics`` looks for an input that needs each."""
