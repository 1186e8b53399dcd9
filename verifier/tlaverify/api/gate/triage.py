"""Try the obligations that differ from the ledgers first, so that a broken theorem fails quickly.

If the first passes fail, the table is asked before the other passes.  They are wasted on a false property.
A new action breaks many steps at once, and each would use up all passes.  The first one decides the gate.
"""

from collections import Counter
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import Struct, field

from tlaverify.api.job import Job
from tlaverify.check.ledger.model import Ledger
from tlaverify.check.ledger.record import find_proved_lines
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.run import in_dependency_order
from tlaverify.check.session.selection.cited import in_citation_order
from tlaverify.check.session.selection.project import Project
from tlaverify.check.session.usage import usage_problems
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Unknown
from tlaverify.language.semantics.meaning import obligation_digest
from tlaverify.obligations.step_outline import theorem_id
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.portfolio import first_passes
from tlaverify.solvers.schedule.result import Result, result_for
lazy from tlaverify.api import diagnosis as table

if TYPE_CHECKING:
    from tlaverify.api.diagnosis import Diagnosis

_NOT_TRIED: Final = Unknown("the first passes fail, and so does an earlier step of the theorem")
_HOPELESS: Final = Unknown("the first passes fail, and a theorem that rests on the step is false")
_FEW: Final = 3
"""Fewer changed obligations than this are not worth a round of their own."""
_SECONDS: Final = 3.0
"""Nominal seconds for a table.  They are few, because a later pass may still prove the step."""


class Triage(Struct, frozen=True):
    """What is known before the gate checks all proofs.

    results    of the changed obligations, by id.
    diagnoses  by the module's path, what the table says if just the ``doubtful`` theorems stay open.
    false      the modules with a false theorem.  Their diagnoses hold in any case.
    """

    results: Mapping[str, Result] = field(default_factory=dict)
    diagnoses: Mapping[Path, Diagnosis] = field(default_factory=dict)
    false: frozenset[Path] = frozenset()
    doubtful: frozenset[str] = frozenset()

    def get_diagnosis(self, path: Path, unproved: Iterable[str]) -> Diagnosis | None:
        """``unproved`` has the ids of all theorems that are open in the end."""
        return self.diagnoses.get(path) if path in self.false or self.doubtful == {*unproved} else None


def triage_changes(
    project: Project,
    ledgers: Sequence[Ledger],
    folder: Path,
    job: Job,
    on_false: Callable[[Diagnostic], None],
) -> Triage:
    """``folder`` has the ledgers, and ``on_false`` gets each trace at once.  Raises KeyboardInterrupt."""
    options = job.options
    if (quick := first_passes(options)) is None:
        return Triage()
    listed = {own for m in project.modules if m.info for own in find_proved_lines(m.info, ledgers)}
    if not (changed := _list_changed(project.obligations, ledgers, listed)):
        return Triage()
    with usage_problems(), Prover(options) as prover:
        results = {changed[n].id: r for n, r in prover.results(map(Goal, changed), quick) if r.proved}
        if not (suspects := [o for o in changed if o.id not in results]):
            return Triage(results)
        # The table is asked as if the suspects had failed.
        below = _list_supports(project)
        broken = {theorem_id(o.id) for o in suspects}
        doubtful = {theorem for theorem, supports in below.items() if supports & broken}
        diagnoses, false = _diagnose(project, broken, doubtful, folder, job, on_false=on_false)
        hopeless = {support for theorem in false.values() for support in below[theorem]}
        results |= {o.id: result_for(o, _HOPELESS) for o in suspects if theorem_id(o.id) in hopeless}
        results |= _try_all_passes((o for o in suspects if o.id not in results), prover)
    # It has seen no new theorem, so such an open one needs another diagnosis.
    return Triage(results, diagnoses, frozenset(false), frozenset(doubtful & listed))


def _list_changed(
    obligations: Sequence[Obligation], ledgers: Iterable[Ledger], proved: Container[str]
) -> list[Obligation]:
    """The new and changed obligations of the theorems with the ids ``proved``; none if they are few."""
    listed = {o.statement for ledger in ledgers for o in ledger.obligations}
    own = (o for o in obligations if theorem_id(o.id) in proved and not (o.omitted or o.refused))
    ids = Counter(o.id for o in obligations)  # results go by id, which two modules of one name may share
    changed = [o for o in own if ids[o.id] == 1 and obligation_digest(o) not in listed]
    return changed if len(changed) >= _FEW else []


def _try_all_passes(suspects: Iterable[Obligation], prover: Prover) -> dict[str, Result]:
    """Results by id.  After the first failure in a theorem, its other suspects get no further pass."""
    results: dict[str, Result] = {}
    broken: set[str] = set()
    for obligation in suspects:
        if theorem_id(obligation.id) in broken:
            results[obligation.id] = result_for(obligation, _NOT_TRIED)
            continue
        ((_, results[obligation.id]),) = prover.results([Goal(obligation)])
        if not results[obligation.id].proved:
            broken.add(theorem_id(obligation.id))
    return results


def _list_supports(project: Project) -> dict[str, set[str]]:
    """By each theorem's id, that id and those of all facts on which its proof rests."""
    below: dict[str, set[str]] = {}
    for _, theorem in in_citation_order(in_dependency_order(project.modules)):
        cited = (below.get(fact.fact, ()) for fact in theorem.rests_on)
        below[theorem.outline.id] = {theorem.outline.id}.union(*cited)
    return below


def _diagnose(
    project: Project,
    broken: Container[str],
    doubtful: Container[str],
    folder: Path,
    job: Job,
    *,
    on_false: Callable[[Diagnostic], None],
) -> tuple[dict[Path, Diagnosis], dict[Path, str]]:
    """By the paths of the modules with broken theorems: the diagnoses, and the ids of false theorems."""
    outlines = [t.outline for t in project.theorems]
    proved = {t.name for t in outlines} - {t.name for t in outlines if t.id in doubtful}
    diagnoses: dict[Path, Diagnosis] = {}
    false: dict[Path, str] = {}
    for module in project.modules:
        if module.snapshot is None or not any(t.outline.id in broken for t in module.theorems):
            continue
        found = table.diagnose_regression(module.snapshot, doubtful, folder, job, proved, seconds=_SECONDS)
        if found is None or isinstance(diagnosis := found[0], table.Unexplained):
            continue  # a longer search may know more
        diagnoses[module.path] = diagnosis
        if isinstance(diagnosis, table.PropertyFalse):
            false[module.path] = f"{module.name}!{diagnosis.theorem.id}"
            # The other proofs may take minutes.  Without any, the report itself comes soon.
            if any(other.theorems for other in project.modules if other is not module):
                on_false(table.report_diagnosis(*found))
    return diagnoses, false
