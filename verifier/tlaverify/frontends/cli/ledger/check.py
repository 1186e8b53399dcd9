"""``verify ledger check`` and ``diff``: compare the proofs with the ledgers."""

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.api.checking import CheckResult
from tlaverify.api.gate.compare import Comparison, GateOutcome, compare_with_ledgers
from tlaverify.api.gate.run import run_gate
from tlaverify.check.ledger.compare import ACCEPT
from tlaverify.check.ledger.outcomes import NEEDS_REPAIR, RESTATED, STALE
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_place
from tlaverify.frontends.cli.ledger.console import BriefGateObserver
from tlaverify.frontends.cli.ledger.flags import CheckFlags, LedgerFlags, gate_settings
from tlaverify.frontends.cli.output.console import MAX_REMARKS, open_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.output.reports import (
    formats_of,
    reporting_refusals,
    sequents_of,
    transcript_of,
    write_text,
)
from tlaverify.frontends.cli.signals import final_exit, reporting
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.report.confirmed import tested_lines
from tlaverify.report.formats import document
from tlaverify.report.github import workflow_commands
from tlaverify.report.tree import summary_line
lazy from tlaverify.api.documents.ledger import comparison_document

_MAX_NAMED: Final = 5
_MAX_FAILURE_LINES: Final = 7
"""With the notes and the summary, a harmless edit then gives at most 15 lines."""
_MAX_HEADLINES: Final = 2
_MAX_NOTES: Final = 4


def ledger_check(selectors: Sequence[str], flags: CheckFlags) -> int:
    """Check everything again, and compare it with the ledgers.

    The exit code is 13 if a result is worse than in the ledgers, or if a meaning has changed.
    The TLC models are tested: a violation fails, and so does an unfinished test that no theorem covers.
    """
    return _print_comparison(selectors, flags)


def ledger_diff(selectors: Sequence[str], flags: LedgerFlags) -> int:
    """Show what has changed since the ledgers were written.

    The exit codes are those of verify ledger check.
    """
    return _print_comparison(selectors, flags)


def _print_comparison(selectors: Sequence[str], flags: LedgerFlags) -> int:
    """Print how the modules differ from their ledgers; returns the exit code.

    ``diff`` also prints the changes that are no regressions.  ``check`` writes the requested reports, and
    without --verbose it shortens its output after an edit that has violated nothing.
    """
    brief = isinstance(flags, CheckFlags) and not flags.verbose
    reports = flags.reports if isinstance(flags, CheckFlags) else None
    wanted = formats_of(reports or ())
    with reporting_refusals(wanted):
        settings = gate_settings(flags)
        console = open_console(settings, "text", "json", "github")
        console.limit_remarks(MAX_REMARKS if brief else None)
        observer = BriefGateObserver(settings, console)
        work = run_gate(selectors, settings, observer)
    comparison = compare_with_ledgers(work, settings.strict)
    comparison = replace(comparison, exit=final_exit(comparison.exit, [work.models.exit_code]))
    failures = comparison.failures
    transcript = transcript_of(CheckResult(work.run, work.project), settings, comparison.exit)
    tables = work.models.tabulate(console.text_width) if wanted else ()
    reported = replace(transcript, diagnostics=(*transcript.diagnostics, *failures), models=tables)
    with reporting():
        for name, file in wanted:
            write_text(file, document(name, reported, lambda: sequents_of(work.project, settings)))
    if console.machine:
        return reply(comparison_document(comparison, transcript))
    if settings.output_format == "github" and failures:
        console.document(workflow_commands(failures))
    length = sum(text.count("\n") + 1 for text in console.rendered([*observer.unknown_names, *failures]))
    shortened = brief and length > _MAX_FAILURE_LINES and _is_harmless(comparison)
    if shortened:
        console.lines(_brief_lines(observer.unknown_names, failures))
    else:
        console.diagnostics(observer.unknown_names)
        console.lines(console.rendered(failures))
    harmless = [c.message for c in comparison.changes if not c.fails]
    if not isinstance(flags, CheckFlags):
        console.lines(harmless)
    elif harmless and not (settings.quiet or shortened):
        console.text(
            f"{plural(len(harmless), 'other change')}, none of them a regression: verify ledger diff"
        )
    if work.run.results:
        console.text(summary_line(transcript.summary, transcript.modules))
        console.lines(() if settings.quiet or shortened else tested_lines(transcript))
    console.conclude([*_verdict_lines(comparison)], "--verbose")
    return comparison.exit


def _is_harmless(comparison: Comparison) -> bool:
    """Whether ``verify repair`` and ``verify ledger update`` may be all that is needed."""
    if comparison.outcome in (GateOutcome.NEEDS_REPAIR, GateOutcome.STALE):
        texts = (" ".join([d.message, *d.hints]) for d in comparison.failures)
        return all(NEEDS_REPAIR in text or STALE in text for text in texts)
    return comparison.outcome is GateOutcome.RESTATED


def _brief_lines(unknown_names: Sequence[Diagnostic], failures: Sequence[Diagnostic]) -> Iterator[str]:
    """One line for each of the first failures, and the beginning of the first one's explanation."""

    def headline(problem: Diagnostic) -> str:
        places = (f"{shown_place(a.place)}: " for a in problem.annotations)
        return next(places, "") + problem.message

    yield from map(headline, unknown_names[:1])
    for number, failure in enumerate(failures[:_MAX_HEADLINES]):
        yield headline(failure)
        notes = () if number else failure.notes[:_MAX_NOTES]
        yield from (f"  {line}" for note in notes for line in note.splitlines()[:1])
    yield from (f"hint: {hint}" for failure in failures[:1] for hint in failure.hints[:1])
    more = len(failures) - _MAX_HEADLINES
    yield (f"and {more} more; " if more > 0 else "") + "--verbose shows the details"


def _verdict_lines(comparison: Comparison) -> Iterator[str]:
    """The state of the models, and the result of the comparison."""
    work, found, outcome = comparison.work, comparison.changes, comparison.outcome
    if outcome is GateOutcome.INTERRUPTED:
        yield from work.models.summary()
        yield "interrupted: the results were not compared with the ledgers"
        return
    if comparison.exit is Exit.INTERNAL:
        yield "an internal error occurred: do not rely on these results"
        return
    against = plural(work.ledger_count, "ledger")
    worse, unproved = sum(c.regression for c in found), work.open_theorems
    yield from work.models.summary()
    if not worse and unproved:
        more = ", ..." if len(unproved) > _MAX_NAMED else ""
        names = ", ".join(unproved[:_MAX_NAMED])
        yield f"{plural(len(unproved), 'theorem')} not proved, as the ledgers say: {names}{more}"
    verdicts = {
        GateOutcome.FALSE: "a property is false: the specification needs a fix, not the proof",
        GateOutcome.NOT_INDUCTIVE: (
            "an invariant is no longer inductive: this may be a bug, so read the counterexample first"
        ),
        GateOutcome.STALE: "the invariants still hold, and only their proofs are stale: verify repair",
        GateOutcome.NEEDS_REPAIR: f"{NEEDS_REPAIR}: verify repair",
        GateOutcome.REGRESSED: f"{plural(worse, 'regression')} against {against}",
        GateOutcome.UNFINISHED: "an unfinished test does not count as passed",
        GateOutcome.RESTATED: f"{'the specification changed' if unproved else RESTATED}; {ACCEPT}",
    }
    if outcome in verdicts:
        yield verdicts[outcome]
    elif not found:
        yield f"nothing differs from {against}"
