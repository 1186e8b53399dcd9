"""Check properties in the states of a TLC model: in a few at first, and in more if no proof comes quickly."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from tlaverify.explain.traces.trace import Trace
from tlaverify.infer.listed import Listed, list_model
from tlaverify.kernel.term import Term, conjunction
from tlaverify.modelcheck.model import TlcModel


class FalseInModel(Exception):
    """A behaviour of the TLC model, which the specification allows, violates the property."""

    def __init__(self, trace: Trace) -> None:
        super().__init__()
        self.trace = trace


@dataclass
class ModelStates:
    """What listing has shown about ``goals``.  They are checked together unless one of them is violated.

    budget, status  as for ``stages.infer``.
    """

    model: TlcModel | None
    goals: Sequence[Term]
    budget: float
    status: Callable[[str], None]
    _listings: dict[tuple[Term, bool], Listed] = field(default_factory=dict)
    _best: dict[Term, Listed] = field(default_factory=dict)

    def known(self, goal: Term) -> Listed | None:
        """The longest listing for the goal so far."""
        return self._best.get(goal)

    def check(self, goal: Term, briefly: bool = False) -> Listed | None:
        """List the states, unless that was done; None without a model.

        Raises FalseInModel and KeyboardInterrupt.
        """
        before = self.known(goal)
        if self.model is None or (before and (before.complete or before.trace or before.refused)):
            return before
        found = self._listing(self.model, conjunction(self.goals), briefly)
        if found.trace is not None or found.refused:
            found = self._listing(self.model, goal, briefly)
        if before is None or not found.interrupted or found.states > before.states:
            self._best[goal] = found
        if found.interrupted:
            raise KeyboardInterrupt
        if found.trace is not None and not found.trace.given:
            raise FalseInModel(found.trace)
        return found

    def _listing(self, model: TlcModel, goal: Term, briefly: bool) -> Listed:
        if (goal, briefly) not in self._listings:
            self.status(f"listing the states of {model.name}")
            self._listings[goal, briefly] = list_model(model, goal, self.budget, briefly)
        return self._listings[goal, briefly]
