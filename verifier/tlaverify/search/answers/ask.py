"""Search for the proof of one invariant of a subject, and check the result against the question."""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Final

from tlaverify.check.session.certificate import Conjecture, certify_module
from tlaverify.check.session.consistency import ask_quickly, possibly_vacuous
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.snapshot import Snapshot
from tlaverify.check.session.workspace import Workspace
from tlaverify.explain.refute import Refutation
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Symbol, Term, builtin, conjunction
from tlaverify.kernel.verdict import Refuted
from tlaverify.language.semantics.load import own_folders
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.results import CheckKind, Violation
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.read import in_module
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.answers.answer import ProofAttempt
from tlaverify.search.answers.subject import Question, Subject
from tlaverify.search.engine.checker import Checker
from tlaverify.search.engine.turns import BudgetSpent
from tlaverify.search.graph.facts.helpers import is_large
from tlaverify.search.graph.trials import CellTrials
from tlaverify.search.infer.cti.refusal import TOO_LARGE, NotSearched
from tlaverify.search.infer.premises.constants import ModelConstants, Strength
from tlaverify.search.infer.premises.missing_assumptions import IS_FINITE
from tlaverify.search.infer.premises.model_assumptions import locate_instantiated_assumptions
from tlaverify.search.infer.problem.additions import Additions, add_assumptions, open_module
from tlaverify.search.infer.problem.problem import ModelStates, Problem
from tlaverify.search.infer.problem.types import Typing
from tlaverify.search.infer.question import SafetyGoal, choose_typing, make_goal, make_problem
from tlaverify.search.invariance.model_graph import ModelGraph
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised, is_open
from tlaverify.search.invariance.partial_proof import write_partial_proof
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.invariance.stages import infer
from tlaverify.search.invariance.stages.state import SharedState
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

NO_GOAL: Final = SafetyGoal(builtin("TRUE"), "")
_OTHER_CHOICES: Final = "false for values other than the model's: looking for a proof for the model's"


@dataclass
class InvariantSearch:
    """Searches for proofs of the invariants of one subject. They share types, assumptions and lemmas.

    roots, proof_file, partial  as in ``run.InferOptions``.
    cache                       likewise.
    with_switches               whether a large system may assume the model's Booleans from the start.
    quick                       as in ``infer``.
    status                      as in ``run.Listener``.
    explored                    returns states of the TLC model; none if replacements have changed them, and
                                None if the model's constants do not fit the question.
    is_costly                   tells whether the states of the TLC model are slow to compute.

    Raises DiagnosticError if a file beside ``proof_file`` would shadow a module of the specification.
    """

    question: Question
    subject: Subject
    workspace: Workspace
    prover: Prover
    roots: tuple[Path, ...]
    proof_file: Path | None
    status: Callable[[str], None]
    explored: Callable[[], Sequence[Mapping[Symbol, Value]] | None] = lambda: None
    is_costly: Callable[[], bool] = lambda: False
    partial: bool = False
    cache: SqliteCache | None = None
    with_switches: bool = False
    quick: bool = False
    _typing: Typing | None = None
    _systems: dict[tuple[Term, ...], tuple[TransitionSystem, Additions]] = field(default_factory=dict)
    _shared: dict[TransitionSystem, SharedState] = field(default_factory=dict)

    def __post_init__(self) -> None:
        own = self.question.file
        self._file = Path(self.subject.program.main.path)
        roots = tuple(dict.fromkeys((self._file.parent, own.parent, *self.roots)))
        path = self.proof_file or own.with_name(f"{own.stem}Inductive.tla")
        self.checker = CellTrials(Checker(self.prover, self.cache), self.workspace, path, roots, self.status)
        if self.proof_file:
            self._refuse_shadowed_modules()

    def _refuse_shadowed_modules(self) -> None:
        for module in self.subject.program.modules.values():
            nearby = [folder / f"{module.name}.tla" for folder in own_folders(self.checker.path)]
            other = next(filter(Path.is_file, nearby), None)
            if module.library or other is None:
                continue
            if os.path.realpath(other) != os.path.realpath(module.path):
                message = f"a proof in {self.checker.path} would be about {other}, not about {module.path}"
                hint = "write the proof beside the specification, or into a folder without a copy of it"
                raise DiagnosticError([Diagnostic("other-question", message, hints=(hint,))])

    def get_system(self) -> TransitionSystem:
        """The transition system with the assumptions of the command line."""
        return self._open_system(())[0]

    def assume_model(self) -> tuple[TransitionSystem, Additions]:
        """The transition system with the assumptions of the command line and of the TLC model.

        The model suggests none if no state can be explored.  Its exploration reports why.
        """
        try:
            return self._open_system(self.assumptions)
        except NotExplored:
            return self._open_system(())

    def attempt(
        self,
        name: str,
        formula: Term,
        budget: float,
        true_in_model: Callable[[], bool],
        progress: Callable[[str], None],
        assumed: tuple[Term, ...] = (),
    ) -> ProofAttempt:
        """Search for a proof that the state predicate is an invariant. Other searches may run in its pauses.

        true_in_model  tells whether the formula is true in the explored states of the TLC model.  It is
                       called when other constants make the formula false.
        assumed        further assumptions from the model.

        Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory.
        """

        def conclude(problem: Problem, outcome: Inference) -> ProofAttempt:
            attempt = self._certify(formula, replace(problem, title=name), outcome)
            if self.partial and is_open(outcome):
                return replace(attempt, partial=write_partial_proof(outcome))
            return attempt

        started = time.perf_counter()
        try:
            goal = make_goal(self.subject.program.main, formula)
            problem, outcome = self.search(goal, budget, true_in_model, progress, assumed)
            try:
                attempt = conclude(problem, outcome)
            except BudgetSpent:  # the search is over, so its result must not get lost
                attempt = conclude(problem, outcome)
        except (NotExplored, NotSearched, *TOO_LARGE) as error:
            attempt = ProofAttempt(refused=explain_refusal(error))
        except KeyboardInterrupt:
            attempt = ProofAttempt(interrupted=True)
        except BudgetSpent:
            attempt = ProofAttempt(has_begun=False)
        return replace(attempt, seconds=time.perf_counter() - started)

    def list_warnings(self, attempt: ProofAttempt) -> list[Diagnostic]:
        """A warning if no constants are known that satisfy the proof's assumptions."""
        unmet = attempt.outcome.unmet if isinstance(attempt.outcome, Synthesised) else ()
        return [possibly_vacuous(None, unmet)] if unmet else []

    def _certify(self, formula: Term, problem: Problem, outcome: Inference) -> ProofAttempt:
        """Turn the outcome into a ProofAttempt."""
        if isinstance(outcome, Falsified):
            violation = Violation(outcome.trace, certain=not outcome.trace.given)
            return ProofAttempt(problem, outcome, violation=violation)
        if isinstance(outcome, Inconclusive):
            return ProofAttempt(problem, outcome, interrupted=outcome.interrupted)
        checked = outcome.checked
        attempt = ProofAttempt(
            problem,
            outcome,
            assumptions=tuple(problem.list_assumptions(outcome.unused_assumptions)),
            interrupted=outcome.interrupted or checked.interrupted,
        )
        if checked.unproved:
            return attempt
        assumed = [assumption for _, assumption in attempt.assumptions]
        objection = self.find_objection(builtin("[]", formula), assumed, checked.module, checked.results)
        return replace(attempt, objection=objection) if objection else replace(attempt, proof=checked.text)

    def find_objection(
        self, claim: Term, assumed: Sequence[Term], proof: Snapshot, results: Sequence[Result]
    ) -> str | None:
        """Why the proof does not show ``Spec => claim`` under the assumptions; None if it does.

        Every search for a property of the specification ends here.  No other code may call it proved.
        """
        system = self.subject.system
        asked = Conjecture(system.module, builtin("=>", system.specification, claim), tuple(assumed))
        return certify_module(asked, proof, results, self.prover).objection

    def search(
        self,
        goal: SafetyGoal,
        budget: float,
        true_in_model: Callable[[], bool],
        progress: Callable[[str], None],
        assumed: tuple[Term, ...] = (),
    ) -> tuple[Problem, Inference]:
        """Search for an invariant, as for ``attempt``. ``assumed`` are further assumptions from the model."""

        def search(problem: Problem) -> Inference:
            if problem.system not in self._shared:
                self._shared[problem.system] = SharedState(GraphView(problem, self.checker, self._graph))
            return infer(
                problem,
                self.checker,
                on_stage=progress,
                on_status=self.status,
                budget=budget,
                shared=self._shared[problem.system],
                quick=self.quick,
            )

        problem = self.make_problem(goal, (*self.assumptions, *assumed))
        outcome = search(problem)
        while (others := _find_refuting_constants(outcome)) is not None and true_in_model():
            more = [f for f in self.constants.exclude(others, Strength.CHOICE) if f not in problem.from_model]
            if not more:
                break
            progress(_OTHER_CHOICES)
            problem = self.make_problem(goal, (*problem.from_model, *more))
            outcome = search(problem)
        return problem, outcome

    @cached_property
    def _graph(self) -> ModelGraph:
        system, additions = self._open_system(self.assumptions)
        return ModelGraph(system, (*system.assumed, *additions.extends))

    @cached_property
    def _goals(self) -> tuple[SafetyGoal, ...]:
        """The invariants of the subject."""
        formulas = (c.formula for c in self.subject.checks if c.kind is CheckKind.INVARIANT and c.formula)
        return tuple(make_goal(self.subject.program.main, formula) for formula in formulas)

    @cached_property
    def constants(self) -> ModelConstants:
        """The source of all assumptions from the TLC model."""
        checks = conjunction([check.formula for check in self.subject.checks if check.formula is not None])
        return ModelConstants(self.get_system(), checks, self._make_first_problems, self._prove_quickly)

    def _prove_quickly(self, obligation: Obligation) -> bool:
        return ask_quickly([obligation], self.prover.options, self.prover.pool)[obligation.id].proved

    @cached_property
    def assumptions(self) -> tuple[Term, ...]:
        """The assumptions that the TLC model suggests for all its invariants."""
        return self.constants.propose_types(self.assumes_switches)

    @property
    def assumes_switches(self) -> bool:
        """In a large system, a second search costs too much.  Proofs drop what they do not need."""
        return self.with_switches and is_large(self.get_system())

    @property
    def has_walked_unusual_constants(self) -> bool:
        return any(shared.unusual is not None for shared in self._shared.values())

    def _make_first_problems(self, from_model: tuple[Term, ...]) -> list[Problem]:
        system, additions = self._open_system(from_model)
        self._typing = choose_typing(system, self.question.typing, additions, partial=True)
        return [make_problem(system, goal, self._typing, additions) for goal in self._goals or [NO_GOAL]]

    def make_problem(self, goal: SafetyGoal, from_model: tuple[Term, ...]) -> Problem:
        """The problem for a goal, with these assumptions from the TLC model."""
        from_model = tuple(dict.fromkeys(from_model))  # a second search may propose a switch again
        system, additions = self._open_system(from_model)
        if IS_FINITE in symbols_in(goal.term) and IS_FINITE not in system.definitions:
            system, additions = self._open_system(from_model, (goal.term,))
        if self._typing is None:  # all properties share it
            self._typing = choose_typing(system, self.question.typing, additions, partial=True)
        goals = (make_problem(system, g, self._typing) for g in dict.fromkeys((*self._goals, goal)))
        problem = make_problem(system, goal, self._typing, additions)
        return replace(problem, related=tuple(p.searched for p in goals), model=self._model_states)

    @cached_property
    def _model_states(self) -> ModelStates | None:
        system = self.get_system()
        if not isinstance(system, SystemWithExamples) or any(
            c not in system.examples for c in system.constants if not c.arity
        ):
            return None
        states = self.explored()
        if states is not None and self.is_costly():
            with suppress(NotExplored):
                return ModelStates(small_instances(self.assume_model()[0], 2)[0].constants)
        return None if states is None else ModelStates({**system.examples, **system.atoms}, states)

    def _open_system(
        self, from_model: tuple[Term, ...], using: tuple[Term, ...] = ()
    ) -> tuple[TransitionSystem, Additions]:
        """The system with the additions of the command line and these assumptions from the TLC model.

        The system uses the TLC model's values as example values for its constants.

        using  further formulas whose standard operators must be in scope.
        """
        if (key := (*from_model, *using)) not in self._systems:
            question, model = self.question, self.subject.model
            module, additions = open_module(
                self.workspace,
                self._file,
                roots=tuple(r for r in self.checker.roots if r != self._file.parent),
                assumed=question.assumed,
                hints=question.hints,
                using=key,
            )
            system = in_module(self.subject.system, module)
            if from_model:
                additions = replace(additions, places=locate_instantiated_assumptions(system.module))
            self._systems[key] = (
                (system, additions)
                if model is None
                else add_assumptions(model.examples(system), additions, from_model, model.name)
            )
        return self._systems[key]


def _find_refuting_constants(outcome: Inference) -> Mapping[Symbol, Value] | None:
    """The constants for which the property or a step of its proof is false; None if none are known."""
    if isinstance(outcome, Falsified):
        return outcome.trace.instance.constants
    unproved = outcome.checked.unproved if isinstance(outcome, Synthesised) and is_open(outcome) else ()
    refutations = (r.verdict.counterexample for r in unproved if isinstance(r.verdict, Refuted))
    return next((r.counterexample.constants for r in refutations if isinstance(r, Refutation)), None)


def explain_refusal(error: Exception) -> tuple[Diagnostic, ...]:
    """What to say of an error that ended the search."""
    if isinstance(error, DiagnosticError):
        return tuple(error.diagnostics)
    return (Diagnostic("not-searched", "its values are nested too deeply, or there are too many"),)
