"""The events of a check of proofs and models, and those of the gate."""

from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

from tlaverify.check.session.run import Observer
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Diagnostic
lazy from tlaverify.api.exploring import ExploredModel
lazy from tlaverify.api.model_cache import ModelReport
lazy from tlaverify.models.modelcheck.results import Check, Finding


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


class GateObserver(CheckObserver):
    """Also receives the events that only the gate has."""

    def on_false(self, violation: Diagnostic) -> None:
        """A property is false, and other modules are still to be checked.  The report will repeat it."""

    def on_proving(self, project: Project) -> None:
        """The proofs are about to be checked."""

    def watch_model(self, configuration: Path) -> AbstractContextManager[None]:
        """The model is explored inside this context; ``on_status`` gets its progress."""
        return nullcontext()
