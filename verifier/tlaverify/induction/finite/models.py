"""Search for a small model of a circuit that the evaluator confirms."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from enum import Enum, auto
from typing import Final, TypeVar

from tlaverify.encodings.finite.circuit import Assignment, Lit
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.numbers import is_between
from tlaverify.encodings.finite.quantifiers import list_refinements
from tlaverify.encodings.finite.step import SymbolicState
from tlaverify.encodings.finite.symbolic import SymbolicInt, decode
from tlaverify.kernel.binders import exists, fresh, open_bind
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Bound,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Undefined, Value
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.solvers.circuits import CircuitSolver

T = TypeVar("T")

_MAX_REFINEMENTS: Final = 30
_MAX_SHRINKS: Final = 24
"""So many queries make a model smaller.  A reader needs a short counterexample, but not the shortest."""


class NoModel(Enum):
    """Why a search has no result."""

    UNSATISFIABLE = auto()
    SPURIOUS = auto()
    """The circuit has a model, but the evaluator does not confirm it."""
    GAVE_UP = auto()


class ModelSearch:
    """A solver for the circuit of a grounder."""

    def __init__(self, grounder: Grounder, budget: float) -> None:
        self._grounder: Final = grounder
        self.solver: Final = CircuitSolver(grounder.circuit, budget)

    def find(
        self, assumed: Sequence[Lit], confirm: Callable[[Assignment], T | None], counted: Sequence[Lit] = ()
    ) -> T | NoModel:
        """What ``confirm`` makes of a model of the literals.  Few of the ``counted`` inputs are true."""
        for _ in range(_MAX_REFINEMENTS):
            answer = self.solver.is_satisfiable(assumed)
            if not answer:
                return NoModel.GAVE_UP if answer is None else NoModel.UNSATISFIABLE
            first = self.solver.read_assignment()
            small = self._shrink(first, assumed, counted)
            for model in dict.fromkeys((small, first)):
                if (confirmed := confirm(model)) is not None:
                    return confirmed
            if not (instances := list_refinements(self._grounder, small)):
                break
            self.solver.require(*instances)
        return NoModel.SPURIOUS

    def _shrink(self, model: Assignment, assumed: Sequence[Lit], counted: Sequence[Lit]) -> Assignment:
        fixed = list(assumed)
        if self._grounder.circuit.integer_inputs:
            for low, high in ((0, 2), (-1, 9), (-99, 99)):
                if self.solver.is_satisfiable([*fixed, small := self.limit_integers(low, high)]):
                    model, fixed = self.solver.read_assignment(), [*fixed, small]
                    break
        # Try to empty all sets at once, and give up on those elements that the unsat core names.
        wanted = [lit for lit in counted if lit in model.true]
        fixed += (-lit for lit in counted if lit not in model.true)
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
        circuit, combine = self._grounder.circuit, self._grounder.combine
        return circuit.and_(
            [is_between(combine, SymbolicInt(node), low, high) for node in circuit.integer_inputs]
        )

    def read_witnesses(self, model: Assignment) -> tuple[Value, ...]:
        return tuple(dict.fromkeys(decode(witness, model) for witness in self._grounder.witnesses))


def decode_state(state: SymbolicState, model: Assignment) -> dict[Symbol, Value]:
    return {variable: decode(value, model) for variable, value in state.items()}


def evaluate_claim(claim: Term, meaning: Interpretation) -> bool | Undefined:
    """The evaluator may run out of steps in nested powersets, so it first tries only the solver's subsets."""
    subsets = fresh("subsets")

    def narrow(formula: Term) -> Term:
        """The result implies the formula."""
        head = unfold_head(formula, meaning.definitions)
        if is_builtin_of(head, ("/\\", "\\/")):
            return builtin(head.op.name, *map(narrow, head.args))
        if not isinstance(head, Bind) or head.binder is not Binder.EXISTS:
            return formula
        bounds, body = open_bind(head)
        large = {b.symbol: b.domain for b in bounds if is_builtin(b.domain, "SUBSET")}
        tests = [builtin("\\in", ref(symbol), domain) for symbol, domain in large.items()]
        narrower = (Bound(b.symbol, ref(subsets)) if b.symbol in large else b for b in bounds)
        return exists(narrower, conjunction([*tests, narrow(body)]))

    found = frozenset(witness for witness in meaning.witnesses if isinstance(witness, frozenset))
    if found and truth(narrow(claim), replace(meaning, bound={subsets: found})) is True:
        return True
    return truth(claim, meaning)
