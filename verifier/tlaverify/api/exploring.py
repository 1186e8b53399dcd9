"""Explore TLC models without searching for proofs, as ``verify check`` does."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from tlaverify.check.ledger.coverage import CheckOutcome, ConfiguredModel, models_exit, theorems_of
from tlaverify.check.ledger.outcomes import unfinished_diagnostic
from tlaverify.check.ledger.violations import violation_diagnostic
from tlaverify.check.session.exits import Exit, refusal_exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.project import Project
from tlaverify.check.session.results import Run
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.models.modelcheck.decision import contradiction
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord


@dataclass(frozen=True, slots=True)
class ExploredModel:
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
        return shown_path(str(self.file))

    @property
    def exit_code(self) -> Exit:
        """The exit code of what is known.  It is never 0 after an interruption."""
        if self.problems:
            return refusal_exit(self.problems)
        code = models_exit(self.outcomes)
        return Exit.INCOMPLETE if self.interrupted and code is Exit.PROVED else code

    @property
    def failures(self) -> list[Diagnostic]:
        """An error for each violation, or else one for the unfinished checks."""
        if violated := [o for o in self.outcomes if o.verdict == "violated"]:
            defects = (contradiction(o.check) for o in violated if o.decision.contradictory)
            return [*(violation_diagnostic(o, {}, known=False) for o in violated), *defects]
        if self.model is None:
            message = f"{self.name} was not checked, because the run was interrupted"
            return [Diagnostic("unfinished", message)] if self.interrupted else []
        if unfinished := [o for o in self.outcomes if o.verdict == "unfinished"]:
            return [unfinished_diagnostic(self.name, unfinished, Annotation(self.model.model.place))]
        return []


def read_model(
    file: Path,
    project: Project,
    roots: Sequence[Path],
    resources: Resources,
    overrides: ModelRecord = NO_OVERRIDES,
) -> ConfiguredModel:
    """Read a model with the roots of a module beside it, or else with ``roots``.  Raises DiagnosticError."""
    folder = Path(os.path.realpath(overrides.module or file)).parent
    beside = (m.roots for m in project.modules if Path(os.path.realpath(m.path)).parent == folder)
    return ConfiguredModel(project.workspace(), file, next(beside, roots), resources, overrides=overrides)


def explore_models(
    records: Sequence[ModelRecord],
    project: Project,
    run: Run,
    roots: Sequence[Path],
    max_states: int,
    status: Callable[[str], None] = lambda _: None,
    *,
    resources: Resources = ONE_PROCESS,
) -> Iterator[ExploredModel]:
    """Explore the models one after the other.  The proved theorems of the run may cover their checks.

    records  what the command line says of each model.
    status  is called with a line about the progress.

    After Ctrl-C, each remaining model still gets a result, which says that it is not checked.
    """
    interrupted, theorems = run.interrupted, None
    for record in records:
        file = record.config
        assert file is not None
        result, model = ExploredModel(file, interrupted=True), None
        try:
            if not interrupted:
                status(f"reading {result.name}")
                theorems = theorems_of(project, run) if theorems is None else theorems
                model = read_model(file, project, roots, resources, record)
                result = ExploredModel(file, model, tuple(model.outcomes(theorems, max_states, status)))
        except DiagnosticError as error:
            result = ExploredModel(file, problems=tuple(error.diagnostics))
        except KeyboardInterrupt:
            interrupted = True
            if model is not None and model.is_opened:
                result = ExploredModel(file, model, tuple(model.outcomes_so_far()), interrupted=True)
        yield result
