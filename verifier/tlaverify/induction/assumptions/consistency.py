"""Refuse assumptions that make every proof vacuous (``session.vacuity``), or that allow no instance."""

from collections.abc import Sequence

from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.check import VacuityCheck
from tlaverify.explain.vacuity.contradiction import context_of_assumptions
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.hypotheses import rename
from tlaverify.kernel.sequent import Hypothesis
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin
from tlaverify.language.semantics.printing import show
from tlaverify.models.states.constants import are_satisfiable, small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.verification_conditions import initiation
from tlaverify.obligations.context import ContextFact


def require_consistent(
    problem: Problem, prover: Prover, work: float = 0.0, is_brief: bool = False
) -> tuple[Hypothesis, ...]:
    """Return the assumptions if no constants were found that satisfy them, and otherwise ().

    work  the nominal seconds that the hardest proof step took; 0 if there is no proof yet.
    is_brief  as for ``VacuityCheck``.

    Raises DiagnosticError if the assumptions are contradictory, or leave a set empty.
    """
    system = problem.system
    facts = [_name_by_formula(f.hypothesis, problem) for f in system.assumptions]
    context = context_of_assumptions(
        initiation(system, builtin("TRUE")), facts, f"{system.module.name}!{system.name}"
    )
    found = context and VacuityCheck(prover.options, prover.pool, work, is_brief=is_brief).check_assumptions(
        context, system
    )
    if found and found.is_evidence:
        raise DiagnosticError([found.describe(system.name, system.place)])
    return found.facts if found else ()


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
