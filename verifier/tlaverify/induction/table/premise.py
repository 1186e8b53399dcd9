"""Make sure that an answer that names its constants is about something (``session.vacuity``)."""

from tlaverify.check.session.vacuity.check import Findings, VacuityCheck, select_findings
from tlaverify.check.session.vacuity.consistency import UNDECIDED, VACUOUS
from tlaverify.check.session.vacuity.finding import Vacuity
from tlaverify.check.session.vacuity.instances import has_initial_state
from tlaverify.induction.assumptions.consistency import examine_assumptions
from tlaverify.induction.graph.cells import INIT
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.models.modelcheck.results import INITIAL
from tlaverify.models.systems.read import restrictions


def examine_fixed_premise(problem: Problem, fixed: FixedCells, check: VacuityCheck) -> Findings:
    """These constants must have an initial state themselves.  Raises DiagnosticError for contradictions."""
    constants = fixed.decider.constants
    initial = [answer for key, answer in fixed.answers.items() if key.column == INIT and fixed.suffices(key)]
    has_state = initial[0].is_enabled if initial else None
    if has_state is None and constants.is_given and not constants.unknowns:
        has_state = any(map(has_initial_state, constants.instances)) or None
    # Nothing has evaluated the assumptions about unknown constants, unless a state is confirmed.
    is_evaluated = constants.is_given and (has_state is not None or not constants.unknowns)
    assumed = () if is_evaluated else examine_assumptions(problem, check)
    if has_state is False:
        return (Vacuity(VACUOUS, INITIAL, reason="no state satisfies the initial predicate"),)
    if has_state and not restrictions(problem.system):
        return assumed
    found = [*assumed, *check.check_system(problem.system, [], has_fixed_sizes=True)]
    if initial and not has_state and not found:  # the state that was found may need other constants
        reason = "no initial state could be confirmed for these constants"
        found.append(
            Vacuity(UNDECIDED, INITIAL, reason=reason, hint="choose smaller ones with --set NAME=VALUE")
        )
    return select_findings(found)
