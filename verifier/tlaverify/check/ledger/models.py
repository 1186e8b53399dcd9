"""Create the ledger of a TLC model, and compare it with the committed one."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.ledger.compare import ACCEPT, MAX_NAMED, Change, changed_definitions
from tlaverify.check.ledger.coverage import CheckOutcome, ConfiguredModel
from tlaverify.check.ledger.model import CheckLine, DefinitionPiece, ModelLedger, SettingLine
from tlaverify.check.ledger.pieces import mark_changes
from tlaverify.check.ledger.record import natural, record_specification, relative_path
from tlaverify.check.session.files import shown_path
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Term, conjunction, ref
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.semantics.translations import STALE, translation_warnings
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.modelcheck.results import ASSUMPTIONS
from tlaverify.models.states.tlc.project import record_of

_ASSUME: Final = "ASSUME "
_LIMITS: Final = {
    "constraints": "CONSTRAINT",
    "action_constraints": "ACTION_CONSTRAINT",
    "symmetry": "SYMMETRY",
    "view": "VIEW",
}


class RecordedModel(Struct, frozen=True):
    """The ledger of a model in a run, with the outcomes of its checks and the places of its entries."""

    model: ConfiguredModel
    ledger: ModelLedger
    outcomes: tuple[CheckOutcome, ...]
    places: Mapping[str, Place]
    pieces: Mapping[str, Sequence[DefinitionPiece]]

    @property
    def name(self) -> str:
        return shown_path(self.model.file)


def record_model(model: ConfiguredModel, outcomes: Sequence[CheckOutcome], folder: Path) -> RecordedModel:
    """The ledger of a model; ``folder`` has the ledgers.  Raises ValueError as ``relative_path`` does."""
    module = model.model.module

    def digest(term: Term | None) -> str:
        return "" if term is None else statement_digest(term, module.definitions.get)

    checks = {}
    for outcome in (o for o in outcomes if o.check in model.checks):
        formula, theorem = outcome.check.formula, outcome.theorem
        formula = None if formula is None else model.formula(outcome.check) or formula
        if outcome.check == ASSUMPTIONS:
            formula = conjunction(model.system.assumed)
        name = outcome.check.name
        if name in checks:
            name += " (PROPERTY)"
        checks[name] = CheckLine(
            name, digest(formula), outcome.verdict, "" if theorem is None else theorem.id
        )
    stated = record_specification(module, model.model.program)
    settings = [SettingLine("SPECIFICATION", digest(model.system.specification)), *list_settings(model.model)]
    settings += _record_settings(model, folder)
    settings += (SettingLine(f"{_ASSUME}{a.assumption}", a.statement) for a in stated.ledger.assumptions)
    ledger = ModelLedger(
        module.name,
        relative_path(model.file, folder),
        tuple(sorted(settings, key=lambda s: natural(s.setting))),
        stated.ledger.definitions,
        tuple(sorted(checks.values(), key=lambda c: natural(c.check))),
    )
    return RecordedModel(model, ledger, tuple(outcomes), stated.places, stated.pieces)


def model_assumptions(ledger: ModelLedger) -> list[tuple[str, str]]:
    """The name and the digest of each assumption that the model's ledger lists."""
    stated = (s for s in ledger.settings if s.setting.startswith(_ASSUME))
    return [(s.setting.removeprefix(_ASSUME), s.value) for s in stated]


def _record_settings(model: ConfiguredModel, folder: Path) -> Iterator[SettingLine]:
    """The parts of the model's record that show neither in its constants nor in its checks."""
    record = model.model.record
    if record.module is not None and record_of(model.file).module is not None:
        yield SettingLine("MODULE", relative_path(record.module, folder))
    for name, folders in (("INCLUDE", record.include), ("DATA", record.data), ("WRITABLE", record.writable)):
        if folders:
            yield SettingLine(name, ", ".join(relative_path(one, folder) for one in folders))
    yield from (SettingLine(f"ENVIRONMENT {name}", value) for name, value in record.environment)
    if record.expect_violation:
        yield SettingLine("EXPECTED VIOLATION", record.expect_violation)
    for warning in translation_warnings(model.model.program):
        if warning.code == STALE:
            yield SettingLine(f"EDITED TRANSLATION {Path(warning.annotations[0].place.path).stem}", "allowed")


def list_settings(model: TlcModel) -> Iterator[SettingLine]:
    """The constants, replacements and limits of the configuration."""
    configuration, module = model.configuration, model.module

    def meaning(name: str) -> str:
        entry = module.scope.lookup(name)
        if not isinstance(entry, Defined):
            return name
        definition = entry.definition
        return statement_digest(
            definition.operator if definition.params else ref(definition.symbol), module.definitions.get
        )

    yield from (SettingLine(f"CONSTANT {name}", show_value(v)) for name, v in configuration.values.items())
    yield from (
        SettingLine(f"CONSTANT {name} <-", meaning(new)) for name, new in configuration.replaced.items()
    )
    for name, cases in configuration.cases.items():
        text = ", ".join(f"{show_value(arguments)}: {show_value(value)}" for arguments, value in cases)
        yield SettingLine(f"CONSTANT {name}(...)", text)
    for section, keyword in _LIMITS.items():
        yield from (
            SettingLine(f"{keyword} {n}", meaning(n)) for n in dict.fromkeys(configuration.named(section))
        )


def compare_models(old: ModelLedger | None, now: RecordedModel) -> Iterator[Change]:
    """The changes of a model's meaning, and of the ways in which its checks are established."""
    name, place, new = now.name, now.model.model.place, now.ledger
    if old is None:
        yield Change("ledger-model", name, f"the model {name} is new", (), place, hints=(ACCEPT,))
        return
    changed = changed_definitions(old, new)
    found = [] if old.module == new.module else [f"its module is {new.module}, was {old.module}"]
    before, after = ({s.setting: s.value for s in ledger.settings} for ledger in (old, new))
    for setting in (s for s in before | after if before.get(s) != after.get(s)):
        if setting not in before:
            found.append(f"{setting} is new")
        elif setting not in after:
            found.append(f"{setting} is gone")
        elif setting.startswith("CONSTANT") and not setting.endswith("<-"):
            found.append(f"{setting} is {after[setting]}, was {before[setting]}")
        else:
            found.append(f"{setting} has changed")
    listed, checks = ({c.check: c for c in ledger.checks} for ledger in (old, new))
    obstacles = {o.check.name: o.obstacle for o in now.outcomes}
    found += (f"the check `{check}` is gone" for check in listed if check not in checks)
    for check, line in checks.items():
        if check not in listed:
            found.append(f"the check `{check}` is new, and {line.verdict}")
        elif listed[check].statement != line.statement:
            found.append(f"the check `{check}` has changed, and is {line.verdict}")
        elif listed[check].verdict == "proved" != line.verdict:
            found.append(
                f"the check `{check}` is {line.verdict}, was proved. {obstacles.get(check, '')}".rstrip(". ")
            )
        elif listed[check] != line:
            yield Change(
                "", name, f"{name}: the check `{check}` is {line.verdict}, was {listed[check].verdict}"
            )
    if found:
        lines = found if len(found) <= 2 * MAX_NAMED else [*found[: 2 * MAX_NAMED], "and more"]
        notes = (*lines, *([f"changed definitions: {', '.join(changed[:MAX_NAMED])}"] if changed else ()))
        cause = next(iter(mark_changes(changed, old.definitions, now.places, now.pieces).values()), None)
        message = f"the model {name} differs from its entry in the ledger"
        yield Change(
            "ledger-model", name, message, notes, None if cause else place, cause=cause, hints=(ACCEPT,)
        )
