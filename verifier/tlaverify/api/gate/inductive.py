"""The inductive invariants of the gate: find them in the settings, check them, and record their strength."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING

from tlaverify.api.gate.settings import Gate, GateObserver
from tlaverify.api.job import Job
from tlaverify.check.ledger.compare import Change
from tlaverify.check.ledger.files import LedgerProblem, inductive_ledger_files, read_inductive_ledger
from tlaverify.check.ledger.inductive import compare_inductive
from tlaverify.check.ledger.model import InductiveLedger, InductiveLine
from tlaverify.check.ledger.models import list_settings
from tlaverify.check.ledger.record import relative_path
from tlaverify.check.session.exits import Exit, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.folders import is_inside
from tlaverify.check.session.project import Project
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.term import builtin, conjunction
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import named_path
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.models.evaluate.values import to_text
from tlaverify.models.states.tlc.project import settings_above
from tlaverify.models.states.tlc.record import InductiveRecord

if TYPE_CHECKING:
    from tlaverify.api.induction import InductiveResult
    from tlaverify.induction.table.table import InductionTable


@dataclass
class InductiveSelection:
    """The selected ``[[inductive]]`` tables, and by module their old and new ledgers.

    damaged   the changes for ledgers that cannot be read.
    failures  an error for each table that does not pass.  No ledger excuses it.
    """

    records: list[InductiveRecord] = field(default_factory=list)
    listed: dict[Path, tuple[Path, InductiveLedger]] = field(default_factory=dict)
    recorded: dict[Path, InductiveLedger] = field(default_factory=dict)
    damaged: list[Change] = field(default_factory=list)
    failures: list[Diagnostic] = field(default_factory=list)
    exit_code: Exit = Exit.PROVED

    def __bool__(self) -> bool:
        return bool(self.records or self.listed or self.damaged)

    def changes(self) -> Iterator[Change]:
        yield from self.damaged
        for module in dict.fromkeys((*self.listed, *self.recorded)):
            old = self.listed[module][1].checks if module in self.listed else ()
            new = self.recorded[module].checks if module in self.recorded else ()
            yield from compare_inductive(shown_path(str(module)), old, new)

    def summary(self) -> list[str]:
        words = {"holds": "for fixed constants", "bounded": "within bounds"}
        counts = Counter(line.strength for ledger in self.recorded.values() for line in ledger.checks)
        parts = ", ".join(f"{count} {words.get(strength, strength)}" for strength, count in counts.items())
        return [f"{plural(counts.total(), 'inductive check')}: {parts}"] if counts else []


def select_inductive(texts: Sequence[str], project: Project, gate: Gate) -> InductiveSelection:
    """The tables and ledgers about the selected modules; without paths, all of them."""
    selection, modules = InductiveSelection(), [module.path for module in project.modules]
    paths = [*map(Path, texts), *modules]
    for file in inductive_ledger_files(gate.ledger_folder):
        try:
            ledger = read_inductive_ledger(file)
        except LedgerProblem as problem:
            message = f"the ledger {shown_path(str(file))} {problem}"
            selection.damaged.append(Change("ledger", file.stem, message, hints=(problem.hint,)))
            continue
        if is_inside(module := named_path(gate.ledger_folder / ledger.path), paths) or not texts:
            selection.listed[module] = file, ledger
    files = (gate.ledger_folder, *modules, *selection.listed)
    records = (record for file in files for settings in settings_above(file) for record in settings.inductive)
    selection.records = [r for r in dict.fromkeys(records) if not texts or is_inside(r.module, paths)]
    if len({(record.module, record.title) for record in selection.records}) < len(selection.records):
        raise UsageProblem("two files of settings check the same invariants", "give each table its own name")
    return selection


def check_inductive(selection: InductiveSelection, gate: Gate, observer: GateObserver) -> None:
    """Answer each table, without a cache.  Raises KeyboardInterrupt."""
    for record in sorted(selection.records, key=lambda r: (r.module, r.title)):
        from tlaverify.api.induction import inductive

        with observer.watch_model(record.module) as progress:
            result = inductive(
                shown_path(str(record.module)),
                record.invariants,
                assume=record.assumed,
                configuration=record.model.config,
                overrides=record.model,
                fixed_constants=record.fixed_constants,
                may_guess=False,
                job=Job(replace(gate.options, fail_fast=False), gate.folders.roots, on_progress=progress),
            )
        if result.interrupted:
            raise KeyboardInterrupt
        observer.warn(result.diagnostics)
        selection.exit_code = first_of([selection.exit_code, result.exit_code])
        if result.exit_code is Exit.PROVED and result.table is not None:
            line = _record_table(record, result.table)
        else:
            line = InductiveLine(record.title, "", "failed")
            selection.failures.append(_describe_failure(record, result))
        empty = InductiveLedger(record.module.stem, relative_path(record.module, gate.ledger_folder))
        ledger = selection.recorded.get(record.module, empty)
        selection.recorded[record.module] = replace(ledger, checks=(*ledger.checks, line))


def _record_table(record: InductiveRecord, table: InductionTable) -> InductiveLine:
    subject, system = table.subject, table.subject.system
    formulas = [check.formula for check in sorted(subject.checks, key=lambda c: c.name) if check.formula]
    claim = builtin("=>", system.formula, builtin("[]", conjunction(formulas)))
    digest, names = statement_digest(claim, system.definitions.get), tuple(sorted(record.invariants))
    pairs = zip(table.assumptions, table.assumed_digests, strict=True)
    assumed = sorted({f"ASSUME {text} ({meaning})" for (_, text), meaning in pairs})
    if not table.only_model:
        return InductiveLine(record.title, digest, "proved", names, limits=tuple(assumed))
    constants = sorted(
        ", ".join(sorted(f"{symbol.name} = {to_text(value)}" for symbol, value in instance.constants.items()))
        for instance in table.constants.instances
    )
    if table.constants.unknowns:  # only the assumptions say which values they have
        constants = [f"{table.constants.describe()}: {'; '.join(assumed)}"]
    settings = () if subject.model is None else list_settings(subject.model)
    replaced = (f"{s.setting} {s.value}" for s in settings if s.setting.endswith(("<-", "(...)")))
    return InductiveLine(
        record.title,
        digest,
        "bounded" if table.bounds else "holds",
        names,
        constants=tuple(text or "the module as written" for text in constants),
        limits=tuple(sorted((*replaced, *table.bounds))),
    )


def _describe_failure(record: InductiveRecord, result: InductiveResult) -> Diagnostic:
    from tlaverify.report.inductive.words import command, summary

    message = f"the inductive check `{record.title}` of {shown_path(str(record.module))} does not pass"
    if (table := result.table) is None:
        return Diagnostic("unfinished", message, notes=tuple(d.message for d in result.diagnostics[:1]))
    code = "violated" if table.false_names else "unfinished"
    return Diagnostic(code, message, notes=(summary(table),), hints=(f"see the table: {command(table)}",))
