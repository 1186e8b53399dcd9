"""Search for the proof of one invariant of a subject, and check the result against the question."""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import count
from pathlib import Path
from typing import Final

from tlaverify.answers.answer import ProofAttempt
from tlaverify.answers.subject import Question, Subject
from tlaverify.infer.certify.check import Checked, ProofChecker
from tlaverify.infer.cti.refusal import TOO_LARGE, NotSearched
from tlaverify.infer.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.infer.premises.missing_assumptions import likely_assumptions
from tlaverify.infer.premises.model_assumptions import choices, holds_in_model, model_assumptions
from tlaverify.infer.problem.additions import Additions, open_module, with_assumptions
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.types import Typing
from tlaverify.infer.question import SafetyGoal, goal_of, problem_of, typed
from tlaverify.infer.stages import infer
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.term import Term, builtin
from tlaverify.modelcheck.results import Violation
from tlaverify.proofs.draft import Draft
from tlaverify.session.certificate import Conjecture, certify_module
from tlaverify.session.consistency import possibly_vacuous
from tlaverify.session.prove import Prover
from tlaverify.session.workspace import Workspace
from tlaverify.states.constants.modelled import SystemWithExamples
from tlaverify.states.problems import NotExplored
from tlaverify.systems.read import in_module
from tlaverify.systems.system import TransitionSystem

_OTHER_CHOICES: Final = "false for other choices than those of the model: looking for a proof for these"


class _NotQuick(Exception):
    """A brief attempt has found no quick proof."""


@dataclass
class Asker:
    """Searches for proofs about one subject.

    roots, proof_file, complete  as in ``run.InferOptions``.
    progress, status             as in ``run.Listener``.

    Raises DiagnosticError if a file beside ``proof_file`` would shadow a module of the specification.
    """

    question: Question
    subject: Subject
    workspace: Workspace
    prover: Prover
    roots: tuple[Path, ...]
    proof_file: Path | None
    complete: Callable[[Checked], Mapping[str, Draft] | None]
    progress: Callable[[str], None]
    status: Callable[[str], None]
    _typing: Typing | None = None

    def __post_init__(self) -> None:
        own, numbers = self.question.file, count(1)
        self._file = Path(self.subject.program.main.path)
        roots = tuple(dict.fromkeys((self._file.parent, own.parent, *self.roots)))
        self.checker = ProofChecker(
            self.proof_file or own.with_name(f"{own.stem}Inductive.tla"), roots, self.workspace, self.prover,
            lambda _: self.status(f"obligations checked: {next(numbers)}"), self.complete,
        )
        for module in self.subject.program.modules.values() if self.proof_file else ():
            other = self.checker.path.with_name(f"{module.name}.tla")
            if (
                not module.library
                and other.is_file()
                and os.path.realpath(other) != os.path.realpath(module.path)
            ):
                message = f"a proof in {self.checker.path} would be about {other}, not about {module.path}"
                hint = "write the proof beside the specification, or into a folder without a copy of it"
                raise DiagnosticError([Diagnostic("other-question", message, hints=(hint,))])

    def system(self) -> TransitionSystem:
        """The transition system with the assumptions of the command line."""
        return self._opened(())[0]

    def attempt(
        self, name: str, formula: Term, budget: float, true_in_model: Callable[[], bool]
    ) -> ProofAttempt:
        """Search for a proof that the state predicate is an invariant.

        true_in_model  explores more states of the TLC model, and tells whether the formula is true in them.
                       It is called when there is no quick proof.  An exception from it ends the search.

        Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory.
        """
        started = time.perf_counter()
        try:
            goal = goal_of(self.subject.program.main, formula)
            problem, outcome = self._searched(goal, budget, true_in_model)
            attempt = self._certified(formula, replace(problem, title=name), outcome)
        except (NotExplored, NotSearched, *TOO_LARGE) as error:
            attempt = ProofAttempt(refused=_reasons(error))
        except KeyboardInterrupt:
            attempt = ProofAttempt(interrupted=True)
        return replace(attempt, seconds=time.perf_counter() - started)

    def attempt_briefly(self, name: str, formula: Term, budget: float) -> ProofAttempt:
        """Like ``attempt``, but without messages, and only as long as a quick proof is possible."""
        def give_up(*_: object) -> bool:
            raise _NotQuick

        progress, self.progress = self.progress, lambda _: None
        try:
            return self.attempt(name, formula, budget, give_up)
        except _NotQuick:
            return ProofAttempt()
        finally:
            self.progress = progress

    def doubts(self, attempt: ProofAttempt) -> list[Diagnostic]:
        """A warning if no constants are known that satisfy the proof's assumptions."""
        unmet = attempt.outcome.unmet if isinstance(attempt.outcome, Synthesised) else ()
        return [possibly_vacuous(None, unmet)] if unmet else []

    def _certified(self, formula: Term, problem: Problem, outcome: Inference) -> ProofAttempt:
        """Turn the outcome into a ProofAttempt.  Only this method may report an invariant as proved."""
        if isinstance(outcome, Falsified):
            violation = Violation(outcome.trace, certain=not outcome.trace.given)
            return ProofAttempt(problem, outcome, violation=violation)
        if isinstance(outcome, Inconclusive):
            return ProofAttempt(problem, outcome, interrupted=outcome.interrupted)
        checked = outcome.checked
        attempt = ProofAttempt(
            problem, outcome, assumptions=tuple(problem.assumptions(outcome.unused_assumptions)),
            interrupted=outcome.interrupted or checked.interrupted,
        )
        if checked.unproved:
            return attempt
        system = self.subject.system
        asked = Conjecture(
            system.module,
            builtin("=>", system.specification, builtin("[]", formula)),
            tuple(assumption for _, assumption in attempt.assumptions),
        )
        objection = certify_module(asked, checked.module, checked.results, self.prover).objection
        return replace(attempt, objection=objection) if objection else replace(attempt, proof=checked.text)

    def _searched(
        self, goal: SafetyGoal, budget: float, true_in_model: Callable[[], bool]
    ) -> tuple[Problem, Inference]:
        system, additions = self._opened(())
        if isinstance(system, SystemWithExamples):
            system, additions = self._opened(model_assumptions(system, goal.term))
        if self._typing is None:  # all properties share it
            self._typing = typed(system, self.question.typing, additions, partial=True)
        problem = problem_of(system, goal, self._typing, additions)
        if isinstance(system, SystemWithExamples):  # what the module leaves unsaid: "none" \notin Node
            likely = [f for f in likely_assumptions(problem) if holds_in_model(system, f)]
            problem = self._assuming(problem, goal, likely) or problem
        small = self._assuming(problem, goal, choices(system))
        outcome = infer(problem, self.checker, self.progress, self.status, budget, small, true_in_model)
        if small is not None and isinstance(outcome, Synthesised) and outcome.states:
            problem = small
        while isinstance(outcome, Falsified) and true_in_model():
            chosen = [c for c in choices(system, outcome.trace) if c not in problem.from_model]
            if (narrower := self._assuming(problem, goal, chosen)) is None:
                break
            self.progress(_OTHER_CHOICES)
            problem, outcome = narrower, infer(narrower, self.checker, self.progress, self.status, budget)
        return problem, outcome

    def _opened(self, from_model: Sequence[Term]) -> tuple[TransitionSystem, Additions]:
        """The system with the additions of the command line and these assumptions from the TLC model.

        The system uses the TLC model's values as example values for its constants.
        """
        question, model = self.question, self.subject.model
        module, additions = open_module(
            self.workspace, self._file, tuple(r for r in self.checker.roots if r != self._file.parent),
            question.assumed, question.hints, from_model,
        )
        system = in_module(self.subject.system, module)
        if model is None:
            return system, additions
        return with_assumptions(model.examples(system), additions, from_model, model.name)

    def _assuming(self, problem: Problem, goal: SafetyGoal, more: list[Term]) -> Problem | None:
        """The problem with more assumptions from the TLC model; None if there are none."""
        if not more:
            return None
        system, additions = self._opened([*problem.from_model, *more])
        return problem_of(system, goal, problem.typing, additions)


def _reasons(error: Exception) -> tuple[Diagnostic, ...]:
    """What to say of an error that ended the search."""
    if isinstance(error, DiagnosticError):
        return tuple(error.diagnostics)
    return (Diagnostic("not-searched", "its values are nested too deeply, or there are too many"),)
