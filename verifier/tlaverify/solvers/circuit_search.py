"""Ask an incremental solver about the circuit of a grounder (ADR 090).

A query assumes some literals.  The answer is a model of the circuit, or else an unsat core that says whether
the circuit was exact.  The steps of a system and the obligations of a proof are both asked in this way.
"""

from collections.abc import Callable, Iterable, Sequence
from enum import Enum, auto
from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.circuit import FALSE, Assignment, Lit
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.numbers import is_between
from tlaverify.encodings.finite.quantifiers import list_refinements
from tlaverify.encodings.finite.symbolic import SymbolicInt, decode
from tlaverify.models.evaluate.values import Value
from tlaverify.solvers.circuits import CircuitSolver

_MAX_REFINEMENTS: Final = 30
_MAX_SHRINKS: Final = 24
"""So many queries make a model smaller.  A reader needs a short counterexample, but not the shortest."""


class Core(Struct, frozen=True):
    """Assumed literals that have no model together.

    is_exact  whether the circuit allows all that TLA+ does, apart from the ``cuts``.
    cuts      in words, each way in which the circuit has left out values.
    """

    literals: frozenset[Lit]
    is_exact: bool
    cuts: tuple[str, ...]


class NoAnswer(Enum):
    """Why a query has neither a confirmed model nor a core."""

    SPURIOUS = auto()
    """The circuit has a model, but the evaluator does not confirm it."""
    GAVE_UP = auto()


class CircuitSearch:
    """A growing circuit in a solver.  ``budget`` is that of ``CircuitSolver``."""

    def __init__(self, grounder: Grounder, budget: float | None) -> None:
        self._budget: Final = budget
        self.grounder: Final = grounder
        self.circuit: Final = grounder.circuit
        self.solver = CircuitSolver(self.circuit, budget)

    def restart(self) -> None:
        """Forget what the solver requires, but keep the circuit."""
        self.solver = CircuitSolver(self.circuit, self._budget)

    def ask(self, assumed: Sequence[Lit], sparse: bool = False) -> Assignment | Core | NoAnswer:
        """A model of the literals, which may be spurious, or their core.  ``sparse`` prefers small models."""
        answer = self.solver.is_satisfiable(assumed, sparse)
        if answer is None:
            return NoAnswer.GAVE_UP
        return self.solver.read_assignment() if answer else self._make_core(self.solver.read_core())

    def refute_trivially(self, violation: Lit, premises: Iterable[Lit]) -> Core | None:
        """A core that needs no solver, as for a conjunct that the action does not touch."""
        if violation == FALSE:
            return self._make_core([violation])
        return self._make_core([violation, -violation]) if -violation in premises else None

    def _make_core(self, literals: Iterable[Lit]) -> Core:
        return Core(frozenset(literals), self.grounder.is_exact, tuple(self.grounder.cuts))

    def find[T](
        self, assumed: Sequence[Lit], confirm: Callable[[Assignment], T | None], counted: Sequence[Lit] = ()
    ) -> T | Core | NoAnswer:
        """Like ``ask``, with what ``confirm`` makes of a model.  Few of the ``counted`` inputs are true."""
        for _ in range(_MAX_REFINEMENTS):
            first = self.ask(assumed)
            if not isinstance(first, Assignment):
                return first
            small = self._shrink(first, assumed, counted)
            for model in dict.fromkeys((small, first)):
                if (confirmed := confirm(model)) is not None:
                    return confirmed
            if not (instances := list_refinements(self.grounder, small)):
                break
            self.solver.require(*instances)
        return NoAnswer.SPURIOUS

    def _shrink(self, model: Assignment, assumed: Sequence[Lit], counted: Sequence[Lit]) -> Assignment:
        fixed = list(assumed)
        if self.circuit.integer_inputs:
            for low, high in ((0, 2), (-1, 9), (-99, 99)):
                if self.solver.is_satisfiable([*fixed, small := self.limit_integers(low, high)]):
                    model, fixed = self.solver.read_assignment(), [*fixed, small]
                    break
            if not model.holds(self.limit_integers(-1, 9)):  # some must be large, but others can be zero
                numbers = map(SymbolicInt, self.circuit.integer_inputs)
                counted = [*counted, *(-is_between(self.grounder.combine, n, 0, 0) for n in numbers)]
        # Try to empty all sets at once, and give up on those elements that the unsat core names.
        wanted = [lit for lit in counted if model.holds(lit)]
        fixed += (-lit for lit in counted if not model.holds(lit))
        for attempt in range(_MAX_SHRINKS if wanted else 0):
            answer = self.solver.is_satisfiable([*fixed, *(-lit for lit in wanted)])
            if answer is not False:
                return self.solver.read_assignment() if answer else model
            core = self.solver.read_core()
            needed = [lit for lit in wanted if -lit in core]
            kept = needed[:1] if 2 * attempt < _MAX_SHRINKS else needed
            wanted = [lit for lit in wanted if lit not in kept]
        return model

    def limit_integers(self, low: int, high: int) -> Lit:
        """That all unknown integers are in ``low..high``."""
        circuit, combine = self.circuit, self.grounder.combine
        return circuit.and_(
            [is_between(combine, SymbolicInt(node), low, high) for node in circuit.integer_inputs]
        )

    def read_witnesses(self, model: Assignment) -> tuple[Value, ...]:
        return tuple(dict.fromkeys(decode(witness, model) for witness in self.grounder.witnesses))
