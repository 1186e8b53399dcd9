"""Look for an invariant that holds for the constants of the TLC model, if its states are too many to list.

Only the table of ``verify inductive --fixed-constants`` decides that it does.
"""

from collections.abc import Mapping
from contextlib import suppress

from tlaverify.induction.engine.turns import Cost, pause
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.subject import Subject
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.run import check_candidate
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.search.infer.ic3.search import GuessedLemmas, Ic3Search, NoLemmas
from tlaverify.search.invariance.engines.ic3 import SLICE
from tlaverify.search.invariance.outcome import Inconclusive
from tlaverify.search.invariance.search import GoalSearch


def find_fixed_invariant(earlier: GoalSearch, name: str) -> Inconclusive | None:
    """The result of an open search, with lemmas that make the named invariant inductive in the model.

    It runs in a job, and goes on with the lemmas and the circuits of that search.
    """
    goal = earlier.goal
    problem = goal.problem
    begun = earlier.ic3.begun
    if begun is None or not begun.has_samples or (constants := _read_constants(problem)) is None:
        return None
    search = Ic3Search(
        problem, earlier.ic3.circuits, goal.proved.whole.taken, goal.context.prover.options.seed, constants
    )
    # What is proved for every size may rest on assumptions, so the table gets all lemmas that it needs.
    while isinstance(found := search.advance((), SLICE), GuessedLemmas) or found is NoLemmas.PAUSED:
        goal.show_status(search.progress)
        if isinstance(found, GuessedLemmas) and not found.is_stable:
            if held_for := _confirm(goal.context, problem, name, [found.typing.formula, *found.formulas]):
                proof = goal.proved.propose_predicates(replace(problem, typing=found.typing), found.formulas)
                return Inconclusive(tuple(proof.lemmas.values()), None, proof=proof, holds_for=held_for)
            search.reject(None)
        pause(Cost.PLAIN)
    return None


def _read_constants(problem: Problem) -> Mapping[Symbol, Value] | None:
    system = problem.system
    if not isinstance(system, SystemWithExamples):
        return None
    is_whole = all(constant in system.examples for constant in system.constants if not constant.arity)
    return {**system.examples, **system.atoms} if is_whole else None


def _identify(subject: Subject) -> tuple[Term, str]:
    """A question that names its invariant may choose another specification or configuration."""
    return subject.system.specification, subject.model.name if subject.model else ""


def _confirm(context: QuestionContext, problem: Problem, name: str, lemmas: list[Term]) -> str:
    """The constants for which the table finds the invariant inductive with the lemmas; else empty."""
    names = NamesAt(problem.system.module.scope)
    question = replace(
        context.question,
        properties=(name,),
        hints=(),
        lemmas=tuple(show(lemma, names=names) for lemma in lemmas),
    )
    options = InductiveOptions(context.roots, fixed_constants=True, fail_fast=True, status=context.status)
    with suppress(DiagnosticError):  # the question for every size has its own answer
        table = check_candidate(question, context.prover, options, context.workspace)
        if table.interrupted:
            raise KeyboardInterrupt
        if table.passes and not table.bounds and _identify(table.subject) == _identify(context.subject):
            return table.scope.constants.describe() or "the module as written"
    return ""
