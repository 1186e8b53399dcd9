"""Repair the proofs of a module after a change of its specification, as ``verify repair`` does."""

from collections.abc import Mapping, Sequence, Set
from functools import partial
from pathlib import Path

from tlaverify.api.job import Job, Module, ModuleText
from tlaverify.check.ledger.files import definition_digests
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax.source import read_source, source_of
from tlaverify.models.modelcheck.exploration import MAX_STATES
from tlaverify.search.repair.run import FalseProperty, ModuleRepair, Repairer, RepairOptions
from tlaverify.solvers.schedule.options import REFUTER
lazy from tlaverify.api.diagnosis import DoubtfulTrace, NotPreserved, PropertyFalse, diagnose_regression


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
    with job.open_prover(replace(job.options, refuter=REFUTER)) as prover:
        try:
            refutes = partial(has_counterexample, ledgers, job)
            repairer = Repairer(
                workspace, prover, options, status=job.report, texts=texts, has_counterexample=refutes
            )
            return repairer.repair(path, source.text, job.roots)
        except KeyboardInterrupt:
            if not job.token.cancelled:
                raise
    return ModuleRepair(path, source.text, source.text, notes=("the repair was cancelled",), interrupted=True)


def has_counterexample(ledgers: Path | None, job: Job, snapshot: Snapshot, unproved: Set[str]) -> bool:
    """Whether the table refutes a cell of these theorems.  Raises FalseProperty if that leads to a trace."""
    assert snapshot.program is not None
    job = replace(job, texts=[*job.texts, ModuleText(snapshot.path, snapshot.program.main.source.text)])
    found = diagnose_regression(snapshot, unproved, ledgers, job) if ledgers else None
    if found and isinstance(found[0], PropertyFalse):
        raise FalseProperty([found[0].outcome])
    return found is not None and isinstance(found[0], NotPreserved | DoubtfulTrace)
