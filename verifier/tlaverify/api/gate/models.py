"""The TLC models of the gate: find them, establish their checks, and look for violations."""

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.api.accounting import left_out_models, selection_notes
from tlaverify.api.check_observer import GateObserver
from tlaverify.api.check_request import roots_beside
from tlaverify.api.configurations import configurations
from tlaverify.api.gate.inductive import InductiveSelection, check_inductive
from tlaverify.api.settings import Settings
from tlaverify.check.ledger.compare import ACCEPT, Change
from tlaverify.check.ledger.coverage import CheckOutcome, ConfiguredModel, theorems_of
from tlaverify.check.ledger.files import LedgerProblem, read_ledgers
from tlaverify.check.ledger.model import ModelLedger
from tlaverify.check.ledger.models import RecordedModel, compare_models, record_model
from tlaverify.check.ledger.outcomes import unfinished_diagnostic
from tlaverify.check.session.exits import Exit, exit_of, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.modules.find_model import resources_of
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.outcome.transcript import CheckTable
from tlaverify.check.session.selection.folders import is_inside
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import start_of
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import may_be_file, named_path
from tlaverify.models.states.tlc.find import module_for
lazy from tlaverify.report.answers.explored import explored_table

SKIP: Final = "if this model is not meant to be checked, add it to the skip_models setting"


class ModelSelection(Struct):
    """The selected TLC configurations with their ledgers, by ``named_path``, and later their results.

    damaged     the ledgers that cannot be read.
    unreadable  the errors of the configurations that cannot be read.
    left_out    the configurations that belong to the selected paths, but are not checked.
    inductive   the inductive invariants, which pass or fail along with the models.
    """

    files: dict[Path, Path] = field(default_factory=dict)
    listed: dict[Path, tuple[Path, ModelLedger]] = field(default_factory=dict)
    damaged: dict[Path, LedgerProblem] = field(default_factory=dict)
    unreadable: dict[Path, Diagnostic] = field(default_factory=dict)
    recorded: dict[Path, RecordedModel] = field(default_factory=dict)
    left_out: list[Path] = field(default_factory=list)
    inductive: InductiveSelection = field(default_factory=InductiveSelection)

    def __bool__(self) -> bool:
        return bool(self.files or self.listed or self.damaged or self.inductive)

    @property
    def has_results(self) -> bool:
        return bool(self.recorded or self.inductive.recorded)

    @property
    def provers(self) -> set[str]:
        """The modules whose theorems cover checks, according to the ledgers."""
        return {
            c.theorem.partition("!")[0] for _, old in self.listed.values() for c in old.checks if c.theorem
        }

    @property
    def gone(self) -> list[tuple[Path, ModelLedger]]:
        """The ledgers whose configurations no longer exist or are skipped, with their files."""
        return [pair for real, pair in self.listed.items() if real not in self.files]

    @property
    def exit_code(self) -> Exit:
        """The exit code for the checks.  No ledger excuses a violation or an unfinished test."""
        outcomes = [o for model in self.recorded.values() for o in model.outcomes]
        return first_of([exit_of(o.judgement for o in outcomes), self.inductive.exit_code])

    def with_verdict(self, verdict: str) -> Iterator[tuple[RecordedModel, list[CheckOutcome]]]:
        for model in self.recorded.values():
            if outcomes := [o for o in model.outcomes if o.verdict == verdict]:
                yield model, outcomes

    def changes(self) -> Iterator[Change]:
        yield from self.inductive.changes()
        for real, problem in self.unreadable.items():
            name = shown_path(real)
            place = next((a.place for a in problem.annotations), start_of(real))
            message = f"the model {name} cannot be read"
            hints = (*problem.hints, SKIP)
            yield Change("ledger-missing", name, message, (problem.message,), place, hints=hints)
        for real, now in self.recorded.items():
            yield from compare_models(self.listed[real][1] if real in self.listed else None, now)
        for file, old in self.gone:
            name = shown_path(file.parent.parent / old.path)
            notes = (f"its checks were: {', '.join(c.check for c in old.checks)}",)
            yield Change(
                "ledger-model", name, f"the model {name} is gone", notes, start_of(file), hints=(ACCEPT,)
            )

    def summary(self) -> list[str]:
        """One line that counts the checks by their verdicts; none without models."""
        counts = Counter(o.verdict for model in self.recorded.values() for o in model.outcomes)
        verdicts = (
            v for v in ("proved", "tested", "violated as expected", "violated", "unfinished") if counts[v]
        )
        parts = ", ".join(f"{counts[v]} {v}{' in all states' if v == 'tested' else ''}" for v in verdicts)
        head = f"{plural(len(self.recorded), 'model')}, {plural(counts.total(), 'check')}"
        models = (recorded.model for recorded in self.recorded.values())
        notes = selection_notes(self.left_out, [(m.file, m.guessed) for m in models if m.guessed])
        sentences = [f"{head}: {parts}"] if counts else []
        sentences += self.inductive.summary()
        sentences += (note.message for note in notes)
        return ["; ".join(sentences)] if sentences else []

    def tabulate(self, width: int) -> tuple[CheckTable, ...]:
        """The checks of each model and each inductive invariant, with traces of this width."""
        explored = (explored_table(m.name, m.model.system, m.outcomes, width) for m in self.recorded.values())
        return (*explored, *self.inductive.tables)

    def warnings(self) -> list[Diagnostic]:
        return [warning for recorded in self.recorded.values() for warning in recorded.model.warnings]

    def unfinished(self) -> list[Diagnostic]:
        """An error for each model with an unfinished test, unless a violation has ended it."""
        violated = {model.name for model, _ in self.with_verdict("violated")}
        return [
            unfinished_diagnostic(model.name, outcomes, Annotation(model.model.model.place))
            for model, outcomes in self.with_verdict("unfinished")
            if model.name not in violated
        ] + [failure for failure in self.inductive.failures if failure.code == "unfinished"]


def select_models(texts: Sequence[str], settings: Settings) -> ModelSelection:
    """The models in the paths; without paths, those in the configured ones and all that the ledgers list."""
    folder = settings.ledger_folder
    selection = ModelSelection(configurations(texts, settings.folders, settings.skip_models))
    ledgers, selection.damaged = read_ledgers(folder, ModelLedger)
    for file, ledger in ledgers.items():
        real = named_path(folder / ledger.path)
        paths = [*map(Path, texts)]
        is_selected = real in selection.files or is_inside(real, paths) or is_inside(module_for(real), paths)
        if not texts or is_selected:
            selection.listed[real] = file, ledger
            if may_be_file(real) and not is_inside(real, settings.skip_models):
                selection.files.setdefault(real, real)
    selection.left_out = left_out_models(texts, settings.folders, selection.files)
    return selection


def check_models(
    selection: ModelSelection, project: Project, run: Run, settings: Settings, observer: GateObserver
) -> None:
    """Cover and test each check of each model.  Raises KeyboardInterrupt."""
    theorems = theorems_of(project, run) if selection.files else []
    resources = resources_of(settings.jobs, settings.memory, settings.cluster)
    for real, file in selection.files.items():
        try:
            roots = roots_beside(file, project, settings.roots)
            model = ConfiguredModel(project.workspace(), file, roots, resources)
        except DiagnosticError as error:
            selection.unreadable[real] = error.diagnostics[0]
            continue
        with observer.watch_model(file):
            outcomes = model.outcomes(theorems, settings.state_limit, observer.on_status)
        selection.recorded[real] = record_model(model, outcomes, settings.ledger_folder)
        observer.warn(model.warnings)
    check_inductive(selection.inductive, settings, observer)
