"""Draw random states of a formula from its circuit.  They are only test inputs, and may be spurious."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from random import Random
from typing import Final

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.numbers import is_between
from tlaverify.encodings.finite.step import StepBuilder
from tlaverify.encodings.finite.symbolic import SymbolicInt
from tlaverify.induction.finite.models import ModelSearch, decode_state
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem, State
from tlaverify.induction.finite.states import make_state
from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.values import Value

_BUDGET: Final = 0.005
"""The share of a cell's budget for one query.  A state that is hard to find is not worth its time."""
_WISHES: Final = 12
"""So many inputs get a random value in each draw.  The solver keeps most others from the draw before."""
_NUMBERS: Final = range(-2, 10)


@dataclass(frozen=True, slots=True)
class DrawTask:
    """Asks for at most ``count`` states.  The formula is an initial predicate, or else an invariant."""

    system: FixedSystem
    formula: Term
    is_initial: bool
    count: int


@dataclass(frozen=True, slots=True)
class DrawnState:
    """``state`` also has the unknown constants.  ``witnesses`` help the evaluator with large quantifiers."""

    state: State
    witnesses: tuple[Value, ...]


def draw_states(task: DrawTask) -> Iterator[DrawnState]:
    """Yield different states.  They depend only on the task.  There are none if the circuit is too large."""
    with suppress(*TOO_LARGE):
        yield from _draw_states(task)


def _draw_states(task: DrawTask) -> Iterator[DrawnState]:
    system, formula = task.system, task.system.rename(task.formula)
    grounder = system.make_grounder(Precision.INTEGERS, Limits(length=3))
    grounder.work.apart = True
    search = ModelSearch(grounder, system.budget * _BUDGET)
    search.solver.require(system.pick_constants(grounder).holds)
    if task.is_initial:
        guard, state = StepBuilder(grounder, system.variables, None).build(formula)
    else:
        guard, state = make_state(system, grounder, [formula])
        search.solver.require(grounder.formula(formula, {}, SymbolicFrame(state, None)).holds)
    search.solver.require(guard.holds)
    if len(state) < len(system.variables):
        return

    unknowns = {**state, **{constant: grounder.constants[constant] for constant in system.unknowns}}
    random, seen = Random(0), []
    for _ in range(task.count):
        wishes = _make_wishes(grounder, random)
        while (answer := search.solver.is_satisfiable(wishes)) is False and wishes:
            conflict = search.solver.read_core().intersection(wishes) or wishes
            wishes = [wish for wish in wishes if wish != max(conflict)]
        if not answer:
            return
        model = search.solver.read_assignment()
        if (values := decode_state(unknowns, model)) not in seen:
            seen.append(values)
            yield DrawnState(values, search.read_witnesses(model))
        if not (grounder.circuit.inputs or grounder.circuit.integer_inputs):
            return


def _make_wishes(grounder: Grounder, random: Random) -> list[Lit]:
    """Literals that give random values to some inputs."""
    circuit = grounder.circuit
    inputs = random.sample(circuit.inputs, min(_WISHES, len(circuit.inputs)))
    wishes = [random.choice((lit, -lit)) for lit in inputs]
    for node in random.sample(circuit.integer_inputs, min(_WISHES, len(circuit.integer_inputs))):
        number = random.choice(_NUMBERS)
        wishes.append(is_between(grounder.combine, SymbolicInt(node), number, number))
    return wishes
