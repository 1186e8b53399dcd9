"""Check that the assumptions are consistent: a contradiction would imply any property."""

from __future__ import annotations

from tlaverify.check.session.consistency import check_consistency, contradiction
from tlaverify.check.session.prove import Prover
from tlaverify.explain.vacuity.contradiction import context_of_assumptions
from tlaverify.induction.premises.model_assumptions import holds_in_model
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import Annotation, DiagnosticError
from tlaverify.kernel.hypotheses import rename
from tlaverify.kernel.sequent import Hypothesis
from tlaverify.kernel.term import Term, builtin
from tlaverify.language.semantics.printing import show
from tlaverify.models.states.assuming import conditions
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.verification_conditions import initiation


def require_consistent(problem: Problem, prover: Prover, work: float = 0.0) -> tuple[Hypothesis, ...]:
    """Return the assumptions if their consistency is unknown, and () if they are consistent.

    work  the nominal seconds that the hardest proof step took; 0 if there is no proof yet.

    Raises DiagnosticError, with the contradictory assumptions, if they are inconsistent.
    """
    system = problem.system
    if _has_satisfying_constants(system):
        return ()
    facts = [_name_by_formula(f.hypothesis, problem) for f in system.assumptions]
    question = context_of_assumptions(
        initiation(system, builtin("TRUE")), facts, f"{system.module.name}!{system.name}"
    )
    if question is None:
        return ()
    found = check_consistency(
        [question], prover.options, prover.pool, {question.id: work}, alone=lambda context: context
    )[question.id]
    if found.contradictory:
        place = Annotation(system.place)
        raise DiagnosticError([contradiction(system.name, place, found.contradictory)])
    return found.undecided


def _has_satisfying_constants(system: TransitionSystem) -> bool:
    """Whether all assumptions are true for the constants of the TLC model or of a small instance.

    Evaluating them takes a fraction of the time that solvers need to find a model.
    """
    if isinstance(system, SystemWithExamples) and all(holds_in_model(system, f) for f in system.assumed):
        return True
    try:
        return not conditions(small_instances(system, 2)[0])
    except NotExplored:
        return False


def _name_by_formula(fact: Hypothesis, problem: Problem) -> Hypothesis:
    """Name an assumption of the command line by its formula, because it has no place in a file."""
    if fact.name not in problem.additions.assumed or not isinstance(fact.statement, Term):
        return fact
    return rename(fact, f"--assume '{show(fact.statement)}'", None)
