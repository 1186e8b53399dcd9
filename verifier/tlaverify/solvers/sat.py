"""Incremental SAT solving over one growing circuit.

Source: G. Audemard, J.-M. Lagniez and L. Simon, "Improving Glucose for incremental SAT solving with
assumptions", SAT 2013.
"""

from collections.abc import Iterable
from typing import Final

lazy from pysat.solvers import Cadical195, Glucose4

from tlaverify.encodings.finite.circuit import TRUE, Assignment, Circuit, Lit
from tlaverify.kernel.meter import Operation, charge

_MAX_CONFLICTS: Final = 5_000
_MAX_PROPAGATIONS: Final = 3_000_000
"""The work in one call of the solver, about a second.  Ctrl-C and the budget are handled between two calls.

In a dense circuit, a conflict takes 10,000 propagations.  Glucose tests both limits only at a restart.
"""
_MAX_CALLS: Final = 6
"""The number of calls after which a query counts as unknown.  One hard query must not use up the budget."""
_LARGEST_BUDGET: Final = 2**31 - 1
"""CaDiCaL takes its limit as a C int.  A larger one would wrap around."""
_FOR_REFUTATIONS: Final = {"stabilize": 0, "walk": 0}
"""CaDiCaL's configuration ``--unsat``.  Most hard queries are cells that hold."""


class SatSolver:
    """Searches for models of a circuit.

    conflicts  the budget for hard queries, which CaDiCaL gets.  It cannot be interrupted, so it must run in a
               worker process.  By default, Glucose answers many easy queries.
    """

    def __init__(self, circuit: Circuit, conflicts: int | None = None) -> None:
        self._circuit: Final = circuit
        self._solver: Final = Glucose4() if conflicts is None else Cadical195()
        if conflicts is not None:
            self._solver.configure(_FOR_REFUTATIONS)
        self._solver.add_clause([TRUE])
        self._conflicts: Final = conflicts
        self._defined: Final = {TRUE}
        self._propagations = 0

    def require(self, asserted: Iterable[Lit]) -> None:
        """Require these literals to be true in all further models."""
        for lit in asserted:
            self._solver.add_clause([lit])
            self._define([lit])

    def _define(self, lits: Iterable[Lit]) -> None:
        add, todo = self._solver.add_clause, list(map(abs, lits))
        while todo:  # the Tseitin encoding of the gates that are new
            node = todo.pop()
            if node not in self._defined and (parts := self._circuit.parts(node)) is not None:
                self._defined.add(node)
                add([node, *[-p for p in parts]])
                for part in parts:
                    add((-node, part))
                todo.extend(map(abs, parts))

    def is_satisfiable(self, assumed: Iterable[Lit], sparse: bool = False) -> bool | None:
        """Whether the circuit has a model in which the assumed literals are true; None if it gave up.

        sparse  prefer models with few true inputs, which are states with small sets and numbers.
        """
        assumed = list(assumed)
        self._define(assumed)
        if self._conflicts is not None:
            self._solver.conf_budget(min(self._conflicts, _LARGEST_BUDGET))
            answer = self._solver.solve_limited(assumed)
            return None if answer is None else bool(answer)
        if sparse:
            self._solver.set_phases([-i for i in self._circuit.inputs])
        for _ in range(_MAX_CALLS):
            self._solver.conf_budget(_MAX_CONFLICTS)
            self._solver.prop_budget(_MAX_PROPAGATIONS)
            # without expect_interrupt, the library replaces Python's handler of SIGINT
            answer = self._solver.solve_limited(assumed, expect_interrupt=True)
            before, self._propagations = self._propagations, self._solver.accum_stats()["propagations"]
            # Each call also resets the phases and reads the model, which visits every gate.
            charge(Operation.SAT_PROPAGATION, self._propagations - before + len(self._defined))
            if answer is not None:
                return bool(answer)
        return None

    def read_assignment(self) -> Assignment:
        """The model that was found last."""
        model = self._solver.get_model()
        true = frozenset(i for i in self._circuit.inputs if i <= len(model) and model[i - 1] > 0)
        return Assignment(self._circuit, true)

    def read_core(self) -> frozenset[Lit]:
        """The unsat core of the last query, which must have been unsatisfiable."""
        return frozenset(self._solver.get_core() or ())
