"""Counterexamples to induction from a solver's model, for the corner cases that splicing misses."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tlaverify.explain.counterexample.finite_search import find_counterexample
from tlaverify.explain.refute import QUICK
from tlaverify.induction.evidence.instances import make_instance
from tlaverify.induction.evidence.splicing import Spliced
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.models.states.constants import small_instances
from tlaverify.models.systems.verification_conditions import consecution
from tlaverify.models.traces.walks import FAILURES, Walks
from tlaverify.solvers.incremental import Open

_SCOPES: Final = (QUICK[0], replace(QUICK[0], naturals=3), replace(QUICK[0], naturals=4))
"""Two elements in a set, and ever more numbers.  If ``0 < Skew < Term``, only the last has one above Term."""
_BUDGET: Final = 2_000_000
"""Z3's resource units for one scope, about half a second."""
_STATES: Final = 200
"""These states only supply values for splicing, so a short walk suffices."""


def solve_counterexample(
    problem: Problem, invariant: Sequence[Term], target: Term, action: int, where: Open
) -> Spliced | None:
    """A small state of the invariant from which the action falsifies the target; None if none is found.

    The circuit has only one action, and the variables that the formulas mention.  The others get their values
    from an initial state.
    """
    system = problem.system
    step = consecution(system, system.actions[action], target, invariant)
    found = find_counterexample(step, _SCOPES, _BUDGET, candidates=0, where=where)
    if found is None or found.tables:
        return None
    given = {c: value for c, value in found.constants.items() if c in system.constants}
    with suppress(*FAILURES):
        constants = small_instances(system, 2, given)[0].constants
        walks = Walks(make_instance(problem, constants))
        walks.walk(_STATES)  # splicing needs reachable states with the same constants
        for initial in walks.states[:1]:
            return Spliced(walks, tuple(map(found.state.get, system.variables, initial)))
    return None
