"""The result *holds*, and the only function that creates it."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from tlaverify.encodings.finite.circuit import FALSE, Lit
from tlaverify.encodings.finite.ground import GENERATED, Grounder
from tlaverify.solvers.circuits import CircuitSolver


@dataclass(frozen=True, slots=True)
class Holds:
    """A cell has no counterexample for one choice of constants, whatever TLA+ leaves open.

    bounds  the user's own ``Gen(n)`` that limit the state before the step.
    """

    bounds: tuple[str, ...]


def conclude_holds(
    grounder: Grounder, solver: CircuitSolver, violation: Lit, premises: Collection[Lit]
) -> Holds | None:
    """``Holds`` if the circuit is exact, and the premises exclude the violation; else None.

    Unless that is trivial, the solver's last query must have been about these literals, and unsatisfiable.
    """
    has_own_cuts = any(not cut.startswith(GENERATED) for cut in grounder.cuts)
    if not grounder.is_exact or has_own_cuts:
        return None
    is_trivial = violation == FALSE or -violation in premises
    if is_trivial or solver.has_refuted([violation, *premises]):
        return Holds(tuple(grounder.cuts))
    return None
