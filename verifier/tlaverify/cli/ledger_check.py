"""``verify ledger check``: compare the proofs with the ledgers, for CI.  The exit code is 13 after a
regression."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from tlaverify.cli.ledger_flags import CheckFlags, LedgerFlags, refuse_keywords

if TYPE_CHECKING:
    from tlaverify.ledger.compare import Change


def ledger_check(selectors: Sequence[str], flags: CheckFlags) -> int:
    """Prove everything afresh and compare it with the ledgers.

    Exit code 0 if nothing is worse than they list it, 13 if something is, or says something else.
    """
    return compare_with_ledgers(selectors, flags, all_changes=False)


def compare_with_ledgers(selectors: Sequence[str], flags: LedgerFlags, all_changes: bool) -> int:
    """Print how the modules differ from their ledgers; returns the exit code.

    all_changes  whether to print also the changes that are no regressions.
    """
    from tlaverify.cli.config import read_settings
    from tlaverify.cli.console import make_console
    from tlaverify.cli.last_run import keep_record, transcript_of
    from tlaverify.cli.ledger_run import changes, diagnostic_of, exit_of, ledger_run, open_theorems
    from tlaverify.report.tree import plural, summary_line

    settings = read_settings(flags.settings())
    refuse_keywords(flags, ("text", "json", "github"), settings.output_format)
    machine = settings.output_format == "json"
    console = make_console(machine, settings.quiet, settings.color)
    work = ledger_run(selectors, replace(settings, quiet=True), console)
    found = [] if work.run.interrupted else changes(work)
    failing = [diagnostic_of(c) for c in found if c.fails]
    news = [c.message for c in found if not c.fails]
    code = exit_of(work, found, settings.strict)
    transcript = transcript_of(work.run, work.project, settings, code)
    with_failures = replace(transcript, diagnostics=(*transcript.diagnostics, *failing))
    keep_record(with_failures, settings, console)
    if machine:
        from tlaverify.report.json_report import diagnostic_object, run_object, to_json

        def as_json(changes: Iterable[Change]) -> list[dict[str, Any]]:
            return [{"name": c.name, **diagnostic_object(diagnostic_of(c))} for c in changes]

        listed = {
            "regressions": as_json(c for c in found if c.regression),
            "restated": as_json(c for c in found if c.restated),
            "changes": [{"name": c.name, "message": c.message} for c in found if not c.fails],
        }
        console.document(to_json({**run_object(transcript), **listed, "exit": int(code)}))
        return code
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
    if work.run.interrupted:
        console.text("interrupted: nothing is said about what was not finished")
    console.lines(
        () if work.run.interrupted else _verdict_lines(found, open_theorems(work), len(work.listed))
    )
    return code


def _verdict_lines(found: Sequence[Change], unproved: Sequence[str], ledgers: int) -> Iterator[str]:
    """The result of the comparison, with a line for each kind of difference."""
    from tlaverify.report.tree import plural

    against = plural(ledgers, "ledger")
    worse, restated = sum(c.regression for c in found), [c.name for c in found if c.restated]
    if not worse and unproved:
        more = ", ..." if len(unproved) > _MAX_NAMED else ""
        names = ", ".join(unproved[:_MAX_NAMED])
        yield f"{plural(len(unproved), 'theorem')} not proved, as the ledgers say: {names}{more}"
    if restated:
        subject = f"{restated[0]} says" if len(restated) == 1 else f"{len(restated)} statements say"
        advice = "" if worse else ": verify ledger update accepts that"
        yield f"{subject} something else than the ledger lists{advice}"
    if worse:
        yield f"{plural(worse, 'regression')} against {against}"
    elif not found:
        yield f"nothing differs from {against}"


_MAX_NAMED: Final = 5
