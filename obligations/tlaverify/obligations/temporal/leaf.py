"""Prove an obligation by propositional temporal reasoning."""

from __future__ import annotations

from tlaverify.kernel.exact import closed_tableau
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import ClosedTableau
from tlaverify.obligations.ptl import DEFAULT_BUDGET, Closed, Exhausted, Satisfiable, decide
from tlaverify.obligations.ptl.decide import Result
from tlaverify.obligations.temporal.abstraction import abstract_obligation
from tlaverify.obligations.temporal.arbitrary import for_arbitrary_constants


def decide_temporal(
    obligation: Obligation, budget: int = DEFAULT_BUDGET
) -> ClosedTableau | Satisfiable | Exhausted:
    """Search for a model of the negated obligation by the temporal decision procedure.

    Returns a ClosedTableau if there is none, so that the obligation is proved.  Returns Open with a model if
    there is one; this is not a counterexample, because atoms are abstractions.  Returns Exhausted after
    ``budget`` steps.  If the goal is quantified, it is then tried for arbitrary constants.

    Raises DiagnosticError for a prime around an action or a temporal formula.
    """
    found = _decide(obligation, budget)
    if not isinstance(found, Closed) and (opened := for_arbitrary_constants(obligation)) is not None:
        again = _decide(opened, budget)
        found = again if isinstance(again, Closed) else found
    return closed_tableau(obligation, found.states) if isinstance(found, Closed) else found


def _decide(obligation: Obligation, budget: int) -> Result:
    abstraction = abstract_obligation(obligation)
    return decide(abstraction.formula, abstraction.rigid, budget)
