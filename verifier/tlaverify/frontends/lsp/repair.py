"""The gate's outcomes in the editor, and the quick fix that repairs a module."""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Final

from tlaverify.api.job import Job, ModuleText
from tlaverify.check.ledger.record import find_ledger, find_proved_lines
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.frontends.lsp.invariants import shown_behaviour
from tlaverify.frontends.lsp.proposals import NothingFound, Search
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.options import Options
lazy from tlaverify import api
lazy from tlaverify.api.diagnosis import diagnose_regression, report_diagnosis
lazy from tlaverify.check.ledger.causes import find_causes
lazy from tlaverify.check.ledger.outcomes import NEEDS_REPAIR, RESTATED
lazy from tlaverify.check.ledger.violations import (
    SMALL_STATES,
    find_violations,
    models_of,
    violation_diagnostic,
)

_STATES: Final = 20_000
"""The states of a model that are explored after a check; the quick fix explores more."""


def can_repair(state: ModuleState, line: int) -> bool:
    """Whether a written proof fails at the line, or a name there is unknown."""
    step = state.at(line)
    if step is not None and step.failures:
        return True
    unknown = (a.place for d in state.problems if d.code == "unknown-identifier" for a in d.annotations[:1])
    return any(place.path == str(state.path) and place.line == line for place in unknown)


def propose_repair(search: Search, ledgers: Path) -> str:
    """The text that ``verify repair`` gives the module."""
    result = api.repair(search.module_text, ledgers=ledgers, job=search.job)
    for outcome in result.violations:
        violation = outcome.finding.violation
        why = f"nothing was repaired, because the check `{outcome.check.name}` is false"
        if violation is None:
            raise NothingFound(why)
        raise shown_behaviour(why, violation.trace, search.state.path)
    if result.after == result.before:
        why = "all proofs hold" if result.proved else "no repair was found"
        raise NothingFound("; ".join((why, *result.notes)))
    return result.after


def outcomes_of(
    state: ModuleState, texts: Mapping[Path, str], ledgers: Path, token: Cancellation
) -> Iterator[Diagnostic]:
    """For the theorems that the ledger lists as proved: what the gate would say of them now."""
    program = None if state.snapshot is None else state.snapshot.program
    if (ledger := find_ledger(ledgers, state.path.stem, state.path)) is None:
        return
    if state.snapshot is None or program is None or (ledgers / ledger.path).resolve() != state.path.resolve():
        return
    module = program.main
    listed = find_proved_lines(module, [ledger])
    own = [t for t in state.theorems if t.outline.id in listed]
    broken = [t for t in own if t.failures]
    units = {f"{module.name}!{unit.id}": unit for unit in module.theorems}
    if not broken:
        for theorem in own if all(t.status is EditorStatus.PROVED for t in own) else ():
            old, unit = listed[theorem.outline.id], units.get(theorem.outline.id)
            new = "" if unit is None else statement_digest(unit.statement, module.definitions.get)
            if old.role != "auxiliary" and new != old.statement:
                message = f"{RESTATED}: verify ledger update accepts that"
                yield Diagnostic("ledger-statement", message, (Annotation(theorem.outline.head),), "note")
        return

    job = Job(Options(jobs=1), texts=[ModuleText(*pair) for pair in texts.items()], token=token)
    unproved = [t.outline.id for t in own if t.status is not EditorStatus.PROVED and t.outline.id in units]
    models = models_of(program, Workspace(texts.items()), state.snapshot.roots)[0]
    false = find_violations(models.values(), module, [units[name] for name in unproved], _STATES, job.report)
    reasons = [violation_diagnostic(outcome, find_causes(ledger, program)) for outcome in false]
    if not reasons:
        proved = {t.outline.name for t in state.theorems if t.status is EditorStatus.PROVED}
        if diagnosed := diagnose_regression(state.snapshot, set(unproved), ledgers, job, proved):
            reasons.append(report_diagnosis(*diagnosed, SMALL_STATES))
    errors = [found for found in reasons if found.severity == "error"]
    for found in errors:
        where = tuple(
            f"{a.label or 'see'}: {Path(a.place.path).name}, line {a.place.line}" for a in found.annotations
        )
        annotations = (*found.annotations, Annotation(broken[0].outline.head))
        yield replace(found, annotations=annotations, notes=(*where, *found.notes))
    for theorem in () if errors else broken:
        place, notes = Annotation(theorem.outline.head), tuple(found.message for found in reasons)
        yield Diagnostic("ledger-unproved", f"{NEEDS_REPAIR}: verify repair", (place,), notes=notes)
