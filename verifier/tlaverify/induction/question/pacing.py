"""Explore the TLC model of a question for a given amount of work, if the question is about that model.

The cost of a state varies a thousandfold between models.
"""

from collections.abc import Sequence
from math import inf
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.problem.additions import open_module
from tlaverify.induction.question.subject import Question, Subject
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.hypotheses import rename
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.exploration import Exploration, ExplorationListener
from tlaverify.models.modelcheck.resources import Resources
from tlaverify.models.modelcheck.results import ASSERTIONS, MODEL, Finding, Status
from tlaverify.models.systems.read import in_module

RUN_SECONDS: Final = 75.0
"""If more states can decide the result, the run goes on for up to this many nominal seconds.

A user still waits for that; ``verify check`` is for longer runs.
"""
_PROBED_STATES: Final = 20
"""Enough to take most actions, and few enough to afford in the costliest model."""
_COSTLY_SECONDS: Final = 0.5
"""If the first few states take so long, a search cannot afford the hundreds that it needs as evidence."""
_FIRST_STATES: Final = 500
"""Most models have these within a tenth of a second."""
_MAX_GROWTH: Final = 4.0
_MIN_GROWTH: Final = 1.3
"""The factors by which a step raises the limit.  Each step repeats the liveness check."""
_NO_MODEL: Final = Finding(Status.NOT_CHECKED, reason="there is no TLC configuration")


class PacedExploration:
    """Raises the limit of an exploration in steps, which it chooses by the cost of the states so far.

    limit  the number of states that have been asked for or found.
    spent  the nominal seconds that they took.
    is_costly  whether the searches should use a smaller instance.
    """

    def __init__(self, exploration: Exploration, max_states: int, parallel: bool = False) -> None:
        """``parallel``: whether to use all jobs.  The work that is counted then depends on their number."""
        self._parallel = parallel
        self._exploration, self._max_states = exploration, max_states
        self.limit = 0
        self.spent = 0.0
        self.is_costly = False

    def advance(self, states: int, seconds: float = inf) -> bool:
        """Go on towards ``states`` states and ``seconds`` of work.  Returns False at either limit."""
        states = min(states, self._max_states)
        growth = min(_MAX_GROWTH, seconds / self.spent) if self.spent else _MAX_GROWTH
        if self.limit >= states or growth < _MIN_GROWTH:
            return False
        self.limit = min(
            states,
            int(growth * self.limit) if self.is_costly else max(_FIRST_STATES, int(growth * self.limit)),
        )
        began = get_seconds_spent()
        if not self.spent and self.limit > _PROBED_STATES:
            self._exploration.explore(_PROBED_STATES, interim=True)
            self.is_costly = get_seconds_spent() - began > _COSTLY_SECONDS
            self.limit = _PROBED_STATES if self.is_costly else self.limit
        self._exploration.explore(self.limit, parallel=self._parallel)
        self.spent += get_seconds_spent() - began
        self.limit = min(self._max_states, max(self.limit, self._exploration.coverage.states))
        if not self.is_unfinished():  # the checks of a finished model may have the user's whole limit
            self.limit = self._max_states
        return True

    def explore(self, states: int, seconds: float = inf) -> None:
        """Take all steps up to these limits."""
        while self.advance(states, seconds):
            pass

    def explore_before_passing(self, states: int, seconds: float) -> None:
        """Like ``explore``, but a costly recursion gets a whole run for the first states."""
        self.explore(states, seconds)
        checker = self._exploration.checker
        while checker and checker.needs_states and checker.coverage.states < min(states, _FIRST_STATES):
            if not checker.model.instance.work.has_recursion or not self.advance(
                self._max_states, RUN_SECONDS
            ):
                break

    def list_notes(self) -> tuple[Diagnostic, ...]:
        """A note if the work has ended the exploration before the limit on states did."""
        if self.limit >= self._max_states or not self.is_unfinished():
            return ()
        name, extent = self._exploration.model.name, self._exploration.coverage.extent
        message = f"only {extent} of the model in {name} were explored"
        if any(warning.message == message for warning in self._exploration.warnings):
            return ()
        hint = (
            "verify check explores further, and would also find a failed Assert or an undefined value there"
        )
        return (Diagnostic("weak-check", message, severity="note", hints=(hint,)),)

    def is_unfinished(self) -> bool:
        checker = self._exploration.checker
        return checker is not None and checker.needs_states


def has_assertions(subject: Subject) -> bool:
    """Whether the model calls Assert.  No proof covers that check, so it needs the states."""
    return ASSERTIONS in (*subject.checks, *(check for check, _ in subject.skipped))


class OpenedModel(Struct, frozen=True):
    """The exploration for a question; None if the question is about no model.

    unexplored  the finding of every check if there is no exploration.
    """

    exploration: Exploration | None
    unexplored: Finding = _NO_MODEL
    warnings: tuple[Diagnostic, ...] = ()


def open_exploration(
    question: Question,
    subject: Subject,
    workspace: Workspace,
    roots: Sequence[Path],
    listener: ExplorationListener,
    resources: Resources,
) -> OpenedModel:
    """Begin to explore the subject's model for its checks.  Raises DiagnosticError for a wrong ``--assume``.

    A question that names its properties is not about a model whose constants ``--assume`` excludes.  Nor is
    it about a configuration that was only found nearby, does not fit, and replaces nothing that matters.
    """
    model, system = subject.model, subject.system
    if model is None:
        return OpenedModel(None)
    given = (*question.assumed, *subject.initialiser)
    wider, added = open_module(workspace, Path(system.module.path), tuple(roots), given, ())
    facts = (fact.hypothesis for fact in in_module(system, wider).assumptions)
    assumed = [rename(h, "", h.place) for h in facts if h.name in added.assumed]
    exploration = Exploration(
        model, system, subject.checks, listener, assumed, resources=resources, is_bounded=True
    )
    terms = [*system.assumed, *(check.formula for check in subject.checks if check.formula is not None)]
    unfit = exploration.refusal and question.configuration is None and not exploration.replaced_in(terms)
    if question.properties and (exploration.excluded or unfit):
        warnings = tuple(replace(d, severity="warning") for d in exploration.refusal)
        return OpenedModel(None, replace(exploration.finding(MODEL), failed=False), warnings)
    return OpenedModel(exploration, warnings=exploration.warnings)
