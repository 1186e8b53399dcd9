"""A SAT solver for IC3's many small queries on one circuit.

Unlike ``solvers.sat``, it takes clauses, and numbers only the nodes that it is asked about.  Most nodes
of the circuit belong to atoms that no lemma uses, and each query would have to assign them.
"""

from collections.abc import Iterable, Sequence
from typing import Final

from pysat.solvers import Glucose4

from tlaverify.encodings.finite.circuit import TRUE, Circuit, Lit
from tlaverify.kernel.meter import Operation, charge
from tlaverify.search.infer.ic3.gates import list_cone

_PROPAGATIONS_PER_CALL: Final = 3_000_000
"""Ctrl-C and the budget are handled between two calls."""
_MAX_CALLS: Final = 20
"""One hard query must not use up the budget."""
_CALL_OVERHEAD: Final = 800
"""In propagations."""

type Switch = int
"""A variable of the solver that is no node of the circuit."""


class GaveUp(Exception):
    """The search cannot go on in this instance."""


class ClauseSolver:
    """Clauses and assumptions are in the solver's own variables, which ``translate`` gives."""

    def __init__(self, circuit: Circuit) -> None:
        self._circuit: Final = circuit
        self._solver: Final = Glucose4()
        self._variables: Final = {TRUE: 1}
        self._count = 1
        self._propagations = 0
        self._model: list[int] | None = None
        self._solver.add_clause([1])

    def make_switch(self) -> Switch:
        self._count += 1
        return self._count

    def translate(self, lit: Lit) -> int:
        variables = self._variables
        if abs(lit) not in variables:
            add = self._solver.add_clause
            edges = 0
            for node in list_cone(self._circuit, [lit], variables):
                own = variables[node] = self.make_switch()
                parts = [variables[p] if p > 0 else -variables[-p] for p in self._circuit.parts(node) or ()]
                add([own, *[-part for part in parts]] if parts else [own, -own])
                for part in parts:
                    add((-own, part))
                edges += 1 + len(parts)
            charge(Operation.SIMULATED_GATE, 3 * edges)
        return variables[lit] if lit > 0 else -variables[-lit]

    def add_clauses(self, clauses: Sequence[Sequence[int]]) -> None:
        for clause in clauses:
            self._solver.add_clause(clause)
        charge(Operation.SIMULATED_GATE, 3 * len(clauses))

    def require(self, lits: Iterable[Lit]) -> None:
        self.add_clauses([[self.translate(lit)] for lit in lits])

    def solve(self, assumed: Sequence[int]) -> bool:
        """Raises GaveUp."""
        self._model = None
        for _ in range(_MAX_CALLS):
            self._solver.prop_budget(_PROPAGATIONS_PER_CALL)
            # without expect_interrupt, the library replaces Python's handler of SIGINT
            answer = self._solver.solve_limited(assumed, expect_interrupt=True)
            before = self._propagations
            self._propagations = self._solver.accum_stats()["propagations"]
            charge(Operation.SAT_PROPAGATION, self._propagations - before + len(assumed) + _CALL_OVERHEAD)
            if answer is not None:
                return bool(answer)
        raise GaveUp

    def is_true(self, variable: int) -> bool:
        """In the last model."""
        if self._model is None:
            self._model = self._solver.get_model()
            charge(Operation.SAT_PROPAGATION, self._count)
        return abs(variable) <= len(self._model) and self._model[abs(variable) - 1] == variable

    def read(self, inputs: Iterable[Lit]) -> list[Lit]:
        """Each input, or its negation if it is false in the last model."""
        variables = self._variables
        return [one if one in variables and self.is_true(variables[one]) else -one for one in inputs]

    def read_core(self) -> set[int]:
        """The assumptions that the last query has needed to be unsatisfiable."""
        return set(self._solver.get_core() or ())
