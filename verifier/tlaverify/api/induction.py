"""Check a candidate invariant, as ``verify inductive`` does."""

from collections.abc import Callable, Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.api.job import Job, Module
from tlaverify.check.session.caching import open_caches
from tlaverify.check.session.exits import Exit, exit_of, refusal_exit
from tlaverify.induction.question.subject import Question
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.run import check_candidate
from tlaverify.induction.table.table import Cell, CellStatus, InductionTable, LiveCells
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord


class InductiveResult(Struct, frozen=True):
    """The table of conjuncts and actions.

    table        None if the input cannot be read, its assumptions are contradictory, or the call was
                 interrupted while it read the input.
    interrupted  whether the call was cancelled. The cells without an answer are then unknown.
    """

    table: InductionTable | None
    diagnostics: tuple[Diagnostic, ...] = ()
    interrupted: bool = False

    @property
    def holds(self) -> bool:
        """Whether the candidate is inductive for all constants that the question is about."""
        return self.table is not None and self.table.passes

    @property
    def has_counterexample(self) -> bool:
        """Whether a cell or the TLC model has a counterexample, even if the call was interrupted."""
        table = self.table
        if table is None:
            return False
        return bool(
            table.false_names or table.in_model.violated or any(table.select_cells(CellStatus.COUNTEREXAMPLE))
        )

    @property
    def exit_code(self) -> Exit:
        """The exit code of ``verify inductive`` for this result."""
        if self.interrupted:
            return Exit.INTERRUPTED
        if any(diagnostic.code == "internal" for diagnostic in self.diagnostics):
            return Exit.INTERNAL
        if self.table is not None:
            return exit_of([self.table.judgement])
        return refusal_exit(self.diagnostics)


def inductive(
    module: Module,
    invariants: Sequence[str] = (),
    lemmas: Sequence[str] = (),
    *,
    specification: str = "",
    init: str = "",
    next: str = "",
    cinit: str = "",
    assume: Sequence[str] = (),
    configuration: Path | None = None,
    overrides: ModelRecord = NO_OVERRIDES,
    max_states: int | None = None,
    cache: Path | None = None,
    proof_file: Path | None = None,
    on_columns: Callable[[Sequence[str]], None] = lambda _: None,
    on_cells: Callable[[LiveCells], None] = lambda _: None,
    on_counterexample: Callable[[Cell], None] = lambda _: None,
    fixed_constants: bool = False,
    only: Sequence[str] = (),
    fail_fast: bool = False,
    narrows_all: bool = False,
    may_guess: bool = True,
    keeps_switches: bool = True,
    unproved: Sequence[str] = (),
    job: Job | None = None,
) -> InductiveResult:
    """Check whether the conjunction of the invariants and the lemmas is inductive.

    invariants  names of state predicates; by default, the invariants of the TLC configuration.
    lemmas      formulas in the module's scope, each optionally with a name: ``Name == formula``.
    cache       a folder for results. A later call then asks only the cells that a change affects. Without
                this folder, no file is written.
    proof_file  the path that gives the proof module, ``table.proof``, its name. The file is not written.
                Without it, cells that hold for all constants that the module allows may stay unproved.
    on_columns  is called with the names of the columns, before their cells.
    on_cells    is called with the unfinished table whenever a query has ended.
    on_counterexample  is called with each false cell as soon as it is found.
    narrows_all  whether every open cell gets the lemmas that would close it, as with ``--verbose``.
    may_guess   whether the proofs may assume what the TLC model only suggests about the constants.
    keeps_switches  whether the question is only about the values that it gives to Booleans and modes.
    unproved    names of the module's theorems whose proofs are known to fail. They are not checked again.

    The other arguments are those of ``verify inductive``.
    """
    job = job or Job()
    path, workspace = job.workspace(module)
    names, formulas = ((given,) if isinstance(given, str) else tuple(given) for given in (invariants, lemmas))
    question = Question(
        file=path,
        properties=names,
        specification=specification,
        assumed=tuple(assume),
        configuration=configuration,
        overrides=overrides.overridden_by(ModelRecord(init=init, next=next, cinit=cinit)),
        lemmas=formulas,
    )
    warnings: list[Diagnostic] = []
    caches = job.caches(job.options) if cache is None else open_caches(cache, job.options, warnings.extend)
    options = InductiveOptions(
        roots=question.list_roots(job.roots),
        max_states=max_states,
        proof_file=proof_file,
        status=job.report,
        on_columns=on_columns,
        on_cells=on_cells,
        fixed_constants=fixed_constants,
        wants_proof=proof_file is not None,
        only=(only,) if isinstance(only, str) else tuple(only),
        fail_fast=fail_fast,
        narrows_all=narrows_all,
        may_guess=may_guess,
        keeps_switches=keeps_switches,
        unproved=tuple(unproved),
        on_counterexample=on_counterexample,
    )
    if caches is not None:
        options = options if job.options.recheck else replace(options, cache=caches)
        caches.outcomes.close()  # the workers open it again
    try:
        with job.open_prover(job.options, caches.outcomes if caches else None) as prover:
            table = check_candidate(question, prover, options, workspace)
            warnings += prover.pool.take_warnings()
    except DiagnosticError as error:
        return InductiveResult(None, (*error.diagnostics, *warnings))
    except KeyboardInterrupt:
        return InductiveResult(None, tuple(warnings), interrupted=True)
    finally:
        if caches is not None:
            caches.outcomes.close()
    return InductiveResult(table, (*table.warnings, *warnings), table.interrupted)
