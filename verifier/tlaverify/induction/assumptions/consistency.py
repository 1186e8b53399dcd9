"""Refuse a problem whose assumptions make every proof vacuous (``session.vacuity``)."""

from __future__ import annotations

from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.check import VacuityCheck
from tlaverify.explain.vacuity.contradiction import context_of_assumptions
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import rename
from tlaverify.kernel.sequent import Hypothesis
from tlaverify.kernel.term import Term, builtin
from tlaverify.language.semantics.printing import show
from tlaverify.models.systems.verification_conditions import initiation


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
