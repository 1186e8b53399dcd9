"""Repair the proofs of a module after a change of its specification, as ``verify repair`` does."""

from collections.abc import Mapping, Sequence, Set
from functools import partial
from pathlib import Path

from tlaverify.api.job import Job, Module, ModuleText
from tlaverify.check.ledger.causes import Causes, find_causes
from tlaverify.check.ledger.files import definition_digests
from tlaverify.check.ledger.record import find_ledger, name_theorems
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.induction.table.table import CellStatus, InductionTable
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax.source import read_source, source_of
from tlaverify.models.modelcheck.exploration import MAX_STATES
from tlaverify.search.repair.records import FalseProperty, ModuleRepair, RefutedStep, RepairOptions
from tlaverify.search.repair.run import Repairer
from tlaverify.solvers.schedule.options import REFUTER
lazy from tlaverify.api.diagnosis import (
    Diagnosis,
    DoubtfulTrace,
    NotPreserved,
    PropertyFalse,
    diagnose_theorems,
    report_diagnosis,
)


def repair(
    module: Module,
    *,
    rename: Mapping[str, str] | None = None,
    assume: Sequence[str] = (),
    max_states: int = MAX_STATES,
    ledgers: Path | None = None,
    others: Sequence[Path] = (),
    skip_models: Sequence[Path] = (),
    job: Job | None = None,
) -> ModuleRepair:
    """Mend the proofs of the module, and check the new text. No file is written.

    The arguments are those of ``verify repair``. If the job is cancelled, the result has the old text.

    ledgers  the folder of the ledgers, whose digests identify renamed definitions.
    others   module files that may use this one.  The definitions that they use stay as they are.  The job's
             texts and the modules beside it or one folder below count, too; a closed folder raises an error.
    """
    job = job or Job()
    path, workspace = job.workspace(module)
    try:
        source = source_of(path, module.text) if isinstance(module, ModuleText) else read_source(path)
    except DiagnosticError as error:
        return ModuleRepair(path, "", "", errors=error.diagnostics, unreadable=True)
    digests = {} if ledgers is None else definition_digests(ledgers)
    texts = {Path(other.path): other.text for other in job.texts}
    options = RepairOptions(
        renamed=rename or {},
        assumed=tuple(assume),
        digests=digests,
        others=(*others, *filter(Path.is_file, texts)),
        max_states=max_states,
        skipped=tuple(skip_models),
    )
    refuted: list[RefutedStep] = []
    proving = replace(job.options, refuter=REFUTER)
    caches = job.caches(replace(proving, parts=True))  # those of ``check``
    with job.open_prover(proving) as prover:
        repairer = Repairer(
            workspace,
            prover,
            options,
            caches,
            status=job.report,
            texts=texts,
            refute_step=partial(refute_step, ledgers, job),
            on_refuted=refuted.append,
        )
        try:
            return repairer.repair(path, source.text, job.roots)
        except KeyboardInterrupt:
            if not job.token.cancelled:
                raise
    cancelled = ModuleRepair(path, source.text, source.text, interrupted=True)
    return replace(cancelled, notes=("the repair was cancelled",), refuted=next(iter(refuted), None))


def refute_step(
    ledgers: Path | None, job: Job, snapshot: Snapshot, unproved: Set[str], table: InductionTable | None
) -> RefutedStep | None:
    """A counterexample to a cell of the theorems.  Raises FalseProperty if that leads to a trace.

    table  has one already, which is reported without a search for a trace.
    """
    assert snapshot.program is not None
    module = snapshot.program.main
    old = ledgers and find_ledger(ledgers, module.name, snapshot.path)
    # A counterexample refutes a step whether or not a ledger says that it was once proved.
    causes = (
        find_causes(old, snapshot.program)
        if old
        else Causes(theorems=frozenset(name_theorems(module).values()))
    )
    if table is not None:
        found: Diagnosis | None = NotPreserved(
            table, next(table.select_cells(CellStatus.COUNTEREXAMPLE)), module
        )
    else:
        job = replace(job, texts=[*job.texts, ModuleText(snapshot.path, module.source.text)])
        found = diagnose_theorems(snapshot, unproved, causes, job)
    if isinstance(found, PropertyFalse):
        raise FalseProperty([found.outcome])
    if not isinstance(found, NotPreserved | DoubtfulTrace):
        return None
    command = found.command if isinstance(found, NotPreserved) else ""
    return RefutedStep(replace(report_diagnosis(found, causes), hints=()), command)
