"""The options of ``check_candidate``."""

from collections.abc import Callable, Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.check.session.caching import Caches
from tlaverify.induction.table.table import Cell, LiveCells
from tlaverify.kernel.sequent import Obligation
from tlaverify.solvers.schedule.result import Result


class InductiveOptions(Struct, frozen=True):
    """How to check a candidate.

    roots       the folders in which to find modules, after that of the specification.
    max_states  the number of states to explore in the TLC model, and in each small instance.  If None,
                the model is explored briefly, unless the answer depends on it.
    proof_file  where the proof module would stand; it is not written. None: beside the module.
    last_proof  the text of that file, if it is not to be read.
    on_proof    is called with the obligations of the finished proof, and with their results.
    cache       the results of earlier runs; None if there is no cache.
    status      is called often with a line about the progress. It may raise KeyboardInterrupt.
    on_columns  is called with the names of the columns.
    on_cells    is called with the cells so far, before ``status`` reports their number.
    fixed_constants  whether the question is only about the model's constants.  No proof is attempted then.
    unproved    the user's theorems that no cell may cite.
    wants_proof  whether to prove the cells even if they hold for all constants that the module allows.
    only        the rows, columns or cells (``ROW/COLUMN``) to decide; empty for all.
    may_guess   whether the proofs may assume what the TLC model only suggests about the constants.
    keeps_switches  whether the model's Booleans and modes belong to the question.
    fail_fast   whether to stop at the first counterexample.
    narrows_all  whether every open cell gets the lemmas that would close it, and not only the first few.
    on_counterexample  is called with each false cell as soon as it is found, those of new rows first.
    """

    roots: tuple[Path, ...] = ()
    max_states: int | None = None
    proof_file: Path | None = None
    last_proof: str = ""
    on_proof: Callable[[Sequence[Obligation], Sequence[Result]], None] = lambda *_: None
    cache: Caches | None = None
    status: Callable[[str], None] = lambda _: None
    on_columns: Callable[[Sequence[str]], None] = lambda _: None
    on_cells: Callable[[LiveCells], None] = lambda _: None
    fixed_constants: bool = False
    unproved: tuple[str, ...] = ()
    wants_proof: bool = False
    only: tuple[str, ...] = ()
    may_guess: bool = True
    keeps_switches: bool = True
    fail_fast: bool = False
    narrows_all: bool = False
    on_counterexample: Callable[[Cell], None] = lambda _: None
