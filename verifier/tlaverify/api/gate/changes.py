"""The differences between a run of the gate and the ledgers, and the violations that explain them."""

import os
from collections.abc import Container, Iterable, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.api.advice import without_theorems
from tlaverify.api.gate.models import SKIP
from tlaverify.api.gate.run import GateRun, Listed
from tlaverify.check.ledger.causes import Causes, list_causes
from tlaverify.check.ledger.compare import Change, compare, new_module
from tlaverify.check.ledger.coverage import CheckOutcome, SpecTheorem, theorems_of
from tlaverify.check.ledger.files import read_ledgers
from tlaverify.check.ledger.model import Ledger, Recorded
from tlaverify.check.ledger.models import model_assumptions
from tlaverify.check.ledger.outcomes import NEEDS_REPAIR, needs_repair
from tlaverify.check.ledger.record import name_theorems
from tlaverify.check.ledger.violations import (
    SMALL_STATES,
    describe_false_lemmas,
    find_violation,
    is_refutation,
    violation_diagnostic,
)
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.suggestions import repair_proofs, show_behaviour, write_ledgers
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import start_of
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import may_be_file, named_path
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.models.modelcheck.decision import contradiction
from tlaverify.obligations.step_outline import theorem_id
lazy from tlaverify.api import diagnosis as table

_FIRST_STATES: Final = 200
"""Of each small instance.  They take less time than a table."""


def find_changes(work: GateRun) -> list[Change]:
    """All differences from the ledgers; those that make the check fail come first."""
    out = _describe_damaged(work)
    out += work.models.changes()
    if not work.ledger_count:
        out = [c for c in out if c.code != "ledger-model"]
        nothing = () if work.project.unreadable or work.models else without_theorems(work.project.modules)
        shown, hints = shown_path(work.folder), tuple(nothing) or (write_ledgers(),)
        out.append(Change("ledger", shown, f"there is no ledger in {shown}", hints=hints))
    out += _compare_modules(work)
    known = {file.stem for file in work.damaged}
    for path, now in work.new_ledgers:
        if path not in work.old_ledgers and now.ledger.module not in known:
            out += _new_module_changes(work, now)
    if any(c.regression for c in out):  # ledger update would refuse, so no change may advise it
        out = [replace(c, hints=()) if c.restated else c for c in out]
    return sorted(out, key=lambda c: (not c.regression, not c.fails))


def _describe_damaged(work: GateRun) -> list[Change]:
    changes = []
    for file, problem in work.all_damaged.items():
        message = f"the ledger {shown_path(file)} {problem}"
        changes.append(Change("ledger", file.stem, message, (), start_of(file), hints=(problem.hint,)))
    return changes


def find_regressions(work: GateRun) -> list[Change]:
    """The regressions that new ledgers would record.

    A module without a ledger has none, and a module with errors keeps its ledger.  A missing confirmation is
    no regression against a ledger that was written without ``--confirm``.  A ledger that cannot be read may
    hide any regression, so it counts as one.
    """
    kept = {module.name for module in work.run.modules if module.refused or not module.readable}
    kept -= {module.name for module in work.run.modules if module.readable and not module.refused}
    confirmed = any(o.confirmed for one in work.listed for o in one.ledger.obligations)
    lost = (c for c in work.models.changes() if c.code in ("ledger-missing", "ledger-weaker"))
    return _describe_damaged(work) + [
        c
        for c in (*_compare_modules(work), *lost)
        if c.regression
        and c.name.partition("!")[0] not in kept
        and (confirmed or c.code != "ledger-unconfirmed")
    ]


def _new_module_changes(work: GateRun, now: Recorded) -> list[Change]:
    """The changes of a module without a ledger.  Ledgers that were not selected may know its assumptions."""
    others = [*read_ledgers(work.folder, Ledger)[0].values()]
    models = [ledger for _, ledger in work.models.listed.values()]
    if not others and not models:  # that is an error of its own
        return new_module(now, [now.ledger], ())
    return new_module(now, others, (stated for ledger in models for stated in model_assumptions(ledger)))


def _compare_modules(work: GateRun) -> list[Change]:
    out = [_describe_missing(one, work.project.diagnostics) for one in work.missing]
    for path, now in work.new_ledgers:
        if path in work.old_ledgers:
            changes = compare(work.old_ledgers[path], now)
            out += (replace(change, place=change.place or start_of(path)) for change in changes)
    seen = {(now.ledger.module, path) for path, now in work.new_ledgers}
    for one in work.listed:
        if one not in work.missing and (one.ledger.module, one.module) not in seen:
            message = f"module {one.ledger.module} was renamed, or has no theorems left"
            out.append(Change("ledger-missing", one.ledger.module, message, (), start_of(one.module)))
    return out


def _describe_missing(one: Listed, diagnostics: Sequence[Diagnostic]) -> Change:
    path = shown_path(one.module)
    how = "cannot be read" if may_be_file(one.module) else "is gone"
    message = f"module {one.ledger.module} {how}: {path}"
    notes = (f"{shown_path(one.file)} lists {plural(len(one.ledger.theorems), 'theorem')} of it",)
    name_errors = (d for d in diagnostics if d.code in ("unknown-identifier", "redefinition"))
    places = [a.place for d in name_errors for a in d.annotations[:1]]
    place = next((p for p in places if Path(p.path).resolve() == one.module), None)
    hints = () if place is None else (f"{NEEDS_REPAIR}: {repair_proofs(path)}",)
    return Change(
        "ledger-missing", one.ledger.module, message, notes, place or start_of(one.file), hints=hints
    )


class Explanations(Struct):
    """Why proofs fail.

    violations  the false properties with their behaviours.
    false       the modules whose proofs they make hopeless.
    diagnoses   by module, what the table says about the other broken proofs of invariants.
    stale       the modules in which nothing but such proofs needs a repair.
    """

    violations: list[Diagnostic] = field(default_factory=list)
    false: list[str] = field(default_factory=list)
    diagnoses: dict[str, Diagnostic] = field(default_factory=dict)
    stale: set[str] = field(default_factory=set)

    @property
    def counterexamples(self) -> dict[str, Diagnostic]:
        """The diagnoses that may show a bug."""
        return {module: found for module, found in self.diagnoses.items() if found.severity == "error"}


def explain_regressions(work: GateRun, found: Sequence[Change]) -> Explanations:
    """Find the reason of each newly unproved theorem that no model explains, and a trace for any other.

    Raises KeyboardInterrupt.
    """
    shown = [failure for failure in work.models.inductive.failures if failure.code == "violated"]
    files: set[str] = set()
    for now, outcomes in work.models.with_verdict("violated"):
        old = work.models.listed.get(named_path(now.model.file))
        causes = list_causes(old[1] if old else None, now)
        held = set() if old is None else {c.check for c in old[1].checks if c.verdict != "violated"}
        hints = (show_behaviour(now.name), SKIP) if old is None else (show_behaviour(now.name),)
        shown += (violation_diagnostic(o, causes, hints, o.check.name in held) for o in outcomes)
        shown += (contradiction(o.check) for o in outcomes if o.decision.contradictory)
        files |= now.model.files
    false = [m.name for m in work.project.modules if files & {os.path.realpath(f) for f in m.files}]
    explanations = Explanations(shown, false)
    lost = {theorem_id(c.name) for c in found if c.regression}
    modules = (module.info for module in work.project.modules if lost and module.info is not None)
    ids = {own for module in modules for own, name in name_theorems(module).items() if name in lost}
    doubtful = [t for t in theorems_of(work.project, work.run) if t.id in ids and t.run.verdict != "proved"]
    for path, own in work.new_ledgers if doubtful else ():
        theorems = [t for t in doubtful if Path(t.module.path).resolve() == path]
        if theorems and own.ledger.module not in false:
            causes = list_causes(work.old_ledgers.get(path), own)
            _explain_module(work, theorems, causes, explanations)
    _refute_open_theorems(work, {theorem.id for theorem in doubtful}, explanations)
    return explanations


def _refute_open_theorems(work: GateRun, searched: Container[str], found: Explanations) -> None:
    """A ledger may excuse an open proof, but not a theorem that a behaviour violates."""
    models = [now.model for now in work.models.recorded.values()]
    for theorem in theorems_of(work.project, work.run):
        module = theorem.module
        if theorem.run.verdict == "proved" or theorem.id in searched or module.name in found.false:
            continue
        outcome = find_violation(module, theorem.unit, models)
        if outcome is not None and is_refutation(outcome):
            found.violations.append(violation_diagnostic(outcome, Causes(), known=False))
            found.false.append(module.name)


def _explain_module(
    work: GateRun, doubtful: Sequence[SpecTheorem], causes: Causes, found: Explanations
) -> None:
    """A short trace is the best answer, and a long search for one is the most costly."""
    module, models = doubtful[0].module, [now.model for now in work.models.recorded.values()]

    doubts: list[table.Diagnosis] = []

    def explore(units: Iterable[TheoremUnit], states: int) -> CheckOutcome | None:
        for outcome in filter(None, (find_violation(module, unit, models, states) for unit in units)):
            if is_refutation(outcome):
                return outcome
            doubts.append(table.DoubtfulTrace(outcome))
        return None

    units = [theorem.unit for theorem in doubtful]
    claims = table.list_claims(module, units)
    selected = next(m for m in work.project.modules if m.info is not None and m.info.path == module.path)
    diagnosis, outcome = work.triage.get_diagnosis(selected.path, work.open_theorems), None
    # A model would have shown the shallow bugs, for which the table's trace may be needlessly long.
    is_tested = any(os.path.realpath(module.path) in model.files for model in models)
    if not (is_tested and isinstance(diagnosis, table.PropertyFalse)):
        outcome = explore((claim.theorem for claim in claims), _FIRST_STATES)
    if outcome is None and diagnosis is None:
        unproved = {name for name in work.open_theorems if name.startswith(f"{module.name}!")}
        obligations = [o for o in work.project.obligations if theorem_id(o.id) in unproved]
        job = replace(work.job, roots=selected.roots)
        diagnosis = table.diagnose(
            module, units, obligations, causes, job, proved=table.list_proved(work.run)
        )
    if isinstance(diagnosis, table.PropertyFalse):
        outcome = outcome or diagnosis.outcome
    elif isinstance(diagnosis, table.Stale) and outcome is None and not doubts:
        units = [unit for unit in units if diagnosis.others and all(unit is not c.theorem for c in claims)]
        found.stale.update(() if diagnosis.others else [module.name])
    if outcome := outcome or explore(units, SMALL_STATES):
        found.violations.append(violation_diagnostic(outcome, causes, known=causes.has_any))
        found.false.append(module.name)
    elif diagnosis := doubts[0] if doubts else diagnosis:
        found.diagnoses[module.name] = table.report_diagnosis(diagnosis, causes, SMALL_STATES)


def find_false_lemmas(work: GateRun, found: Sequence[Change], settled: Sequence[str]) -> dict[str, list[str]]:
    """Sentences about the lemmas of each module that needs repair, apart from the ``settled`` ones."""
    broken = {change.name.partition("!")[0] for change in found if needs_repair(change)}.difference(settled)
    models = [now.model for now in work.models.recorded.values()]
    modules = (m.info for m in work.project.modules if m.info is not None and m.name in broken)
    return {module.name: describe_false_lemmas(module, models) for module in modules}


def repair_commands(work: GateRun) -> dict[str, str]:
    """The command that repairs each module, by its name.  Of several with one name, a broken one counts."""
    modules = sorted(work.run.modules, key=lambda m: any(t.verdict != "proved" for t in m.theorems))
    return {module.name: repair_proofs(shown_path(module.path)) for module in modules}
