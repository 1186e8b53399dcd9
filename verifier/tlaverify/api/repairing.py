"""Repair the proofs of a module after a change of its specification, as ``verify repair`` does."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from tlaverify.api.job import Job, Module, ModuleText
from tlaverify.check.ledger.files import definition_digests
from tlaverify.check.session.prove import CancellableProver
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax.source import read_source, source_of
from tlaverify.models.modelcheck.exploration import MAX_STATES
from tlaverify.search.repair.run import ModuleRepair, Repairer, RepairOptions
from tlaverify.solvers.schedule.options import REFUTER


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
             texts and the modules in the same folder or directly below it need not be listed.
    """
    job = job or Job()
    path, workspace = job.workspace(module)
    try:
        source = source_of(path, module.text) if isinstance(module, ModuleText) else read_source(path)
    except DiagnosticError as error:
        return ModuleRepair(path, "", "", errors=error.diagnostics, unreadable=True)
    digests = {} if ledgers is None else definition_digests(ledgers)
    texts = {Path(other.path): other.text for other in job.texts}
    users = (*others, *(file for file in texts if file.is_file()))
    options = RepairOptions(
        renamed=rename or {},
        assumed=tuple(assume),
        digests=digests,
        others=users,
        max_states=max_states,
        proofs={},
        skipped=tuple(skip_models),
    )
    with CancellableProver(replace(job.options, refuter=REFUTER)) as prover:
        prover.pool.token = job.token
        try:
            return Repairer(workspace, prover, options, stored=None, status=job.report, texts=texts).repair(
                path, source.text, job.roots
            )
        except KeyboardInterrupt:
            if not job.token.cancelled:
                raise
    return ModuleRepair(path, source.text, source.text, notes=("the repair was cancelled",), interrupted=True)
