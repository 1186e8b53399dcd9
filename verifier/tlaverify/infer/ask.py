"""Answer the user's question: find the specification, its TLC model and the properties, and treat each
property."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from tlaverify.infer.certify.check import ProofChecker
from tlaverify.infer.cti.refusal import TOO_LARGE, NotSearched
from tlaverify.infer.listed import Listed, list_small
from tlaverify.infer.model_states import FalseInModel, ModelStates
from tlaverify.infer.outcome import Falsified, Inconclusive, Inference, Synthesised, is_open
from tlaverify.infer.premises.missing_assumptions import likely_assumptions
from tlaverify.infer.premises.model_assumptions import choices, holds_in_model, model_assumptions
from tlaverify.infer.problem.additions import Additions, open_module
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.types import Typing
from tlaverify.infer.question import SafetyGoal, problem_of, read_goal, typed
from tlaverify.infer.stages import infer
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.term import Term
from tlaverify.modelcheck.model import TlcModel, find_model
from tlaverify.semantics.printing import ONE_LINE, show
from tlaverify.semantics.program import ModuleInfo
from tlaverify.states.constants.modelled import Modelled
from tlaverify.states.problems import NotListed
from tlaverify.systems.read import read_system
from tlaverify.systems.system import TransitionSystem

_OTHER_CHOICES: Final = "false for other choices than those of the model: looking for a proof for these"


@dataclass(frozen=True, slots=True)
class Question:
    """A question about the specification in ``file``.

    property               the property; if empty, all INVARIANTs of the model, or a theorem without a proof.
    specification, typing  as for ``read_problem``.
    assumed, hints         formulas in the module's scope.
    configuration          the TLC configuration; None for the one beside the module, if there is one.
    """

    file: Path
    property: str = ""
    specification: str = ""
    typing: str = ""
    assumed: tuple[str, ...] = ()
    hints: tuple[str, ...] = ()
    configuration: Path | None = None


@dataclass(frozen=True, slots=True)
class Answer:
    """The answer about one property.

    problem  the problem that was searched; None if the search could not begin.
    outcome  the result of the search; without a problem, only a violation or an interruption.
    listed   the states in which the property was evaluated, if any.
    refused  why the search could not begin.
    seconds  the time spent.
    interrupted  whether Ctrl-C came while states were listed.
    """

    goal: SafetyGoal
    problem: Problem | None
    outcome: Inference | None
    listed: Listed | None = None
    refused: tuple[Diagnostic, ...] = ()
    seconds: float = 0.0
    interrupted: bool = False


@dataclass
class Asker:
    """Answers a question, one property at a time.

    told, status, budget  as for ``infer``.

    Raises DiagnosticError if an input cannot be read.
    """

    question: Question
    checker: ProofChecker
    told: Callable[[str], None]
    status: Callable[[str], None]
    budget: float
    _typing: Typing | None = None
    _states: ModelStates | None = None

    def __post_init__(self) -> None:
        question, workspace, roots = self.question, self.checker.workspace, self.checker.roots
        snapshot = workspace.snapshot(question.file, roots)
        self.model: TlcModel | None = None
        if snapshot.program is not None:  # otherwise ``open_module`` reports the errors
            try:
                self.model = find_model(workspace, question.file, roots, question.configuration)
            except DiagnosticError as error:
                self._without_model(error)
        invariants = self.model.invariants if self.model else ()
        self.properties = (question.property,) if question.property or not invariants else invariants
        self.file = question.file
        if self.model is not None and snapshot.program is not None:
            needed = {*self.properties, *self.model.specified} - {""}
            if not needed <= snapshot.program.main.scope.names.keys():
                self.file = Path(self.model.module.path)

    def answer(self, name: str) -> Answer:
        started = time.perf_counter()
        return replace(self._answer(name), seconds=time.perf_counter() - started)

    def _answer(self, name: str) -> Answer:
        module, additions = self._opened(())
        goal = read_goal(module, name)
        system = self._system(module, goal)
        if self._states is None:
            goals = [read_goal(module, other).term for other in self.properties]
            self._states = ModelStates(self.model, goals, self.budget, self.status)
        states, answer = self._states, Answer(goal, None, Inconclusive((), None, interrupted=True))
        try:
            listed = states.check(goal.term, briefly=True)
            if listed is not None and listed.states:
                self.told(f"{goal.name or 'the property'} is {listed.seen}; looking for a proof")
            answer = self._searched(goal, system, additions, lambda: states.check(goal.term))
            if answer.outcome is None or is_open(answer.outcome):
                states.check(goal.term)
        except FalseInModel as false:
            return Answer(goal, None, Falsified(false.trace), states.known(goal.term))
        except KeyboardInterrupt:
            answer = replace(answer, interrupted=True)  # what was found is still reported
        outcome, listed = answer.outcome, states.known(goal.term)
        if outcome is None:
            listed = _with_small(listed, lambda: list_small(system, goal.term, self.budget))
        elif _is_interrupted(outcome) or (isinstance(outcome, Inconclusive) and listed is not None):
            listed = _with_small(listed, lambda: list_small(system, goal.term, briefly=True))
        if listed is not None and listed.trace is not None and (outcome is None or is_open(outcome)):
            return Answer(goal, None, Falsified(listed.trace), listed, answer.refused)
        return replace(answer, listed=listed)

    def _searched(
        self,
        goal: SafetyGoal,
        system: TransitionSystem,
        additions: Additions,
        check: Callable[[], Listed | None],
    ) -> Answer:
        """The answer of the search; ``check`` lists the states of the TLC model."""
        try:
            if isinstance(system, Modelled):
                module, additions = self._opened(model_assumptions(system, goal.term))
                system = self._system(module, goal)
            problem = problem_of(system, goal, self._typed(system, additions), additions)
            problem = self._with_unsaid(problem, goal)
            small = self._assuming(problem, goal, choices(system))
            outcome = infer(problem, self.checker, self.told, self.status, self.budget, small, check)
            if small is not None and isinstance(outcome, Synthesised) and outcome.states:
                problem = small
            if isinstance(outcome, Falsified):
                listed, chosen = check(), choices(system, outcome.trace)
                if chosen and listed is not None and listed.states and listed.trace is None:
                    self.told(_OTHER_CHOICES)
                    problem = self._assuming(problem, goal, chosen) or problem
                    outcome = infer(problem, self.checker, self.told, self.status, self.budget)
        except (NotListed, NotSearched, *TOO_LARGE) as error:
            return Answer(goal, None, None, refused=_told(error))
        return Answer(goal, problem, outcome)

    def _opened(self, told: list[Term] | tuple[Term, ...]) -> tuple[ModuleInfo, Additions]:
        """The module with the additions of the command line and the TLC model."""
        question = self.question
        formulas = [show(formula, ONE_LINE) for formula in told]
        teller = "" if self.model is None else self.model.name
        roots = tuple(r for r in self.checker.roots if r != self.file.parent)
        return open_module(
            self.checker.workspace, self.file, roots, question.assumed, question.hints, formulas, teller
        )

    def _system(self, module: ModuleInfo, goal: SafetyGoal) -> TransitionSystem:
        """The transition system to search, with the constants of the TLC model as examples."""
        named = self.question.specification or goal.claimed
        known = read_system(module, named) if named else None
        if self.model is not None:
            try:
                return self.model.examples(known or self.model.system(module))
            except DiagnosticError as error:
                self._without_model(error)
        return known or read_system(module, named)

    def _without_model(self, error: DiagnosticError) -> None:
        """Continue without the TLC model, whose configuration may be old or belong to another module.

        Raises the error if the user named the configuration, or if it is the only one to name a property.
        """
        if self.question.configuration is not None or not self.question.property:
            raise error
        problem = error.diagnostics[0]
        where = f" ({Path(problem.annotations[0].place.path).name})" if problem.annotations else ""
        self.told(f"searching without a TLC configuration: {problem.message}{where}")
        self.model = None

    def _typed(self, system: TransitionSystem, additions: Additions) -> Typing:
        """The type invariant, which all properties share."""
        if self._typing is None:
            self._typing = typed(system, self.question.typing, additions, partial=True)
        return self._typing

    def _with_unsaid(self, problem: Problem, goal: SafetyGoal) -> Problem:
        r"""Add assumptions that the module lacks but the TLC model satisfies: ``"none" \notin Node``."""
        system = problem.system
        if not isinstance(system, Modelled):
            return problem
        more = [f for f in likely_assumptions(problem) if holds_in_model(system, f)]
        return self._assuming(problem, goal, more) or problem

    def _assuming(self, problem: Problem, goal: SafetyGoal, more: list[Term]) -> Problem | None:
        """The problem with more assumptions from the TLC model; None if there are none."""
        if not more:
            return None
        module, additions = self._opened([*problem.from_model, *more])
        return problem_of(self._system(module, goal), goal, problem.typing, additions)


def _is_interrupted(outcome: Inference) -> bool:
    """Whether Ctrl-C ended the search, or the check of its proof."""
    if isinstance(outcome, Synthesised):
        return outcome.checked.interrupted and bool(outcome.checked.unproved)
    return isinstance(outcome, Inconclusive) and outcome.interrupted


def _with_small(listed: Listed | None, small: Callable[[], Listed]) -> Listed:
    """The states of a small instance if those of the TLC model cannot be listed, with the reason for that."""
    if listed is not None and (listed.states or listed.trace is not None):
        return listed
    found = small()
    return found if listed is None or not found.states else replace(found, refused=listed.refused)


def _told(error: Exception) -> tuple[Diagnostic, ...]:
    """What to say of an error that ended the search."""
    if isinstance(error, DiagnosticError):
        return tuple(error.diagnostics)
    return (Diagnostic("not-searched", "its values are nested too deeply, or there are too many"),)
