"""Find models of a circuit with Z3, and choose the solver for a circuit."""

from __future__ import annotations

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
_WITH_CORES: Final = {"produce-unsat-cores": True}


class Solver:
    """Searches for models of a circuit in which given literals are true.

    budget  Z3's resource units for each query.  They are deterministic, unlike time.
    cores   whether ``read_core`` is needed.
    """

    def __init__(self, circuit: Circuit, asserted: Sequence[Lit], budget: int, cores: bool = False) -> None:
        self._solver = IncrementalSolver(
            budget,
            "ALL" if circuit.arithmetic or circuit.integer_inputs else "QF_FD",
            _WITH_CORES if cores else {},
        )
        self._circuit = circuit
        self._written: set[int] = set()
        self._bounds: dict[tuple[int, ...], str] = {}
        self.require(asserted)

    def require(self, asserted: Sequence[Lit]) -> None:
        """Require these literals to be true in all further models."""
        self._solver.add(self._circuit.script(asserted, self._written))

    def is_satisfiable(self, assumed: Sequence[Lit]) -> bool | None:
        """Whether the circuit has a model in which the literals hold; None if the budget ran out."""
        self._solver.add(self._circuit.script((), self._written, assumed))
        answer = self._solver.ask(dict.fromkeys(map(name_of, assumed)))
        return None if answer is Answer.UNKNOWN else answer is Answer.SAT

    def read_assignment(self) -> Assignment:
        """The last model, with its integers."""
        nodes = self._circuit.integer_inputs
        found = self._solver.values(list(map(name_of, nodes)))
        numbers = [int(value) if isinstance(value, str) else -int(str(value[1])) for value in found]
        return Assignment(self._circuit, self.last_model(), dict(zip(nodes, numbers, strict=True)))

    def read_core(self) -> frozenset[Lit]:
        """The assumed literals that the last unsatisfiable query has needed."""
        found = re.findall(r"(not )?x(\d+)", self._solver.read_core())
        return frozenset(-int(node) if negated else int(node) for negated, node in found)

    def satisfiable(self, assumed: Iterable[Lit], also: Iterable[str] = ()) -> bool:
        """Whether a model is found within the budget in which the literals hold."""
        return self._solver.ask([*dict.fromkeys(map(name_of, assumed)), *also]) is Answer.SAT

    def model(self, assumed: Iterable[Lit], also: Iterable[str] = ()) -> frozenset[Lit] | None:
        """The true inputs of a model in which the literals hold; None if none is found within the budget."""
        return self.last_model() if self.satisfiable(assumed, also) else None

    def last_model(self) -> frozenset[Lit]:
        """The true inputs of the model that was found last."""
        inputs = self._circuit.inputs
        true = self._solver.true_among(list(map(name_of, inputs)))
        return frozenset(i for i in inputs if name_of(i) in true)

    def at_most(self, number: int, counted: Sequence[Lit]) -> str:
        """A literal for the assumption that at most ``number`` of the inputs are true."""
        bound = self._bounds.get((number, *counted))
        if bound is None:
            bound = self._bounds[number, *counted] = f"bound{len(self._bounds)}"
            most = f"((_ at-most {number}) {' '.join(map(name_of, counted))})" if counted else "true"
            self._solver.add(f"(declare-const {bound} Bool)(assert (=> {bound} {most}))")
        return bound

    def minimised(self, model: frozenset[Lit], wanted_false: Sequence[Lit]) -> frozenset[Lit]:
        """A model in which the set of true inputs among ``wanted_false`` is minimal."""
        wanted = list(dict.fromkeys(wanted_false))
        low = [-i for i in wanted if i not in model]
        for i in wanted:
            if i in model and i not in low:
                better = self.model([*low, -i])
                if better is None:
                    low.append(i)
                else:
                    model = better
                    low = [*[x for x in low if x > 0], *(-j for j in wanted if j not in model)]
        return model

    def exclude(self, model: frozenset[Lit]) -> None:
        """Rule this model out."""
        clause = [name_of(-i if i in model else i) for i in self._circuit.inputs]
        self._solver.add(f"(assert (or false {' '.join(clause)}))")


class CircuitSolver:
    """Decides a growing circuit with CaDiCaL, and with Z3 once it has integers.  Use it in a worker process.

    budget  a factor on the work for each query.  With None, Glucose answers many easy queries in any process,
            and gives up if the circuit has integers.
    """

    def __init__(self, circuit: Circuit, budget: float | None) -> None:
        self._circuit, self._budget = circuit, budget
        self._required: list[Lit] = []
        conflicts = None if budget is None else max(1, int(budget * _CONFLICTS))
        self._solver: SatSolver | Solver = SatSolver(circuit, (), conflicts)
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
            self._solver = Solver(circuit, (), max(1, int(self._budget * _RESOURCES)), cores=True)
            self._sent = 0
        new, self._sent = self._required[self._sent :], len(self._required)
        lits = [lit for lit in assumed if lit != TRUE]
        if isinstance(self._solver, Solver):
            self._solver.require(new)
            return self._solver.is_satisfiable(lits)
        for lit in new:
            self._solver.require(lit)
        return self._solver.is_satisfiable(lits, sparse)

    def read_assignment(self) -> Assignment:
        return self._solver.read_assignment()

    def read_core(self) -> frozenset[Lit]:
        return self._solver.read_core()
