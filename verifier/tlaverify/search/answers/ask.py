"""Search for the proof of one invariant of a subject, and check the result against the question."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import cached_property
from typing import Final

from msgspec import Struct, field

from tlaverify.induction.assumptions.constants import Strength
from tlaverify.induction.engine.turns import BudgetSpent
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.problem import ModelStates, NotSearched, Problem, SafetyGoal, make_goal
from tlaverify.induction.question.context import QuestionContext
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.results import Violation
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.answers.answer import (
    OpenAttempt,
    ProofAttempt,
    ProvedAttempt,
    RefusedAttempt,
    RefutedAttempt,
    UnstartedAttempt,
)
from tlaverify.search.answers.findings import RunFindings
from tlaverify.search.invariance.checked import Checked
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised, is_open
from tlaverify.search.invariance.partial_proof import write_partial_proof
from tlaverify.search.invariance.proof import GraphView, ModelGraph
from tlaverify.search.invariance.search import GoalSearch, SystemSearches
from tlaverify.search.invariance.stuck import describe_obstacle
from tlaverify.search.properties.graphs import StateGraph

_OTHER_CHOICES: Final = "false for values other than the model's: looking for a proof for the model's"

_EVIDENCE_STATES: Final = 3_000
"""The number of the model's states in which the search tests each lemma.

Each atom is evaluated in all of them.
"""


class InvariantSearch(Struct, dict=True):
    """Searches for proofs of the invariants of one subject. They share types, assumptions and lemmas.

    budget, quick  as in ``SystemSearches.infer``.
    known          has the options and the exploration of the TLC model; None for ``verify prove``.
    small_graphs  the temporal properties share them, with the values of their formulas.
    """

    context: QuestionContext
    budget: float
    known: RunFindings | None = None
    quick: bool = False
    small_graphs: dict[TransitionSystem, list[StateGraph]] = field(default_factory=dict)
    _shared: dict[TransitionSystem, SystemSearches] = field(default_factory=dict)

    def attempt(
        self,
        name: str,
        formula: Term,
        true_in_model: Callable[[], bool] = lambda: False,
        progress: Callable[[str], None] = lambda _: None,
        assumed: tuple[Term, ...] = (),
    ) -> ProofAttempt:
        """Search for a proof that the state predicate is an invariant. Other searches may run in its pauses.

        true_in_model  tells whether the formula is true in the explored states of the TLC model.  It is
                       called when other constants make the formula false.
        assumed        further assumptions from the model.

        Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory.
        """

        def search() -> ProofAttempt:
            goal = make_goal(self.context.subject.program.main, formula)
            problem, outcome = self.search(goal, true_in_model, progress, assumed)
            return finish(lambda: self.certify(formula, replace(problem, title=name), outcome))

        return run_search(search) or UnstartedAttempt()

    def list_searches(self, formula: Term) -> list[GoalSearch]:
        """The searches for an invariant that have not proved it.  Later ones may assume more."""
        return [shared.unproved[formula] for shared in self._shared.values() if formula in shared.unproved]

    def describe_progress(self, formula: Term) -> str:
        """Where the search for an invariant stands, as a clause; empty if it has not begun."""
        searches = self.list_searches(formula)
        return describe_obstacle(searches[-1].goal) if searches else ""

    def certify(self, formula: Term, problem: Problem, outcome: Inference) -> ProofAttempt:
        """Turn the outcome into a ProofAttempt."""
        if isinstance(outcome, Falsified):
            violation = Violation(outcome.trace, certain=not outcome.trace.given)
            return RefutedAttempt(problem=problem, outcome=outcome, violation=violation)
        wants_partial = self.known is not None and self.known.options.partial
        partial = write_partial_proof(outcome) if wants_partial and is_open(outcome) else None
        attempt = OpenAttempt(problem=problem, outcome=outcome, partial=partial)
        if isinstance(outcome, Inconclusive):
            return replace(attempt, interrupted=outcome.interrupted)
        checked, interrupted = outcome.checked, outcome.interrupted or outcome.checked.interrupted
        attempt = replace(attempt, assumptions=outcome.list_assumptions(problem), interrupted=interrupted)
        if checked.unproved:
            return attempt
        return self.compare_with_question(attempt, checked, builtin("[]", formula))

    def compare_with_question(self, attempt: OpenAttempt, checked: Checked, claim: Term) -> ProofAttempt:
        """The attempt with its complete proof, if that shows ``Spec => claim``; else with the objection."""
        assumed = [assumption for _, assumption in attempt.assumptions]
        objection = self.context.find_objection(claim, assumed, checked.module, checked.results)
        if objection:
            return replace(attempt, objection=objection)
        return ProvedAttempt(
            problem=attempt.problem,
            outcome=attempt.outcome,
            temporal=attempt.temporal,
            interrupted=attempt.interrupted,
            checked=checked,
            assumptions=attempt.assumptions,
        )

    def search(
        self,
        goal: SafetyGoal,
        true_in_model: Callable[[], bool],
        progress: Callable[[str], None],
        assumed: tuple[Term, ...],
    ) -> tuple[Problem, Inference]:
        """Search for an invariant, as for ``attempt``. ``assumed`` are further assumptions from the model."""
        assumed = (*self.context.assumptions, *assumed)
        while True:
            problem = self.make_problem(goal, assumed)
            if problem.system not in self._shared:
                self._shared[problem.system] = SystemSearches(
                    self.context, GraphView(problem, self.context.trials, self._graph), self.budget
                )
            outcome = self._shared[problem.system].infer(problem, progress, self.quick)
            if (others := _find_refuting_constants(outcome)) is None or not true_in_model():
                return problem, outcome
            excluding = self.context.constants.exclude(others, Strength.CHOICE)
            if not (more := [f for f in excluding if f not in problem.from_model]):
                return problem, outcome
            progress(_OTHER_CHOICES)
            assumed = (*problem.from_model, *more)

    @cached_property
    def _graph(self) -> ModelGraph:
        system, additions = self.context.open_system(self.context.assumptions)
        return ModelGraph(system, (*system.assumed, *additions.extends))

    def make_problem(self, goal: SafetyGoal, from_model: tuple[Term, ...]) -> Problem:
        """The problem for a goal, with these assumptions and the explored states of the TLC model."""
        return replace(self.context.make_problem(goal, from_model), model=self._model_states)

    @cached_property
    def _model_states(self) -> ModelStates | None:
        """None if the model's constants do not fit the question."""
        system, known = self.context.get_system(), self.known
        if known is None or known.exploration is None or (checker := known.exploration.checker) is None:
            return None
        if not isinstance(system, SystemWithExamples) or any(
            c not in system.examples for c in system.constants if not c.arity
        ):
            return None
        instance = checker.model.instance
        is_replaced = instance.replaced or instance.constants.keys() - {*instance.system.constants}
        rows = () if is_replaced else checker.some_states(_EVIDENCE_STATES)
        if known.paced.is_costly or not known.paced.spent:  # the model's states are slow to compute
            with suppress(NotExplored):
                return ModelStates(small_instances(self.context.assume_model()[0], 2)[0].constants)
        states = [dict(zip(instance.system.variables, row, strict=True)) for row in rows]
        return ModelStates({**system.examples, **system.atoms}, states)


def _find_refuting_constants(outcome: Inference) -> Mapping[Symbol, Value] | None:
    """The constants for which the property or a step of its proof is false; None if none are known."""
    if isinstance(outcome, Falsified):
        return outcome.trace.instance.constants
    refutations = outcome.checked.refutations if isinstance(outcome, Synthesised) and is_open(outcome) else []
    return refutations[0].counterexample.constants if refutations else None


def finish(conclude: Callable[[], ProofAttempt]) -> ProofAttempt:
    """The search is over, so its result must not get lost if the budget ends now.  That happens only once."""
    try:
        return conclude()
    except BudgetSpent:
        return conclude()


def run_search(search: Callable[[], ProofAttempt]) -> ProofAttempt | None:
    """The result of the search, or an attempt that says what has ended it; None if the budget has."""
    try:
        return search()
    except (NotExplored, NotSearched) as error:
        return RefusedAttempt(reasons=tuple(error.diagnostics))
    except TOO_LARGE:
        reason = Diagnostic("not-searched", "its values are nested too deeply, or there are too many")
        return RefusedAttempt(reasons=(reason,))
    except KeyboardInterrupt:
        return OpenAttempt(interrupted=True)
    except BudgetSpent:
        return None
