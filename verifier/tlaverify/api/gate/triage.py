"""Try the obligations that differ from the ledgers first, so that a broken theorem fails quickly.

If the first passes fail, the table is asked before the other passes.  They are wasted on a false property.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from tlaverify.api.job import Job
from tlaverify.check.ledger.compare import theorem_of
from tlaverify.check.ledger.model import Ledger
from tlaverify.check.ledger.triage import HOPELESS, changed_obligations, triage, try_first_passes
from tlaverify.check.session.cited import in_citation_order
from tlaverify.check.session.project import Project
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.run import in_dependency_order
from tlaverify.check.session.usage import usage_problems
from tlaverify.kernel.sequent import Obligation
from tlaverify.solvers.schedule.result import Result, result_for

if TYPE_CHECKING:
    from tlaverify.api.diagnosis import Diagnosis

_SECONDS: Final = 3.0
"""Nominal seconds for a table.  They are few, because a later pass may still prove the step."""


@dataclass(frozen=True, slots=True)
class Triage:
    """What is known before the gate checks all proofs.

    results    of the changed obligations, by id.
    false      by the module's path, a violation of one of its theorems.
    diagnoses  by the module's path, what else the table says, if just the ``doubtful`` theorems stay open.
    """

    results: Mapping[str, Result] = field(default_factory=dict)
    false: Mapping[Path, Diagnosis] = field(default_factory=dict)
    diagnoses: Mapping[Path, Diagnosis] = field(default_factory=dict)
    doubtful: frozenset[str] = frozenset()

    def get_diagnosis(self, path: Path, unproved: Collection[str]) -> Diagnosis | None:
        """``unproved`` has the ids of all theorems that are open in the end."""
        return self.false.get(path) or (self.diagnoses.get(path) if self.doubtful == {*unproved} else None)


def triage_changes(project: Project, ledgers: Iterable[Ledger], folder: Path, job: Job) -> Triage:
    """``folder`` has the ledgers.  Raises KeyboardInterrupt."""
    if job.options.portfolio != "default":
        return Triage()
    if not (changed := changed_obligations(project.obligations, ledgers)):
        return Triage()
    with usage_problems(), Prover(job.options) as prover:
        results = try_first_passes(changed, prover)
        if not (suspects := [o for o in changed if o.id not in results]):
            return Triage(results)
        found = _diagnose(project, suspects, folder, job)
        hopeless = {t.outline.id for m in project.modules if m.path in found.false for t in m.theorems}
        results |= {o.id: result_for(o, HOPELESS) for o in suspects if theorem_of(o.id) in hopeless}
        results |= triage((o for o in suspects if o.id not in results), prover)
    return replace(found, results=results)


def _diagnose(project: Project, suspects: Sequence[Obligation], folder: Path, job: Job) -> Triage:
    """Ask the table as if the suspects had failed."""
    from tlaverify.api import diagnosis as table  # a green run needs none of it

    doubtful = {theorem_of(o.id) for o in suspects}
    broken = [m for m in project.modules if any(t.outline.id in doubtful for t in m.theorems)]
    for _, theorem in in_citation_order(in_dependency_order(project.modules)):
        if any(cited.fact in doubtful for cited in theorem.rests_on):
            doubtful.add(theorem.outline.id)
    outlines = [t.outline for m in project.modules for t in m.theorems]
    proved = {t.name for t in outlines} - {t.name for t in outlines if t.id in doubtful}
    false: dict[Path, Diagnosis] = {}
    others: dict[Path, Diagnosis] = {}
    for module in broken:
        assert module.snapshot is not None
        match table.diagnose_regression(module.snapshot, doubtful, folder, job, proved, seconds=_SECONDS):
            case (table.PropertyFalse() as diagnosis, _):
                false[module.path] = diagnosis
            case (table.NotPreserved() | table.Stale() as diagnosis, _):
                others[module.path] = diagnosis
    return Triage({}, false, others, frozenset(doubtful))
