"""The transitions of the tableau, from a SAT solver.

A model of a state's unfolding *promises* formulas for the next instant, and lets eventualities wait.  Only
models with a minimal set of promises matter, because fewer requirements have more models.

Source: J. Li, S. Zhu, G. Pu and M. Vardi, "SAT-based explicit LTL reasoning", 2015.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Final

from msgspec import Struct
lazy from pysat.solvers import Glucose4

from tlaverify.obligations.ptl.certificate import State, UnfoldedFormulas
from tlaverify.obligations.ptl.formula import Formula, conjuncts

_MAX_CONFLICTS: Final = 20_000
"""The limit for one call of the SAT solver: a fraction of a second.  Real steps need a few conflicts."""


class BudgetExceeded(Exception):
    """The search needs more calls of the SAT solver than it may make, or one call is too hard."""


class Transition(Struct, frozen=True):
    """The atoms have these ``values`` now, ``target`` must hold next, and ``waiting`` are not fulfilled."""

    values: Mapping[str, bool]
    target: State
    waiting: frozenset[Formula]


class Transitions:
    """Enumerates the transitions of states.  Call ``close`` at the end.

    budget  the number of calls of the SAT solver.
    """

    def __init__(self, rigid: frozenset[str], budget: int) -> None:
        self._circuit = UnfoldedFormulas(rigid)
        self._solver = Glucose4()
        self._budget = budget
        self._known_gates = 0
        self._formulas: dict[int, Formula] = {}  # by input, for ``later`` and ``waits``
        self._atoms: dict[int, str] = {}
        self.needed: dict[State, State] = {}
        """For each state whose transitions are all known, the formulas that exclude further ones."""

    def close(self) -> None:
        self._solver.delete()

    def state(self, formulas: Iterable[Formula]) -> State:
        """A state for the formulas: in a fixed order, and without those that ``[]`` of them implies."""
        circuit = self._circuit
        given = list(formulas)
        implied = {part for f in given if f.op == "always" for part in conjuncts(f.args[0])}
        numbered = {circuit.input(circuit.later, f): f for f in given if f not in implied}
        return tuple(numbered[n] for n in sorted(numbered))

    def exclude(self, state: State) -> None:
        """The state has no model, so no transition needs to lead to it or to a superset of it."""
        self._solver.add_clause([-self._circuit.input(self._circuit.later, f) for f in state])

    def of(self, state: State) -> Iterator[Transition]:
        """The minimal transitions.  Each is searched only when it is asked for.  Raises BudgetExceeded."""
        roots = [self._circuit.holds(f) for f in state]
        self._add_new_gates()
        active = self._circuit.new_node()  # switches on the clauses that block this state's transitions
        while self._solve([active, *roots]):
            values, promises = self._minimal_model(roots, active)
            later = [n for n in sorted(promises) if self._circuit.later.get(self._formulas[n]) == n]
            waiting = frozenset(self._formulas[n] for n in promises.difference(later))
            yield Transition(values, self.state(self._formulas[n] for n in later), waiting)
        core = set(self._solver.get_core() or ())
        self.needed[state] = tuple(f for f, root in zip(state, roots, strict=True) if root in core)
        self._solver.add_clause([-active])

    def _minimal_model(self, roots: Sequence[int], active: int) -> tuple[dict[str, bool], set[int]]:
        """Shrink the promises of the last model, and block all models that make at least these."""
        while True:
            values, promises = self._justify(roots, self._solver.get_model())
            self._solver.add_clause([-active, *(-n for n in sorted(promises))])
            others = [-n for n in self._formulas if n not in promises]
            if not self._solve([active, *roots, *others]):
                return values, promises

    def _justify(self, roots: Sequence[int], model: Sequence[int]) -> tuple[dict[str, bool], set[int]]:
        """The atoms and the promises that make the roots true in the model."""
        values: dict[str, bool] = {}
        promises: set[int] = set()
        seen: set[int] = set()
        todo = list(roots)
        while todo:
            node = todo.pop()
            if node in seen:
                continue
            seen.add(node)
            if node in self._formulas:
                promises.add(node)
            elif abs(node) in self._atoms:
                values[self._atoms[abs(node)]] = node > 0
            else:
                op, inputs = self._circuit.gates[node]
                todo += inputs if op == "and" else [next(n for n in inputs if model[abs(n) - 1] == n)]
        return values, promises

    def _add_new_gates(self) -> None:
        circuit = self._circuit
        for node, (op, inputs) in islice(circuit.gates.items(), self._known_gates, None):
            for clause in [[n] for n in inputs] if op == "and" else [inputs]:
                self._solver.add_clause([-node, *clause])
        if len(circuit.atoms) > len(self._atoms):
            self._atoms = {n: f.name for f, n in circuit.atoms.items()}
        self._known_gates = len(circuit.gates)
        if len(circuit.later) + len(circuit.waits) > len(self._formulas):
            self._formulas = {n: f for table in (circuit.later, circuit.waits) for f, n in table.items()}

    def _solve(self, assumptions: list[int]) -> bool:
        self._budget -= 1
        self._solver.conf_budget(_MAX_CONFLICTS)
        # without expect_interrupt, the library replaces Python's handler of SIGINT
        answer = self._solver.solve_limited(assumptions, expect_interrupt=True)
        if answer is None or self._budget < 0:
            raise BudgetExceeded
        return bool(answer)
