"""The inductive invariants of the gate: find them in the settings, check them, and record their strength."""

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from msgspec import Struct, field

from tlaverify.api.check_observer import GateObserver
from tlaverify.api.job import Job
from tlaverify.api.settings import Settings
from tlaverify.api.tables import answer_table, describe_failure, find_tables
from tlaverify.check.ledger.compare import Change
from tlaverify.check.ledger.files import LedgerProblem, read_ledgers
from tlaverify.check.ledger.inductive import compare_inductive
from tlaverify.check.ledger.model import InductiveLedger, InductiveLine
from tlaverify.check.ledger.record import relative_path
from tlaverify.check.session.exits import Exit, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.selection.folders import is_inside
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import named_path
from tlaverify.models.states.tlc.record import InductiveRecord
lazy from tlaverify.induction.table.table import InductionTable


class InductiveSelection(Struct):
    """The selected ``[[inductive]]`` tables, and by module their old and new ledgers.

    damaged   the ledgers that cannot be read.
    failures  an error for each table that does not pass.  No ledger excuses it.
    """

    records: list[InductiveRecord] = field(default_factory=list)
    listed: dict[Path, tuple[Path, InductiveLedger]] = field(default_factory=dict)
    recorded: dict[Path, InductiveLedger] = field(default_factory=dict)
    damaged: dict[Path, LedgerProblem] = field(default_factory=dict)
    failures: list[Diagnostic] = field(default_factory=list)
    exit_code: Exit = Exit.PROVED

    def __bool__(self) -> bool:
        return bool(self.records or self.listed or self.damaged)

    def changes(self) -> Iterator[Change]:
        for module in dict.fromkeys((*self.listed, *self.recorded)):
            old = self.listed[module][1].checks if module in self.listed else ()
            new = self.recorded[module].checks if module in self.recorded else ()
            yield from compare_inductive(shown_path(module), old, new)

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
        with observer.watch_model(record.module):
            result = answer_table(record, Job(options, settings.roots, on_progress=observer.on_status))
        observer.warn(result.diagnostics)
        selection.exit_code = first_of([selection.exit_code, result.exit_code])
        if result.exit_code is Exit.PROVED and result.table is not None:
            line = InductiveLine(record.title, _name_strength(result.table), result.table.record)
        else:
            line = InductiveLine(record.title, "failed")
            selection.failures.append(describe_failure(record, result))
        empty = InductiveLedger(record.module.stem, relative_path(record.module, settings.ledger_folder))
        ledger = selection.recorded.get(record.module, empty)
        selection.recorded[record.module] = replace(ledger, checks=(*ledger.checks, line))


def _name_strength(table: InductionTable) -> str:
    if not table.scope.only_model:
        return "proved"
    return "bounded" if table.bounds else "holds"
