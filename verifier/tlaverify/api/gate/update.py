"""Decide whether a run of the gate may replace the ledgers, and write them."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Literal

from msgspec import Struct

from tlaverify.api.gate.changes import explain_regressions, find_regressions, repair_commands
from tlaverify.api.gate.run import GateRun
from tlaverify.check.ledger.files import (
    ledger_file,
    model_ledger_file,
    read_ledgers,
    write_hints,
    write_ledger,
)
from tlaverify.check.ledger.model import InductiveLedger, Ledger, ModelLedger
from tlaverify.check.ledger.outcomes import condense_changes
from tlaverify.check.ledger.record import relative_path
from tlaverify.check.session.exits import Exit, exit_code, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.usage import UsageProblem, describe_failure
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import may_be_file
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_or_raise

Hints = Mapping[str, Sequence[str]]
"""The lines of the hint files, by module."""


class UpdatePlan(Struct, frozen=True):
    """Whether the ledgers may be written.

    is_refused   whether they may not: the run is unreliable, a property is false, or they would be weaker.
    violations   the false properties, with their behaviours.
    unfinished   the tests of models that have not ended.
    regressions  the number of regressions that prevent the update.
    losses       describes them in short, or else the models that could not be read.
    """

    work: GateRun
    exit: Exit
    is_refused: bool
    violations: Sequence[Diagnostic] = ()
    unfinished: Sequence[Diagnostic] = ()
    regressions: int = 0
    losses: Sequence[Diagnostic] = ()


class LedgerFile(Struct, frozen=True):
    """What was done to the file of a ledger.  ``note`` gives the reason, or counts the ledger's entries."""

    path: Path
    action: Literal["written", "unchanged", "not written", "removed"]
    note: str


def run_exit(work: GateRun) -> Exit:
    """The exit code of the proofs and models, regardless of the ledgers."""
    code = exit_code(work.run, work.project)
    if code is Exit.NOTHING and work.models and not work.project.unmatched:
        code = Exit.PROVED
    return first_of([code, work.models.exit_code])


def plan_update(work: GateRun, accept_regressions: bool = False) -> UpdatePlan:
    """Decide whether the run may replace the ledgers.

    accept_regressions  whether to record also lost proofs, new assumptions and false properties, and
                        whether to replace ledgers that cannot be read.

    Raises UsageProblem if a newer version of the program has written a ledger.
    """
    for path, problem in work.all_damaged.items():
        if problem.newer:
            raise UsageProblem(f"{shown_path(path)} {problem}", problem.hint)
    code = run_exit(work)
    if code is Exit.INTERRUPTED:
        return UpdatePlan(work, code, is_refused=True)
    if code is Exit.INTERNAL:
        return UpdatePlan(work, code, is_refused=True, violations=explain_regressions(work, ()).violations)
    regressions = find_regressions(work)
    why = explain_regressions(work, () if accept_regressions else regressions)
    code = first_of([code, Exit.FAILED]) if why.violations else code
    unfinished = work.models.unfinished()
    plan = UpdatePlan(work, code, is_refused=False, violations=why.violations, unfinished=unfinished)
    if accept_regressions and (unread := [*work.models.unreadable.values()]):
        return replace(plan, exit=first_of([code, Exit.UNREADABLE]), losses=unread)
    if accept_regressions or not (regressions or why.violations):
        return plan
    code = first_of([code, Exit.FAILED if why.violations else Exit.REGRESSED])
    refuted = why.counterexamples
    changes = condense_changes(regressions, repair_commands(work), [*why.false, *refuted])
    losses = [*refuted.values(), *changes]
    return replace(plan, exit=code, is_refused=True, regressions=len(regressions), losses=losses)


def find_hints(work: GateRun, options: Options) -> Hints:
    """Find out which hypotheses each proof needs, so that it is found faster next time (``schedule.hints``).

    A proved obligation without a hint is proved again to find one.  Obligations that still have no hint are
    omitted.  Raises KeyboardInterrupt.
    """
    hints = {r.id: r.hint for r in work.run.results if r.proved}
    if unknown := [o for o in work.project.obligations if hints.get(o.id) == ""]:
        learning = replace(options, learn=True, refuter="", parts=False, fail_fast=False, recheck=0.0)
        hints |= {r.id: r.hint for r in run_or_raise(unknown, learning)}
    lines: dict[str, list[str]] = {}
    for name, line in hints.items():
        if line:
            lines.setdefault(name.partition("!")[0], []).append(line)
    return lines


def write_ledgers(plan: UpdatePlan, hints: Hints | None = None) -> Iterator[LedgerFile]:
    """Write the ledgers of a plan without a refusal, and remove those of deleted files.

    The files are changed during the iteration, so the caller knows which were written before an error.

    hints  the result of ``find_hints``; None leaves the hint files of existing modules alone.

    Raises UsageProblem if a file cannot be written.
    """
    if plan.is_refused:
        raise ValueError("no ledger may be written")
    work = plan.work
    with_errors = {relative_path(Path(m.path), work.folder): m.name for m in work.run.modules if m.refused}
    ledgers = [now.ledger for _, now in work.new_ledgers if now.ledger.path not in with_errors]
    try:
        written = set()
        for ledger in ledgers:
            file = _write_module(work.folder, ledger, hints)
            written.add(file.path.name)
            yield file
        for module, name in sorted(with_errors.items()):
            path = ledger_file(work.folder, name, module)
            yield LedgerFile(path, "not written", f"proofs of {name} have errors")
        yield from _remove_gone_modules(work, written)
        yield from _write_models(work)
        yield from _write_inductive(work)
        yield from _list_still_damaged(work.folder)
    except OSError as error:
        raise UsageProblem(
            f"cannot write the ledgers: {describe_failure(error)}", f"they are in {work.folder}"
        ) from None


def _write(file: Path, ledger: Ledger | ModelLedger | InductiveLedger, note: str) -> LedgerFile:
    return LedgerFile(file, "written" if write_ledger(file, ledger) else "unchanged", note)


def _write_module(folder: Path, ledger: Ledger, hints: Hints | None) -> LedgerFile:
    proved = sum(o.verdict == "proved" for o in ledger.obligations)
    note = f"{plural(len(ledger.obligations), 'obligation')}, {proved} proved"
    file = _write(ledger_file(folder, ledger.module, ledger.path), ledger, note)
    if hints is not None:
        write_hints(folder / f"{ledger.module}.hints", hints.get(ledger.module, ()))
    return file


def _remove_gone_modules(work: GateRun, written: set[str]) -> Iterator[LedgerFile]:
    """Remove the ledgers of modules whose files no longer exist, unless a moved module reuses them."""
    for one in work.missing:
        if not may_be_file(one.module) and one.file.name not in written:
            one.file.unlink()
            one.file.with_suffix(".hints").unlink(missing_ok=True)
            yield LedgerFile(one.file, "removed", "its module is gone")


def _list_still_damaged(folder: Path) -> Iterator[LedgerFile]:
    """The unreadable files that nothing has replaced.  They stay, because they may be no ledgers at all."""
    note = "it cannot be read, so the gate fails; restore it, or delete it if its module is gone"
    damaged = read_ledgers(folder, Ledger)[1] | read_ledgers(folder, ModelLedger)[1]
    for file in damaged | read_ledgers(folder, InductiveLedger)[1]:
        yield LedgerFile(file, "not written", note)


def _write_models(work: GateRun) -> Iterator[LedgerFile]:
    """Write the ledgers of the TLC models, and remove those of models that are gone."""
    for file, _ in work.models.gone:
        file.unlink()
        yield LedgerFile(file, "removed", "its model is gone")
    for ledger in (model.ledger for model in work.models.recorded.values()):
        proved = sum(check.verdict == "proved" for check in ledger.checks)
        note = f"{plural(len(ledger.checks), 'check')}, {proved} proved"
        yield _write(model_ledger_file(work.folder, ledger), ledger, note)


def _write_inductive(work: GateRun) -> Iterator[LedgerFile]:
    selection = work.models.inductive
    for module, (file, _) in selection.listed.items():
        if module not in selection.recorded:
            file.unlink()
            yield LedgerFile(file, "removed", "its checks are gone")
    for ledger in selection.recorded.values():
        yield _write(model_ledger_file(work.folder, ledger), ledger, plural(len(ledger.checks), "check"))
