"""Find models of a circuit with Z3, and choose the solver for a circuit."""

import re
from collections.abc import Iterable, Sequence
from typing import Final

from tlaverify.encodings.finite.circuit import TRUE, Assignment, Circuit, Lit, name_of
from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver
from tlaverify.solvers.sat import SatSolver

_CONFLICTS: Final = 400_000
_RESOURCES: Final = 60_000_000
"""The work of CaDiCaL and of Z3 for one query: about half a minute."""


class _IntegerSolver:
    """Searches for models of a circuit with integers.

    budget  Z3's resource units for each query.  They are deterministic, unlike time.
    """

    def __init__(self, circuit: Circuit, budget: int) -> None:
        self._solver = IncrementalSolver(budget, {"produce-unsat-cores": True})
        self._circuit = circuit
        self._written: set[int] = set()

    def require(self, asserted: Sequence[Lit]) -> None:
        """Require these literals to be true in all further models."""
        self._solver.add(self._circuit.script(asserted, self._written))

    def is_satisfiable(self, assumed: Sequence[Lit], _sparse: bool) -> bool | None:
        """Whether the circuit has a model in which the literals hold; None if the budget ran out."""
        self._solver.add(self._circuit.script((), self._written, assumed))
        answer = self._solver.ask(dict.fromkeys(map(name_of, assumed)))
        return None if answer is Answer.UNKNOWN else answer is Answer.SAT

    def read_assignment(self) -> Assignment:
        """The last model, with its integers."""
        circuit = self._circuit
        values = self._solver.read_values([*map(name_of, (*circuit.inputs, *circuit.integer_inputs))])
        true = frozenset(lit for lit in circuit.inputs if values[name_of(lit)])
        return Assignment(circuit, true, {node: values[name_of(node)] for node in circuit.integer_inputs})

    def read_core(self) -> frozenset[Lit]:
        """The assumed literals that the last unsatisfiable query has needed."""
        found = re.findall(r"(not )?x(\d+)", self._solver.read_core())
        return frozenset(-int(node) if negated else int(node) for negated, node in found)


class CircuitSolver:
    """Decides a growing circuit with CaDiCaL, and with Z3 once it has integers.  Use it in a worker process.

    budget  a factor on the work for each query.  With None, Glucose answers many easy queries in any process,
            and gives up if the circuit has integers.
    """

    def __init__(self, circuit: Circuit, budget: float | None) -> None:
        self._circuit, self._budget = circuit, budget
        self._required: list[Lit] = []
        conflicts = None if budget is None else max(1, int(budget * _CONFLICTS))
        self._solver: SatSolver | _IntegerSolver = SatSolver(circuit, conflicts)
        self._sent = 0

    def require(self, *lits: Lit) -> None:
        """Require all these literals to be true in all further models."""
        self._required += lits

    def is_satisfiable(self, assumed: Iterable[Lit] = (), sparse: bool = False) -> bool | None:
        """Whether there is a model in which the literals hold; None if the budget ran out.

        sparse  as for ``SatSolver``.
        """
        circuit = self._circuit
        if (circuit.arithmetic or circuit.integer_inputs) and isinstance(self._solver, SatSolver):
            if self._budget is None:
                return None
            self._solver = _IntegerSolver(circuit, max(1, int(self._budget * _RESOURCES)))
            self._sent = 0
        new, self._sent = self._required[self._sent :], len(self._required)
        self._solver.require(new)
        return self._solver.is_satisfiable([lit for lit in assumed if lit != TRUE], sparse)

    def read_assignment(self) -> Assignment:
        return self._solver.read_assignment()

    def read_core(self) -> frozenset[Lit]:
        return self._solver.read_core()
