"""The inductive invariants of the gate: find them in the settings, check them, and record their strength."""

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from msgspec import Struct, field

from tlaverify.api.check_observer import GateObserver
from tlaverify.api.job import Job
from tlaverify.api.settings import Settings
from tlaverify.api.tables import answer_table, describe_failure, find_tables, report_table
from tlaverify.check.ledger.compare import Change
from tlaverify.check.ledger.files import LedgerProblem, read_ledgers
from tlaverify.check.ledger.first_format import LIMIT, is_claim
from tlaverify.check.ledger.inductive import compare_inductive
from tlaverify.check.ledger.model import InductiveLedger, InductiveLine
from tlaverify.check.ledger.record import relative_path
from tlaverify.check.session.exits import Exit, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.transcript import CheckTable
from tlaverify.check.session.selection.folders import is_inside
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import start_of
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import may_be_file, named_path
from tlaverify.models.states.tlc.record import InductiveRecord
lazy from tlaverify.api.gate.claims import describe_claim
lazy from tlaverify.api.induction import InductiveResult
lazy from tlaverify.induction.table.table import InductionTable


class InductiveSelection(Struct):
    """The selected ``[[inductive]]`` tables, and by module their old and new ledgers.

    damaged   the ledgers that cannot be read.
    claims    by module and title, the answers in the terms of a ledger that records only claims.
    tables    the answers as the reports show them.
    failures  an error for each table that does not pass.  No ledger excuses it.
    """

    records: list[InductiveRecord] = field(default_factory=list)
    listed: dict[Path, tuple[Path, InductiveLedger]] = field(default_factory=dict)
    recorded: dict[Path, InductiveLedger] = field(default_factory=dict)
    damaged: dict[Path, LedgerProblem] = field(default_factory=dict)
    claims: dict[tuple[Path, str], InductiveLine] = field(default_factory=dict)
    tables: list[CheckTable] = field(default_factory=list)
    failures: list[Diagnostic] = field(default_factory=list)
    exit_code: Exit = Exit.PROVED

    def __bool__(self) -> bool:
        return bool(self.records or self.listed or self.damaged)

    def changes(self) -> Iterator[Change]:
        for module in dict.fromkeys((*self.listed, *self.recorded)):
            lines = self.recorded[module].checks if module in self.recorded else ()
            new = [self.claims.get((module, line.check), line) for line in lines]
            file = module if may_be_file(module) or module not in self.listed else self.listed[module][0]
            for change in compare_inductive(shown_path(module), self.list_lines(module), new):
                yield replace(change, place=start_of(file))

    def list_lines(self, module: Path) -> Sequence[InductiveLine]:
        """The entries in the module's ledger."""
        return self.listed[module][1].checks if module in self.listed else ()

    def summary(self) -> list[str]:
        words = {"holds": "for fixed constants", "bounded": "within bounds"}
        counts = Counter(line.strength for ledger in self.recorded.values() for line in ledger.checks)
        parts = ", ".join(f"{count} {words.get(strength, strength)}" for strength, count in counts.items())
        return [f"{plural(counts.total(), 'inductive check')}: {parts}"] if counts else []


def select_inductive(texts: Sequence[str], project: Project, settings: Settings) -> InductiveSelection:
    """The tables and ledgers about the selected modules; without paths, all of them."""
    selection, modules = InductiveSelection(), [module.path for module in project.modules]
    paths = [*map(Path, texts), *modules]
    ledgers, selection.damaged = read_ledgers(settings.ledger_folder, InductiveLedger)
    for file, ledger in ledgers.items():
        if is_inside(module := named_path(settings.ledger_folder / ledger.path), paths) or not texts:
            selection.listed[module] = file, ledger
    near = (settings.ledger_folder, *modules, *selection.listed)
    selection.records = find_tables(near, paths if texts else None)
    return selection


def check_inductive(selection: InductiveSelection, settings: Settings, observer: GateObserver) -> None:
    """Answer each table, without a cache.  Raises KeyboardInterrupt."""
    options = settings.make_options(parts=True)
    for record in selection.records:
        before = next((old for old in selection.list_lines(record.module) if old.check == record.title), None)
        with observer.watch_model(record.module):
            result = _answer_like(
                before, record, Job(options, settings.roots, on_progress=observer.on_status)
            )
        observer.warn(result.diagnostics)
        selection.exit_code = first_of([selection.exit_code, result.exit_code])
        selection.tables.append(report_table(record, result).table)
        if result.exit_code is Exit.PROVED and result.table is not None:
            line = InductiveLine(record.title, result.table.judgement.verdict.value, result.table.record)
            if before and is_claim(before):
                claim = describe_claim(record, result.table, line.strength)
                selection.claims[record.module, record.title] = claim
        else:
            line = InductiveLine(record.title, "failed")
            failure = describe_failure(record, result)
            if before and result.table is not None:
                failure = _with_lost_assumptions(failure, before, result.table)
            selection.failures.append(failure)
        empty = InductiveLedger(record.module.stem, relative_path(record.module, settings.ledger_folder))
        ledger = selection.recorded.get(record.module, empty)
        selection.recorded[record.module] = replace(ledger, checks=(*ledger.checks, line))


def _answer_like(before: InductiveLine | None, record: InductiveRecord, job: Job) -> InductiveResult:
    """A proof may use a switch that it does not need.  That must not weaken an answer for all values."""
    result = answer_table(record, job)
    switches = set(result.table.judgement.switches) if result.table and result.holds else set()
    if before is None or before.strength == "failed" or switches <= {part.name for part in before.question}:
        return result
    general = answer_table(record, job, keeps_switches=False)
    return general if general.holds else result


def _with_lost_assumptions(failure: Diagnostic, before: InductiveLine, table: InductionTable) -> Diagnostic:
    """Name what only the ledger's answer assumes.  An earlier version may have guessed it from a model."""
    assumed = {part.meaning for part in table.record}
    listed = (part for part in before.question if part.kind in ("assumption", LIMIT) and part.meaning)
    lost = [part.name.removeprefix("ASSUME ") for part in listed if part.meaning not in assumed]
    if not lost:
        return failure
    note = f"the answer in the ledger assumes {' and '.join(lost)}, but this table does not"
    hint = "a table guesses nothing from a TLC model: state that in an ASSUME, or with the setting assume"
    return replace(failure, notes=(*failure.notes, note), hints=(hint, *failure.hints))
