"""Incremental SAT solving over one growing circuit (ADR 028).

Source: G. Audemard, J.-M. Lagniez and L. Simon, "Improving Glucose for incremental SAT solving with
assumptions", SAT 2013.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from tlaverify.encodings.finite.circuit import TRUE, Circuit, Lit
from tlaverify.kernel.meter import Operation, charge

_MAX_CONFLICTS: Final = 5_000
"""The number of conflicts in one call of the solver.  Ctrl-C is handled between two calls."""
_MAX_CALLS: Final = 6
"""The number of calls after which a query counts as unknown.  One hard query must not use up the budget."""


class SatSolver:
    """Searches for models of a circuit in which the literals ``asserted`` are true."""

    def __init__(self, circuit: Circuit, asserted: Iterable[Lit]) -> None:
        from pysat.solvers import Glucose4  # imported late: many proofs need no SAT solver

        self._circuit: Final = circuit
        self._solver: Final = Glucose4([[TRUE]])
        self._defined: Final = {TRUE}
        self._propagations = 0
        for literal in asserted:
            self.require(literal)

    def require(self, *clause: Lit) -> None:
        """Require one of these literals to be true in all further models."""
        add, todo = self._solver.add_clause, list(map(abs, clause))
        add(clause)
        while todo:  # the Tseitin encoding of the gates that are new
            node = todo.pop()
            if node not in self._defined and (parts := self._circuit.parts(node)) is not None:
                self._defined.add(node)
                add([node, *[-p for p in parts]])
                for part in parts:
                    add((-node, part))
                todo.extend(map(abs, parts))

    def is_satisfiable(self, assumed: Iterable[Lit], sparse: bool = False) -> bool | None:
        """Whether the circuit has a model in which the assumed inputs are true; None if the budget ran out.

        sparse  prefer models with few true inputs, which are states with small sets and numbers.
        """
        assumed = list(assumed)
        if sparse:
            self._solver.set_phases([-i for i in self._circuit.inputs])
        for _ in range(_MAX_CALLS):
            self._solver.conf_budget(_MAX_CONFLICTS)
            # without expect_interrupt, the library replaces Python's handler of SIGINT
            answer = self._solver.solve_limited(assumed, expect_interrupt=True)
            before, self._propagations = self._propagations, self._solver.accum_stats()["propagations"]
            # Each call also resets the phases and reads the model, which visits every gate.
            charge(Operation.SAT_PROPAGATION, self._propagations - before + len(self._defined))
            if answer is not None:
                return bool(answer)
        return None

    def read_last_model(self) -> frozenset[Lit]:
        """The true inputs of the model that was found last."""
        model = self._solver.get_model()
        return frozenset(i for i in self._circuit.inputs if i <= len(model) and model[i - 1] > 0)

    def read_core(self) -> frozenset[Lit]:
        """The unsat core of the last query, which must have been unsatisfiable."""
        return frozenset(self._solver.get_core() or ())
