"""``verify inductive MODULE``: check a candidate invariant for each of its conjuncts and each action."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tlaverify.api.induction import InductiveResult, inductive
from tlaverify.api.job import Job
from tlaverify.api.settings import Settings
from tlaverify.check.session.caching import user_cache_folder
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.module_files import check_module_name
from tlaverify.check.session.usage import UsageProblem, usage_problems
from tlaverify.frontends.cli.config import find_configuration, read_settings
from tlaverify.frontends.cli.flags import ModelFlags, SearchFlags, option, switch
from tlaverify.frontends.cli.output.console import Console, open_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.signals import final_exit, reporting
from tlaverify.induction.table.table import Cell, InductionTable, LiveCells
from tlaverify.induction.table.written.target import ProofTarget
from tlaverify.kernel.structs import replace
from tlaverify.report.document import Document, to_json
from tlaverify.report.inductive.text import (
    MAX_DETAILS,
    cell_lines,
    live_lines,
    next_step_lines,
    table_text,
    written_lines,
)
lazy from tlaverify.api.configurations import configured_checks
lazy from tlaverify.api.documents.inductive import inductive_document
lazy from tlaverify.api.table_entry import add_entry, find_obstacle
lazy from tlaverify.frontends.cli.output.reports import write_text
lazy from tlaverify.report.inductive.page import table_page

_WIDTH: Final = 96
_REPORTS: Final = (".html", ".json")


@dataclass(frozen=True, slots=True)
class InductiveFlags(ModelFlags, SearchFlags):
    """The flags of ``verify inductive``."""

    UNLISTED = ("keywords", "expect_violation")

    invariant: list[str] | None = option(
        "NAME",
        "A state predicate; may be repeated (default: the configuration's invariants).",
        "--invariant --property -p --inv",
    )
    lemma: list[str] | None = option(
        "FORMULA", "A further conjunct, optionally as 'Name == formula'; may be repeated."
    )
    spec: str | None = option("NAME", "The specification (default: detected).")
    assume: list[str] | None = option("FORMULA", "An additional assumption; may be repeated.")
    fixed_constants: bool = switch("Decide the cells only for the model's constants.")
    only: list[str] | None = option("ROW/ACTION", "Check only this row, action or cell; may be repeated.")
    write: Path | None = option(
        "[FILE]", "Write the proof, with a LEMMA for each open cell (default: MODULEInductive.tla)."
    )
    records: bool = switch("Add the invariant to the settings, for the gate to check.", "--record")
    reports: list[Path] | None = option(
        "FILE", "Write the table as .html or .json too; may be repeated.", "--report"
    )
    verbose: bool = switch("Explain every open cell, not only the first three.", "--verbose -v")
    max_states: int | None = option(
        "N", "Explore this many states (default: 5,000, or a million once all cells are proved)."
    )


def verify_inductive(selectors: Sequence[str], flags: InductiveFlags) -> int:
    """Check a candidate invariant: a proof or a counterexample for each conjunct and each action."""
    settings = read_settings(flags.settings())
    console = open_console(settings, "text", "json")
    file, target = _checked_files(selectors, flags)
    proof_file = None if target is None else ProofTarget.read(target)
    cells: LiveCells = {}
    columns: list[str] = []
    job = Job(
        replace(settings.make_options(), fail_fast=False),
        settings.roots,
        on_progress=lambda line: console.status(line, live_lines(cells, columns)),
    )
    printed: list[str] = []

    def set_columns(names: Sequence[str]) -> None:
        columns[:] = names

    def print_counterexample(cell: Cell) -> None:
        if flags.verbose or len(printed) < MAX_DETAILS:
            printed.append(cell.name)
            console.lines([*cell_lines(cell, console.width or _WIDTH, flags.verbose), ""])

    with console.during(""), usage_problems():
        result = inductive(
            file,
            flags.invariant or (),
            flags.lemma or (),
            specification=flags.spec or "",
            assume=flags.assume or (),
            configuration=flags.config,
            overrides=flags.record(),
            max_states=flags.max_states,
            cache=(settings.cache_dir or user_cache_folder()) if settings.cache else None,
            proof_file=target,
            on_columns=set_columns,
            on_cells=cells.update,
            on_counterexample=print_counterexample,
            fixed_constants=flags.fixed_constants,
            only=flags.only or (),
            fail_fast=bool(flags.fail_fast),
            narrows_all=flags.verbose,
            job=job,
        )
    with reporting():
        console.diagnostics(result.diagnostics)
        if console.machine:
            reply(_describe(result, file, flags))  # it stays, even if a file cannot be written
        written = _print_and_write(result, proof_file, flags, console, printed)
        if result.table is not None and (flags.records or (result.holds and not (written or console.quiet))):
            _offer_entry(result.table, flags.records, settings, console)
        if console.machine:
            reply(_describe(result, file, flags, written))
        if flags.reports:
            _write_reports(flags.reports, result, _describe(result, file, flags, written))
    return final_exit(result.exit_code, [Exit.FAILED] if result.has_counterexample else [])


def _describe(
    result: InductiveResult, file: Path, flags: InductiveFlags, written: str | None = None
) -> Document:
    asked = [*(flags.invariant or ()), *(flags.lemma or ())] or configured_checks(file, flags.config)
    return inductive_document(result, asked, written)


def _checked_files(selectors: Sequence[str], flags: InductiveFlags) -> tuple[Path, Path | None]:
    """The module, and the file for its proof. Raises UsageProblem for flags that cannot be obeyed."""
    if len(selectors) != 1 or not selectors[0].endswith(".tla"):
        raise UsageProblem("name exactly one .tla file", "verify inductive specs/Lock.tla --invariant Inv")
    file, target = Path(selectors[0]), flags.write
    if not file.is_file():
        raise UsageProblem(f"{file}: no such file")
    if flags.fixed_constants and target is not None:
        raise UsageProblem("--fixed-constants gives no proof to write", "leave it out, or leave out --write")
    for report in flags.reports or ():
        if report.suffix.lower() not in _REPORTS:
            raise UsageProblem(
                f"--report {report}: unknown format", f"names end with {' or '.join(_REPORTS)}"
            )
    if target is not None and target.is_dir():
        target = (file.parent if target == Path() else target) / f"{file.stem}Inductive.tla"
    check_module_name(target, "--write")
    return file, target


def _print_and_write(
    result: InductiveResult,
    target: ProofTarget | None,
    flags: InductiveFlags,
    console: Console,
    printed: Sequence[str],
) -> str | None:
    """Print the table and write the proof. Returns the file that was written."""
    if (table := result.table) is None:
        if result.interrupted:
            console.lines(["interrupted before there was a result"])
        return None
    width = console.width or _WIDTH
    console.lines(table_text(table, width, flags.verbose, console.quiet, printed))
    text = table.proof or table.draft
    if target is None or text is None:
        console.lines(
            [f"{target.path} is not written, because the invariant is not proved"] if target else []
        )
        console.lines(next_step_lines(table, width))
        return None
    if table.proof is None and target.is_finished and (table.interrupted or flags.only or flags.fail_fast):
        console.lines([f"{target.path} keeps its finished proof, because this run has not tried all cells"])
        console.lines(next_step_lines(table, width))
        return None
    console.lines([*target.write(table), *written_lines(table, target.path, width)])
    return str(target.path)


def _offer_entry(table: InductionTable, is_wanted: bool, settings: Settings, console: Console) -> None:
    if is_wanted and not table.passes:  # the exit code belongs to the table
        console.text("the invariant is not recorded, because it does not pass")
    elif is_wanted:
        found = find_configuration(settings.base)
        file = found[0] if found else settings.base / "tlaverify.toml"
        with usage_problems():
            entry = add_entry(table, file)
        console.lines([f"added to {file.name}:", *(f"  {line}" for line in entry.splitlines())])
        console.text("verify ledger update records it for the gate")
    elif not find_obstacle(table):
        console.text("or add --record, and the gate repeats this check without a written proof")


def _write_reports(files: Sequence[Path], result: InductiveResult, document: Document) -> None:
    """Write the reports. If one fails, the earlier ones get that error and its exit code."""
    for number, file in enumerate(files):
        try:
            _write_report(file, result, document)
        except UsageProblem as problem:
            diagnostics = (*document.diagnostics, *problem.diagnostics)
            failed = replace(document, exit=Exit.USAGE, diagnostics=diagnostics)
            _write_reports(files[:number], result, failed)
            raise


def _write_report(file: Path, result: InductiveResult, document: Document) -> None:
    if file.suffix.lower() == ".json":
        write_text(file, to_json(document.as_object()))
    else:
        write_text(file, table_page(result.table, result.diagnostics))
