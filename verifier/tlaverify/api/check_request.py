"""How proofs and models are to be checked, and who is told about the progress."""

from __future__ import annotations

from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from tlaverify.api.model_task import ModelTask
from tlaverify.check.session.project import Project
from tlaverify.check.session.run import Observer
from tlaverify.solvers.schedule.options import Options

if TYPE_CHECKING:
    from tlaverify.api.exploring import ExploredModel
    from tlaverify.api.model_cache import ModelReport
    from tlaverify.models.modelcheck.results import Check, Finding


@dataclass(frozen=True, slots=True)
class CheckRequest:
    """``options`` are for the solvers; the explorations use their jobs, memory and cluster.

    confirm        whether another solver or encoding proves each obligation again.
    confirm_tlapm  whether tlapm does.
    strict         whether an unconfirmed proof counts as incomplete.
    advise         whether to look for missing citations and false theorems.
    reuse_models   whether the cache may answer a model.  It knows only saved texts, and keeps no states.
    checkpoints    the folder for those of long explorations; None for none.
    width          the width of the tables and traces of models.
    """

    options: Options
    task: ModelTask
    confirm: bool = False
    confirm_tlapm: bool = False
    strict: bool = False
    advise: bool = False
    reuse_models: bool = True
    checkpoints: Path | None = None
    width: int = 96


class CheckObserver(Observer):
    """Receives the events of a check of proofs and models.  This class ignores them."""

    def on_read(self, project: Project) -> None:
        """The selected modules were read; their proofs are next."""

    def on_status(self, line: str) -> None:
        """The progress of an exploration.  Raise KeyboardInterrupt to stop it."""

    def on_violation(self, check: Check, finding: Finding) -> None:
        """A check is violated.  The other checks of its model may take much longer."""

    def on_model(self, report: ModelReport, explored: ExploredModel | None) -> None:
        """A model is finished.  ``explored`` is None if the report comes from the cache."""

    def protect_results(self) -> AbstractContextManager[None]:
        """Results are collected inside this context, so a time limit should wait for its end."""
        return nullcontext()
