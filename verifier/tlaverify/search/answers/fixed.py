"""Look for an invariant that holds for the constants of the TLC model, if not all its states were listed.

Only the exact check of ``verify inductive --fixed-constants`` decides that it does.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress

from tlaverify.induction.engine.turns import Cost, pause
from tlaverify.induction.finite.constrained import ModelConstraints, holds_within
from tlaverify.induction.finite.problem import list_tlc_operators
from tlaverify.induction.problem.images import state_by_fields
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.subject import Question, Subject
from tlaverify.induction.table.fixed_cells import make_decider
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.reading import read_candidate
from tlaverify.induction.table.run import check_candidate
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.traces.trace import Trace
from tlaverify.search.infer.ic3.search import GuessedLemmas, Ic3Search, NoLemmas
from tlaverify.search.infer.ic3.sizes import FixedModel
from tlaverify.search.invariance.engines.ic3 import SLICE
from tlaverify.search.invariance.outcome import Falsified, Inconclusive
from tlaverify.search.invariance.search import GoalSearch


def find_fixed_invariant(
    earlier: GoalSearch, name: str, is_listed: bool = False
) -> Inconclusive | Falsified | None:
    """The result of an open search, with lemmas that make the named invariant inductive in the model.

    It runs in a job, and goes on with the lemmas and the circuits of that search.  It may find a violation.

    is_listed  whether all states within the model's constraints were explored.  Only an answer that does not
               rest on them would be news.
    """
    goal = earlier.goal
    problem = goal.problem
    context = goal.context
    begun = earlier.ic3.begun
    if begun is None or not begun.has_circuit or (constants := _read_constants(problem)) is None:
        return None
    model = FixedModel(constants, ModelConstraints() if is_listed else _read_constraints(context.subject))
    search = Ic3Search(
        problem, earlier.ic3.circuits, goal.proved.whole.taken, context.prover.options.seed, model
    )
    # What is proved for every size may rest on assumptions, so the table gets all lemmas that it needs.
    while isinstance(found := search.advance((), SLICE), GuessedLemmas) or found is NoLemmas.PAUSED:
        goal.show_status(search.progress)
        if isinstance(found, GuessedLemmas) and not found.is_stable:
            types = {v: state_by_fields(type_, problem.system.own) for v, type_ in found.typing.types.items()}
            typing = found.typing.with_types(types)
            lemmas = [*found.lengths, *found.formulas]
            question = _ask(context, problem, name, [typing.formula, *lemmas])
            if held_for := _confirm(context, question, problem.goal, bool(model.constraints.names)):
                restated = [] if typing is found.typing else [typing.formula]  # the table would not find it
                typed = replace(problem, typing=found.typing)
                proof = goal.proved.propose_predicates(typed, [*restated, *lemmas])
                return Inconclusive(tuple(proof.lemmas.values()), None, proof=proof, holds_for=held_for)
            search.reject(None)
        pause(Cost.PLAIN)
    return Falsified(found) if isinstance(found, Trace) else None


def _read_constants(problem: Problem) -> Mapping[Symbol, Value] | None:
    system = problem.system
    if not isinstance(system, SystemWithExamples):
        return None
    is_whole = all(constant in system.examples for constant in system.constants if not constant.arity)
    return {**system.examples, **system.atoms} if is_whole else None


def _read_constraints(subject: Subject) -> ModelConstraints:
    """Without those that read TLC's own state, such as the level.  No circuit has that."""
    with suppress(DiagnosticError):
        if subject.model is not None:
            finite = subject.model.finite(subject.system)
            instance = finite.instance
            definitions = {**instance.system.definitions, **instance.replaced}
            states, steps = (
                {n: f for n, f in own.items() if not list_tlc_operators([f], instance, definitions, True)}
                for own in (finite.constraints, finite.action_constraints)
            )
            return ModelConstraints((*states.values(),), (*steps.values(),), (*states, *steps))
    return ModelConstraints()


def _identify(subject: Subject) -> tuple[Term, str]:
    """A question that names its invariant may choose another specification or configuration."""
    return subject.system.specification, subject.model.name if subject.model else ""


def _ask(context: QuestionContext, problem: Problem, name: str, lemmas: Sequence[Term]) -> Question:
    names = NamesAt(problem.system.module.scope)
    texts = tuple(show(lemma, names=names) for lemma in lemmas)
    return replace(context.question, properties=(name,), hints=(), lemmas=texts)


def _confirm(context: QuestionContext, question: Question, goal: Term, may_constrain: bool) -> str:
    """The constants for which the invariant is inductive with the lemmas, and any constraints; else empty."""
    options = InductiveOptions(context.roots, fixed_constants=True, fail_fast=True, status=context.status)
    with suppress(DiagnosticError):  # the question for every size has its own answer
        table = check_candidate(question, context.prover, options, context.workspace)
        if table.interrupted:
            raise KeyboardInterrupt
        # The question only has the name, which may mean another formula in the module that it reads.
        is_same_goal = [check.formula for check in table.subject.checks] == [goal]
        if not is_same_goal or _identify(table.subject) != _identify(context.subject):
            return ""
        constants = table.scope.constants.describe() or "the module as written"
        if table.passes and not table.bounds:
            return constants
        if may_constrain and (names := _confirm_within(context, question, options)):
            return f"{constants} within {' and '.join(names)}"
    return ""


def _confirm_within(outer: QuestionContext, question: Question, options: InductiveOptions) -> Sequence[str]:
    """The names of the model's constraints, if the invariant is inductive within them."""
    context, given = read_candidate(question, outer.prover, options, outer.workspace)
    formulas = [formula for _, formula in given]
    goal = conjunction(formulas[: -len(question.lemmas)])
    lemmas = formulas[-len(question.lemmas) :]
    constraints = _read_constraints(context.subject)
    system, _ = context.assume_model()
    decider = make_decider(context, system, conjunction(formulas), only_model=True)
    return constraints.names if holds_within(decider, goal, lemmas, constraints) else ()
