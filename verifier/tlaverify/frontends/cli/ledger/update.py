"""``verify ledger update``: write new ledgers."""

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.api.advice import without_theorems
from tlaverify.api.checking import CheckResult
from tlaverify.api.gate.run import GateRun, run_gate
from tlaverify.api.gate.update import LedgerFile, UpdatePlan, find_hints, plan_update, run_exit, write_ledgers
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.transcript import Transcript
from tlaverify.frontends.cli.ledger.console import FullGateObserver
from tlaverify.frontends.cli.ledger.flags import UpdateFlags, gate_settings
from tlaverify.frontends.cli.output.console import open_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.output.reports import transcript_of
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.report.confirmed import tested_lines
from tlaverify.report.tree import summary_line
lazy from tlaverify.api.documents.ledger import update_document

_FILE_LINES: Final = {
    "written": "wrote {path}: {note}",
    "unchanged": "unchanged: {path}: {note}",
    "not written": "not written: {path}, for {note}",
    "removed": "removed {path}: {note}",
}


def ledger_update(selectors: Sequence[str], flags: UpdateFlags) -> int:
    """Check the proofs and TLC models, and write their ledgers.

    The ledgers of deleted files are removed.

    If the run is worse than a ledger, or a ledger cannot be read, nothing is written and the exit code is 13,
    unless --accept-regressions is given.  Otherwise the exit code is that of verify all: a ledger can list
    unproved theorems.
    """
    settings = gate_settings(flags)
    console = open_console(settings, "text", "json")
    console.limit_remarks()
    observer = FullGateObserver(settings, console)
    work = run_gate(selectors, settings, observer, thorough=flags.accept_regressions)
    transcript = transcript_of(CheckResult(work.run, work.project), settings, run_exit(work))
    files: list[LedgerFile] = []

    def update_reply(refusals: Sequence[Diagnostic] = ()) -> None:
        if console.machine:
            reply(update_document(work, transcript, files, refusals))

    update_reply()  # the document has the results of the run even if an error follows
    console.conclude([*_summary_lines(work, transcript, settings.quiet)])
    plan = plan_update(work, flags.accept_regressions)
    console.lines(console.rendered([*plan.violations, *plan.unfinished, *plan.losses]))
    if plan.exit in (Exit.INTERRUPTED, Exit.INTERNAL):
        console.text("no ledger was written")
        return plan.exit
    if plan.is_refused:
        update_reply([*plan.violations, *plan.losses])
        console.lines(_refusal_lines(plan))
        return plan.exit
    if settings.hints and work.run.results and not settings.quiet:
        console.text("recording proof hints")
    try:
        hints = find_hints(work, replace(settings, confirm=False).make_options()) if settings.hints else None
    except KeyboardInterrupt:
        console.text("interrupted: no ledger was written")
        return Exit.INTERRUPTED
    try:
        files.extend(write_ledgers(plan, hints))
    finally:
        lines = [_FILE_LINES[f.action].format(path=shown_path(f.path), note=f.note) for f in files]
        brief = settings.quiet and len(lines) > 1 and plan.exit is Exit.PROVED
        console.lines([f"updated {shown_path(work.folder)}"] if brief else lines)
        update_reply()
    return plan.exit


def _summary_lines(work: GateRun, transcript: Transcript, quiet: bool) -> Iterator[str]:
    proofs = [summary_line(work.run.summary(), work.run.modules)] if work.run.results else []
    tested = () if quiet else tested_lines(transcript)
    yield from [*proofs, *tested, *work.models.summary()] or ["nothing was checked"]
    if not (work.project.unreadable or (quiet and work.models.has_results)):
        yield from (f"hint: {command}" for command in without_theorems(work.project.modules))


def _refusal_lines(plan: UpdatePlan) -> Iterator[str]:
    if plan.violations:
        reason = "a property is false"
        remedy = "fix the specification"
    elif damaged := plan.work.all_damaged:
        reason = f"{plural(len(damaged), 'ledger')} cannot be read, so a regression could go unnoticed"
        remedy = "restore what cannot be read"
    else:
        reason = plural(plan.regressions, "regression")
        remedy = "fix the specification or repair the proofs"
    yield f"no ledger was written: {reason}"
    yield f"hint: {remedy}; only --accept-regressions records a weaker ledger"
