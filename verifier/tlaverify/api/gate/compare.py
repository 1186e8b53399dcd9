"""Compare a run of the gate with the ledgers, and choose the exit code."""

from collections.abc import Container, Sequence
from enum import Enum

from msgspec import Struct

from tlaverify.api.gate.changes import (
    Explanations,
    explain_regressions,
    find_changes,
    find_false_lemmas,
    repair_commands,
)
from tlaverify.api.gate.run import GateRun
from tlaverify.check.ledger.compare import Change
from tlaverify.check.ledger.outcomes import condense_changes, needs_repair
from tlaverify.check.proofs.recipe import is_from_table
from tlaverify.check.session.exits import Exit, exit_code, exit_of, first_of
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace


class GateOutcome(Enum):
    """The most serious finding of a comparison.  The values are the names in JSON."""

    INTERRUPTED = "interrupted"
    FALSE = "false"
    NOT_INDUCTIVE = "not inductive"
    NEEDS_REPAIR = "needs repair"
    """A proof fails, and it is not known whether the specification is to blame."""
    STALE = "stale"
    REGRESSED = "regressed"
    UNFINISHED = "unfinished"
    RESTATED = "restated"
    FAILED = "failed"
    """No change fails the check, but something else does, such as an error in a module."""
    PASSED = "passed"


class Comparison(Struct, frozen=True):
    """How a run differs from the ledgers.  After an interruption, no changes and violations are listed.

    changes     all differences; those that fail the check come first.
    violations  the false properties, with their behaviours.
    failures    what fails the check: the violations, the failing changes in short, and the unfinished tests.
    diagnoses   what the table says about the broken proofs of invariants, unless one is false.
    """

    work: GateRun
    exit: Exit
    outcome: GateOutcome
    changes: Sequence[Change]
    violations: Sequence[Diagnostic]
    failures: Sequence[Diagnostic]
    diagnoses: Sequence[Diagnostic] = ()


def compare_with_ledgers(work: GateRun, strict: bool = False) -> Comparison:
    """Compare the run with its ledgers.

    strict  whether unproved theorems and doubts make the check fail even if the ledgers list them.
    """
    interrupted = work.run.interrupted
    changes = [] if interrupted else find_changes(work)
    why = Explanations() if interrupted else explain_regressions(work, changes)
    violations, unfinished = why.violations, work.models.unfinished()
    refuted = why.counterexamples
    notes = find_false_lemmas(work, changes, [*why.false, *why.stale])
    repairs = repair_commands(work)
    for module, found in why.diagnoses.items():
        if module in refuted:
            hint = f"if only a lemma is out of date, search for another: {repairs[module]}"
            lemmas = notes.get(module, ())
            refuted[module] = replace(found, notes=(*lemmas, *found.notes), hints=(*found.hints, hint))
        else:
            notes[module] = [found.message, *notes.get(module, ())]
    hopeless = [*why.false, *refuted]
    failing_changes = condense_changes(changes, repairs, hopeless, not unfinished, notes, stale=why.stale)
    failures = [*violations, *refuted.values(), *failing_changes, *unfinished]
    code = _exit_code(work, changes, strict)
    # No ledger excuses a trace, and a bug matters more than the proofs that it breaks.
    if violations and code in (Exit.PROVED, Exit.INCOMPLETE, Exit.REGRESSED):
        code = Exit.FAILED
    outcome = GateOutcome.INTERRUPTED if interrupted else _outcome(changes, violations, unfinished, code)
    if outcome is GateOutcome.NEEDS_REPAIR and refuted:
        outcome = GateOutcome.NOT_INDUCTIVE
    elif outcome is GateOutcome.NEEDS_REPAIR and _are_all_stale(changes, why.stale):
        outcome = GateOutcome.STALE
    diagnoses = [*(why.diagnoses | refuted).values()]
    return Comparison(
        work, code, outcome, changes, violations=violations, failures=failures, diagnoses=diagnoses
    )


def _are_all_stale(changes: Sequence[Change], stale: Container[str]) -> bool:
    return all(change.name.partition("!")[0] in stale for change in changes if change.regression)


def _outcome(
    changes: Sequence[Change], violations: Sequence[Diagnostic], unfinished: Sequence[Diagnostic], code: Exit
) -> GateOutcome:
    if violations:
        return GateOutcome.FALSE
    if any(map(needs_repair, changes)):
        return GateOutcome.NEEDS_REPAIR
    if any(c.regression for c in changes):
        return GateOutcome.REGRESSED
    if unfinished:
        return GateOutcome.UNFINISHED
    if any(c.restated for c in changes):
        return GateOutcome.RESTATED
    return GateOutcome.PASSED if code is Exit.PROVED else GateOutcome.FAILED


def _exit_code(work: GateRun, found: Sequence[Change], strict: bool) -> Exit:
    """The exit code.  It is 13 instead of 4 if a listed module cannot be found or read.

    An error, an open cell or a vacuous proof fails the check even if it is listed.
    """
    listed = {one.ledger.module for one in work.listed}
    lost = any(c.code in ("ledger", "ledger-missing", "ledger-weaker") for c in found) or any(
        m.refused and m.name in listed for m in work.run.modules
    )
    plain = exit_code(work.run, work.project)
    if strict:
        plain = first_of([plain, exit_of((theorem.judgement for theorem in work.run.theorems), strict)])
    if plain is Exit.NOTHING and work.models.has_results and not work.project.unmatched:
        plain = Exit.PROVED
    if lost and plain in (Exit.UNREADABLE, Exit.NOTHING):
        plain = Exit.REGRESSED
    fails = any(c.fails for c in found)
    defective = work.run.contradictory or work.run.vacuous or work.run.summary().verdicts["error"]
    listed_as_open = not (fails or strict or defective or _has_open_cell(work))
    if listed_as_open and plain in (Exit.FAILED, Exit.INCOMPLETE):
        plain = Exit.PROVED
    return first_of([plain, *([Exit.REGRESSED] if fails else []), work.models.exit_code])


def _has_open_cell(work: GateRun) -> bool:
    unproved = {theorem.partition("!")[0] for theorem in work.open_theorems}
    return any(
        is_from_table(m.info.source.text) for m in work.project.modules if m.info and m.name in unproved
    )
