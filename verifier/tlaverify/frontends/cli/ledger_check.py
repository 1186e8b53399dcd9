"""``verify ledger check``: compare the proofs with the ledgers, for CI.  The exit code is 13 after a
regression."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from tlaverify.frontends.cli.ledger_flags import CheckFlags, LedgerFlags, gate_settings, refuse_keywords

if TYPE_CHECKING:
    from tlaverify.check.ledger.compare import Change
    from tlaverify.frontends.cli.ledger_run import LedgerRun
    from tlaverify.kernel.diagnostic import Diagnostic


def ledger_check(selectors: Sequence[str], flags: CheckFlags) -> int:
    """Prove everything afresh and compare it with the ledgers.

    The exit code is 13 if a result is worse than in the ledgers, or if a meaning has changed.
    The TLC models are tested: a violation fails, and so does an unfinished test that no theorem covers.
    """
    return compare_with_ledgers(selectors, flags, all_changes=False)


def compare_with_ledgers(selectors: Sequence[str], flags: LedgerFlags, all_changes: bool) -> int:
    """Print how the modules differ from their ledgers; returns the exit code.

    all_changes  whether to print also the changes that are no regressions.
    """
    from tlaverify.check.ledger.outcomes import condensed, diagnostic_of
    from tlaverify.check.session.exits import Exit
    from tlaverify.frontends.cli.console import make_console
    from tlaverify.frontends.cli.last_run import keep_record, transcript_of
    from tlaverify.frontends.cli.ledger_run import changes, exit_of, ledger_run, repair_commands, violations
    from tlaverify.kernel.words import plural
    from tlaverify.report.confirmed import tested_lines
    from tlaverify.report.tree import summary_line

    settings = gate_settings(flags)
    refuse_keywords(flags, ("text", "json", "github"), settings.output_format)
    machine = settings.output_format == "json"
    console = make_console(machine, settings.quiet, settings.color)
    work = ledger_run(selectors, replace(settings, quiet=True), console, brief=True)
    found = [] if work.run.interrupted else changes(work)
    violated, false = ([], []) if work.run.interrupted else violations(work, found)
    unfinished = work.models.unfinished()
    failing = [*violated, *condensed(found, repair_commands(work), false, not unfinished), *unfinished]
    news = [c.message for c in found if not c.fails]
    code = exit_of(work, found, settings.strict)
    transcript = transcript_of(work.run, work.project, settings, code)
    with_failures = replace(transcript, diagnostics=(*transcript.diagnostics, *failing))
    keep_record(with_failures, settings, console)
    if machine:
        from tlaverify.frontends.cli.ledger_run import ledger_document
        from tlaverify.frontends.cli.reply import reply
        from tlaverify.report.document import diagnostic_object

        def as_json(changes: Iterable[Change]) -> list[dict[str, Any]]:
            return [{"name": c.name, **diagnostic_object(diagnostic_of(c))} for c in changes]

        outcome = "interrupted" if work.run.interrupted else _outcome(found, violated, unfinished)
        listed = {
            "outcome": "failed" if code and outcome == "passed" else outcome,
            "violations": [diagnostic_object(d) for d in violated],
            "regressions": as_json(c for c in found if c.regression),
            "restated": as_json(c for c in found if c.restated),
            "changes": [{"name": c.name, "message": c.message} for c in found if not c.fails],
        }
        return reply(ledger_document("ledger-check", work, transcript, failing, listed))
    if settings.output_format == "github":
        from tlaverify.report.github import workflow_commands

        if failing:
            console.document(workflow_commands(failing))
    for text in console.rendered(failing):
        console.text(text)
    if all_changes:
        console.lines(news)
    elif news and not settings.quiet:
        console.text(f"{plural(len(news), 'other change')}, none of them a regression: verify ledger diff")
    if work.run.results:
        console.text(summary_line(transcript.summary, transcript.modules))
        console.lines(tested_lines(transcript))
    if work.run.interrupted:
        console.text("interrupted: nothing is said about what was not finished")
    elif code is Exit.INTERNAL:
        console.text("an internal error occurred: do not rely on these results")
    else:
        console.lines(_verdict_lines(work, found, _outcome(found, violated, unfinished)))
    return code


def _outcome(
    found: Sequence[Change], violated: Sequence[Diagnostic], unfinished: Sequence[Diagnostic]
) -> str:
    """What has happened, as the word in JSON."""
    from tlaverify.check.ledger.outcomes import needs_repair

    if violated:
        return "false"
    if any(map(needs_repair, found)):
        return "needs repair"
    if any(c.regression for c in found):
        return "regressed"
    if unfinished:
        return "unfinished"
    return "restated" if any(c.restated for c in found) else "passed"


def _verdict_lines(work: LedgerRun, found: Sequence[Change], outcome: str) -> Iterator[str]:
    """The state of the models, and the result of the comparison."""
    from tlaverify.check.ledger.outcomes import NEEDS_REPAIR, RESTATED
    from tlaverify.frontends.cli.ledger_run import open_theorems
    from tlaverify.kernel.words import plural

    against = plural(len(work.listed) + len(work.models.listed), "ledger")
    worse, unproved = sum(c.regression for c in found), open_theorems(work)
    yield from work.models.summary()
    if not worse and unproved:
        more = ", ..." if len(unproved) > _MAX_NAMED else ""
        names = ", ".join(unproved[:_MAX_NAMED])
        yield f"{plural(len(unproved), 'theorem')} not proved, as the ledgers say: {names}{more}"
    if outcome == "false":
        yield "a property is false: the specification needs a fix, not the proof"
    elif outcome == "needs repair":
        yield f"{NEEDS_REPAIR}: verify repair"
    elif outcome == "regressed":
        yield f"{plural(worse, 'regression')} against {against}"
    elif outcome == "unfinished":
        yield "an unfinished test does not count as passed"
    elif outcome == "restated":
        yield f"{'a meaning has changed' if unproved else RESTATED}: verify ledger update accepts that"
    elif not found:
        yield f"nothing differs from {against}"


_MAX_NAMED: Final = 5
