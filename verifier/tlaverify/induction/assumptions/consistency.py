"""Refuse assumptions that make every proof vacuous (``vacuity.check``), or that allow no instance."""

from collections.abc import Container, Sequence

from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.check import Findings, VacuityCheck, has_evidence, select_findings
from tlaverify.explain.vacuity.contradiction import context_of_system, with_facts
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.hypotheses import rename
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.printing import show
from tlaverify.models.states.constants import are_satisfiable, small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.obligations.context import ContextFact


def require_consistent(problem: Problem, prover: Prover) -> None:
    """Raise DiagnosticError if a brief search finds that the assumptions contradict, or leave a set empty."""
    examine_assumptions(problem, VacuityCheck(prover.options, prover.pool, is_brief=True))


def examine_assumptions(problem: Problem, check: VacuityCheck) -> Findings:
    """The doubts about the assumptions.  Raises DiagnosticError like ``require_consistent``."""
    return _refuse_evidence(check.check_assumptions(_build_context(problem), problem.system), problem)


def examine_premise(
    problem: Problem, properties: Sequence[Term], check: VacuityCheck, has_behaviour: bool = False
) -> Findings:
    """The findings for a proof about all constants.  Raises DiagnosticError like ``require_consistent``.

    has_behaviour  as for ``VacuityCheck.check_system``.
    """
    # A false AXIOM is quickly found, and an example of the system serves for the other assumptions, too.
    _refuse_evidence(check.check_axioms(_build_context(problem)), problem)
    found = check.check_system(problem.system, properties, has_behaviour=has_behaviour)
    return select_findings([*examine_assumptions(problem, check), *found])


def _build_context(problem: Problem) -> Obligation:
    facts = [_name_by_formula(fact.hypothesis, problem) for fact in problem.system.assumptions]
    return with_facts(context_of_system(problem.system), facts)


def _refuse_evidence(found: Findings, problem: Problem) -> Findings:
    if has_evidence(found):
        raise DiagnosticError([found[0].describe(problem.system.name, problem.system.place)])
    return found


def without_unused(problem: Problem, used: Container[Term]) -> Problem:
    """Drop the TLC model's assumptions on which a proof does not rest.  They are no part of its premise."""
    system = problem.system
    unused = {formula for formula in problem.from_model if formula not in used}
    kept = tuple(fact for fact in system.assumptions if fact.hypothesis.statement not in unused)
    return replace(problem, system=replace(system, assumptions=kept)) if unused else problem


def _name_by_formula(fact: Hypothesis, problem: Problem) -> Hypothesis:
    """Name an assumption of the command line by its formula, because it has no place in a file."""
    if fact.name not in problem.additions.assumed or not isinstance(fact.statement, Term):
        return fact
    return rename(fact, f"--assume '{show(fact.statement)}'", None)


def require_instance(system: TransitionSystem, added: Sequence[str] = ()) -> None:
    """Raise DiagnosticError, and blame assumptions, if no small constants satisfy them all.

    added  the names of assumptions that are not in the module's text.
    """
    try:
        small_instances(system, 2)
        return
    except NotExplored as error:
        refused = error
    assumed = system.assumptions
    if _is_satisfiable(system, assumed):
        raise refused
    blamed = [f for f in assumed if _is_satisfiable(system, [a for a in assumed if a is not f])]
    if not blamed and _is_satisfiable(system, []):
        blamed = [f for f in assumed if not _is_satisfiable(system, [f])] or list(assumed)
    if not blamed:
        raise refused
    alone = [f for f in blamed if not _is_satisfiable(system, [f])]
    blamed = alone or blamed
    marks = []
    notes = []
    for fact in blamed:
        hypothesis = fact.hypothesis
        if hypothesis.name in added and isinstance(hypothesis.statement, Term):
            notes.append(f"--assume {show(hypothesis.statement)}")
        elif hypothesis.place is not None:
            marks.append(Annotation(hypothesis.place))
    message = "no small constants satisfy " + (
        "this assumption" if len(blamed) == 1 else "these assumptions together"
    )
    hint = "correct it, or give the constants values in a TLC configuration beside the module"
    raise DiagnosticError([Diagnostic("invariant", message, tuple(marks), notes=tuple(notes), hints=(hint,))])


def _is_satisfiable(system: TransitionSystem, assumptions: Sequence[ContextFact]) -> bool:
    return are_satisfiable(replace(system, assumptions=tuple(assumptions)))
