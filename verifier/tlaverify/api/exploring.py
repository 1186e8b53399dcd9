"""Explore TLC models without searching for proofs, and report them, as ``verify check`` does."""

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property, partial
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.api.check_request import CheckRequest, ModelTask
from tlaverify.api.model_cache import ModelReport, digest_values
from tlaverify.check.ledger.causes import Causes
from tlaverify.check.ledger.coverage import CheckOutcome, ConfiguredModel, SpecTheorem, theorems_of
from tlaverify.check.ledger.outcomes import unfinished_diagnostic
from tlaverify.check.ledger.violations import violation_diagnostic
from tlaverify.check.session.exits import Exit, exit_of, refusal_exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.modules.find_model import resources_of
from tlaverify.check.session.modules.snapshot import warnings_of_all
from tlaverify.check.session.modules.translations import judge_staleness
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.outcome.transcript import CheckTable
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.escapes import join_words
from tlaverify.language.semantics.files import DISK
from tlaverify.language.semantics.readings import ONE_FIXED_VALUE
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.modelcheck.checkpoints import CheckpointFile
from tlaverify.models.modelcheck.decision import contradiction
from tlaverify.models.modelcheck.exploration import Exploration, ExplorationListener
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.modelcheck.results import Check, Finding, Status
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
from tlaverify.report.answers.explored import explored_table
from tlaverify.report.answers.rows import model_rows
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.identity import program_identity
lazy from tlaverify.induction.finite.constants import list_initialised
lazy from tlaverify.induction.symbolic import SymbolicExploration

_REFUSALS: Final = {"stale-translation": "a translation is stale", "usage": "the request does not fit it"}


class ExploredModel(Struct, frozen=True):
    """What is known of the model in the configuration ``file``.

    model     None if it was not read, because of the ``problems`` or an interruption.
    outcomes  one for each check.
    """

    file: Path
    model: ConfiguredModel | None = None
    outcomes: tuple[CheckOutcome, ...] = ()
    problems: tuple[Diagnostic, ...] = ()
    interrupted: bool = False

    @property
    def name(self) -> str:
        record = self.model.model.record if self.model else NO_OVERRIDES
        values = () if record.is_example else record.initialised
        text = ", ".join(f"{name} = {show_value(value)}" for name, value in values)
        return shown_path(self.file) + (f" ({text})" if text else "")

    @property
    def exit_code(self) -> Exit:
        """The exit code of what is known.  It is never 0 after an interruption."""
        if self.problems:
            return refusal_exit(self.problems)
        code = exit_of(outcome.judgement for outcome in self.outcomes)
        return Exit.INCOMPLETE if self.interrupted and code is Exit.PROVED else code

    @property
    def is_reproducible(self) -> bool:
        """Whether another run on the same inputs would give this result, and have no other effect."""
        if self.model is None or self.interrupted or self.model.exploration.files.written:
            return False
        if (checker := self.model.exploration.checker) is not None and (
            checker.error or checker.out_of_memory
        ):
            return False
        # The cause may be a file's permissions, which no key covers.
        return all(outcome.finding.status is not Status.NOT_CHECKED for outcome in self.outcomes)

    @property
    def failures(self) -> list[Diagnostic]:
        """An error for each violation, or else one for the unfinished checks."""
        if violated := [o for o in self.outcomes if o.verdict == "violated"]:
            defects = (contradiction(o.check) for o in violated if o.decision.contradictory)
            return [*(violation_diagnostic(o, Causes(), known=False) for o in violated), *defects]
        if self.model is None:
            message = f"{self.name} was not checked, because the run was interrupted"
            return [Diagnostic("unfinished", message)] if self.interrupted else []
        if unfinished := [o for o in self.outcomes if o.verdict == "unfinished"]:
            return [unfinished_diagnostic(self.name, unfinished, Annotation(self.model.model.place))]
        return []


class ModelExplorer:
    """Explores models one after the other.  The proved theorems of the run may cover their checks.

    tell  gets the remarks about checkpoints.
    """

    def __init__(
        self,
        project: Project,
        run: Run,
        request: CheckRequest,
        tell: Callable[[Sequence[Diagnostic]], None],
        token: Cancellation | None = None,
    ) -> None:
        self._project, self._run, self._tell = project, run, tell
        self._task, self._checkpoints = request.task, request.checkpoints
        options = request.options
        resources = resources_of(options.jobs, options.memory, options.cluster)
        self._explorer: Callable[..., Exploration] = partial(
            Exploration, resources=resources, simulation=request.task.simulation
        )
        if (depth := request.task.symbolic_depth) is not None:
            self._explorer = partial(SymbolicExploration, depth=depth, options=options, token=token)

    @cached_property
    def _theorems(self) -> list[SpecTheorem]:
        return theorems_of(self._project, self._run)

    def _checkpoint_file(self, model: TlcModel, config_state: str) -> CheckpointFile | None:
        """Each record and task has its own file, so that a quick look does not end a long run."""
        if self._checkpoints is None or not (program := program_identity()):
            return None
        name = digest_values(Path.cwd(), model.record, self._task)
        texts = sorted(model.program.states.items())
        return CheckpointFile(
            self._checkpoints / name[:32], digest_values(name, program, config_state, texts)
        )

    def initialise(self, record: ModelRecord, roots: Sequence[Path]) -> list[ModelRecord]:
        """The records for the choices of constants that ``--cinit`` allows.  Raises DiagnosticError."""
        assert record.config is not None
        model = ConfiguredModel(self._project.workspace(), record.config, roots, overrides=record).model
        return list_initialised(model, record)

    def explore(
        self, record: ModelRecord, roots: Sequence[Path], listener: ExplorationListener
    ) -> ExploredModel:
        """``record`` comes from the command line.  After Ctrl-C, the result has what is known."""
        file, task, model = record.config, self._task, None
        assert file is not None

        def violated(check: Check, finding: Finding) -> None:
            if model is not None and not model.model.must_violate(check):
                listener.violated(check, finding)

        try:
            listener.status(f"reading {shown_path(file)}")
            config_state = DISK.state(file)
            model = ConfiguredModel(
                self._project.workspace(),
                file,
                roots,
                overrides=record,
                reach=task.reach,
                explorer=self._explorer,
            )
            if checkpoint := self._checkpoint_file(model.model, config_state):
                self._tell(model.resume(checkpoint, ExplorationListener(violated, listener.status)))
            outcomes = model.outcomes(
                self._theorems, task.max_states, listener.status, fail_fast=task.fail_fast, violated=violated
            )
        except DiagnosticError as error:
            return ExploredModel(file, problems=tuple(error.diagnostics))
        except KeyboardInterrupt:
            if model is None or not model.is_opened:
                return ExploredModel(file, interrupted=True)
            return ExploredModel(file, model, tuple(model.outcomes_so_far()), interrupted=True)
        if checkpoint and not model.exploration.coverage.out_of_memory:
            checkpoint.remove()
        return ExploredModel(file, model, tuple(outcomes))


def report_model(result: ExploredModel, task: ModelTask, width: int) -> ModelReport:
    model, table, remarks = result.model, CheckTable(result.name), result.problems
    if model is not None:
        table = explored_table(result.name, model.system, result.outcomes, width)
        of_text = map(judge_staleness, warnings_of_all(model.model.program))
        remarks = (*(d for d in of_text if d.severity != "error"), *model.warnings)
    if task.symbolic_depth is not None:
        remarks = tuple(d for d in remarks if not d.message.endswith(ONE_FIXED_VALUE))
    return ModelReport(
        table,
        tuple(_model_lines(result, table, task, width)),
        remarks,
        tuple(result.failures),
        int(result.exit_code),
        files=(str(result.file), *sorted(model.files)) if model else (),
        guessed=str(model.guessed) if model and model.guessed else "",
    )


def _model_lines(result: ExploredModel, table: CheckTable, task: ModelTask, width: int) -> Iterator[str]:
    """The table, and what to do about unfinished checks."""
    if result.model is None:
        reasons = (_REFUSALS[problem.code] for problem in result.problems if problem.code in _REFUSALS)
        reason = next(reasons, "it cannot be read")
        yield f"{table.title}: not checked" + ("" if result.interrupted else f", because {reason}")
        return
    record = result.model.model.record
    flags = [*record.flags(), *(word for name in record.properties for word in ("-p", name))]
    if (simulation := task.simulation) is not None:
        flags += (
            f"--simulate --runs {simulation.runs} --depth {simulation.depth} --seed {simulation.seed}".split()
        )
    if task.symbolic_depth is not None:
        flags += ("--symbolic", "--depth", str(task.symbolic_depth))
    yield f"{table.title} {join_words(flags)}".rstrip() + (" (interrupted)" if result.interrupted else "")
    rows, findings = [(row.name, row.summary) for row in table.rows], [o.finding for o in result.outcomes]
    yield from model_rows(rows, findings, result.model.model.module, width)
    if not result.interrupted:
        yield from (f"hint: {hint}" for d in result.failures if d.code == "unfinished" for hint in d.hints)
