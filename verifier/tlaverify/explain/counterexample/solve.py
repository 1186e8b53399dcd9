"""Find models of a circuit with Z3."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from tlaverify.encodings.finite.circuit import Circuit, Lit, name_of
from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver, LocalContext, Open


class Solver:
    """Searches for models of a circuit in which given literals are true.

    budget  Z3's resource units for each query.  They are deterministic, unlike time.
    where   opens the context of Z3; ``WorkerPool.open_context`` opens one that may crash.
    """

    def __init__(
        self, circuit: Circuit, asserted: Sequence[Lit], budget: int, where: Open = LocalContext
    ) -> None:
        self._solver = IncrementalSolver(budget, "QF_FD", where=where)
        self._circuit = circuit
        self._written: set[int] = set()
        self._bounds: dict[tuple[int, ...], str] = {}
        self.require(asserted)

    def require(self, asserted: Sequence[Lit]) -> None:
        """Require these literals to be true in all further models."""
        self._solver.add(self._circuit.script(asserted, self._written))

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
