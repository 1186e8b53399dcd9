"""``verify ledger update``: write new ledgers."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from tlaverify.frontends.cli.flags import with_flags
from tlaverify.frontends.cli.ledger_flags import PATHS, UpdateFlags, gate_settings, refuse_keywords

if TYPE_CHECKING:
    from tlaverify.frontends.cli.config import Settings
    from tlaverify.frontends.cli.ledger_run import LedgerRun
    from tlaverify.kernel.diagnostic import Diagnostic

_VERBS: Final = {
    "written": "wrote",
    "unchanged": "unchanged:",
    "not written": "not written:",
    "removed": "removed",
}
_Tell = Callable[[Path, str, str], None]
"""Reports a ledger's file, what was done to it (a key of ``_VERBS``), and the rest of the line."""


def ledger_update(selectors: Sequence[str], flags: UpdateFlags) -> int:
    """Prove the modules, check the TLC models, and write their ledgers; remove those of deleted files.

    If the run is worse than a ledger, nothing is written and the exit code is 13, unless
    --accept-regressions is given.  Otherwise the exit code is that of verify all: a ledger can list unproved
    theorems.
    """
    from tlaverify.check.ledger.files import ledger_file, write_hints, write_ledger
    from tlaverify.check.ledger.outcomes import condensed
    from tlaverify.check.ledger.record import relative_path
    from tlaverify.check.session.exits import Exit, exit_code, first_of
    from tlaverify.check.session.files import shown_path
    from tlaverify.frontends.cli.config import UsageProblem
    from tlaverify.frontends.cli.console import make_console
    from tlaverify.frontends.cli.last_run import keep_record, transcript_of
    from tlaverify.frontends.cli.ledger_run import (
        ledger_document,
        ledger_run,
        models_exit,
        recorded,
        regressions,
        repair_commands,
        violations,
    )
    from tlaverify.frontends.cli.reply import reply
    from tlaverify.frontends.cli.suggest_infer import without_theorems
    from tlaverify.kernel.words import plural
    from tlaverify.report.confirmed import tested_lines
    from tlaverify.report.document import diagnostic_object
    from tlaverify.report.tree import summary_line

    settings = gate_settings(flags)
    refuse_keywords(flags, ("text", "json"), settings.output_format)
    console = make_console(settings.output_format == "json", settings.quiet, settings.color)
    work = ledger_run(selectors, settings, console, thorough=flags.accept_regressions)
    newer = {one.file.name: one for one in work.listed if one.problem is not None and one.problem.newer}
    code = exit_code(work.run, work.project)
    if code is Exit.NOTHING and work.models and not work.project.unmatched:
        code = Exit.PROVED
    code = first_of([code, models_exit(work)])
    transcript = transcript_of(work.run, work.project, settings, code)
    keep_record(transcript, settings, console)
    files: list[dict[str, str]] = []

    def tell(file: Path, action: str, details: str) -> None:
        files.append({"path": shown_path(str(file)), "action": action})
        console.text(f"{_VERBS[action]} {shown_path(str(file))}{details}")

    def answer(refusals: Sequence[Diagnostic]) -> None:
        if console.machine:  # ``files`` is filled later, before the document is printed
            own = {"files": files, "refusals": [diagnostic_object(d) for d in refusals]}
            reply(ledger_document("ledger-update", work, transcript, refusals, own))

    answer(())
    figures = work.run.summary()
    proofs = [summary_line(figures, work.run.modules)] if work.run.results else []
    console.lines([*proofs, *tested_lines(transcript), *work.models.summary()] or ["nothing was checked"])
    for command in () if work.project.unreadable else without_theorems(work.project.modules):
        console.text(f"hint: {command}")
    if code in (Exit.INTERRUPTED, Exit.INTERNAL):
        if code is Exit.INTERNAL:
            console.lines(console.rendered(violations(work, ())[0]))
        console.text("no ledger was written")
        return code
    worse = regressions(work)
    violated, false = violations(work, () if flags.accept_regressions else worse)
    console.lines(console.rendered([*violated, *work.models.unfinished()]))
    if not flags.accept_regressions and (worse or violated):
        lost = list(condensed(worse, repair_commands(work), false))
        answer([*violated, *lost])
        console.lines(console.rendered(lost))
        why = "a property is false" if violated else plural(len(worse), "regression")
        what = "fix the specification" if violated else "mend the proofs"
        console.text(f"no ledger was written: {why}")
        console.text(f"hint: {what}; only --accept-regressions records a ledger that promises less")
        return first_of([code, Exit.REGRESSED])
    if settings.hints and work.run.results and not settings.quiet:
        console.text("finding out what each proof needs, so that it is found faster next time")
    try:
        hints = _hints(work, settings)
    except KeyboardInterrupt:
        console.text("interrupted: no ledger was written")
        return Exit.INTERRUPTED
    refused = {relative_path(Path(m.path), work.folder): m.name for m in work.run.modules if m.refused}
    ledgers = [now.ledger for now in recorded(work) if now.ledger.path not in refused]
    for ledger in ledgers:
        one = newer.get(ledger_file(work.folder, ledger.module, ledger.path).name)
        if one is not None and one.problem is not None:
            raise UsageProblem(f"{shown_path(str(one.file))} {one.problem}", one.problem.hint)
    try:
        written = set()
        for ledger in ledgers:
            file = ledger_file(work.folder, ledger.module, ledger.path)
            written.add(file.name)
            did = "written" if write_ledger(file, ledger) else "unchanged"
            if settings.hints:
                write_hints(work.folder / f"{ledger.module}.hints", hints.get(ledger.module, ()))
            proved = sum(o.verdict == "proved" for o in ledger.obligations)
            count = plural(len(ledger.obligations), "obligation")
            tell(file, did, f": {count}, {proved} proved")
        for path, name in sorted(refused.items()):
            tell(ledger_file(work.folder, name, path), "not written", f", for proofs of {name} have errors")
        _remove_gone(work, written, tell)
        _write_models(work, tell)
    except OSError as error:
        raise UsageProblem(f"cannot write the ledgers: {error}", f"they stand in {work.folder}") from None
    return code


def _hints(work: LedgerRun, settings: Settings) -> dict[str, list[str]]:
    """The lines of the hint files, by module.  Raises KeyboardInterrupt."""
    from tlaverify.check.session.learning import learn_hints
    from tlaverify.frontends.cli.prove import options_of

    lines: dict[str, list[str]] = {}
    if settings.hints:
        options = options_of(replace(settings, confirm=False))
        for name, line in learn_hints(work.project.obligations, work.run.results, options).items():
            lines.setdefault(name.partition("!")[0], []).append(line)
    return lines


def _write_models(work: LedgerRun, tell: _Tell) -> None:
    """Write the ledgers of the TLC models, and remove those of models that are gone."""
    from tlaverify.check.ledger.files import model_ledger_file, write_ledger
    from tlaverify.kernel.words import plural

    for file, _ in work.models.gone:
        file.unlink()
        tell(file, "removed", ": its model is gone")
    for model in work.models.recorded.values():
        file, checks = model_ledger_file(work.folder, model.ledger), model.ledger.checks
        did = "written" if write_ledger(file, model.ledger) else "unchanged"
        proved = sum(check.verdict == "proved" for check in checks)
        tell(file, did, f": {plural(len(checks), 'check')}, {proved} proved")


def _remove_gone(work: LedgerRun, written: set[str], tell: _Tell) -> None:
    """Remove the ledgers of modules whose files no longer exist."""
    for one in work.missing:
        if one.module is not None and not one.module.exists() and one.file.name not in written:
            one.file.unlink()
            one.file.with_suffix(".hints").unlink(missing_ok=True)
            tell(one.file, "removed", ": its module is gone")


command = with_flags(UpdateFlags, ledger_update, *PATHS)
