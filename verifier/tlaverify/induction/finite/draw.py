"""Draw random states of a formula from its circuit.  They are only test inputs, and may be spurious."""

from collections.abc import Iterator
from contextlib import suppress
from random import Random
from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.circuit import Assignment, Lit
from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.numbers import is_between
from tlaverify.encodings.finite.symbolic import SymbolicInt
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem, State
from tlaverify.induction.finite.states import make_state
from tlaverify.induction.finite.steps import Core, StepSolver, decode_state
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.values import Value

_BUDGET: Final = 0.005
"""The share of a cell's budget for one query.  A state that is hard to find is not worth its time."""
_WISHES: Final = 12
"""So many inputs get a random value in each draw.  The solver keeps most others from the draw before."""
_NUMBERS: Final = range(-2, 10)


class DrawTask(Struct, frozen=True):
    """Asks for at most ``count`` states.  The formula is an initial predicate, or else an invariant."""

    system: FixedSystem
    formula: Term
    is_initial: bool
    count: int


class DrawnState(Struct, frozen=True):
    """``state`` also has the unknown constants.  ``witnesses`` help the evaluator with large quantifiers."""

    state: State
    witnesses: tuple[Value, ...]


def draw_states(task: DrawTask) -> Iterator[DrawnState]:
    """Yield different states.  They depend only on the task.  There are none if the circuit is too large."""
    with suppress(*TOO_LARGE):
        yield from _draw_states(task)


def _draw_states(task: DrawTask) -> Iterator[DrawnState]:
    system, formula = task.system, task.system.rename(task.formula)
    steps = StepSolver(replace(system, budget=system.budget * _BUDGET), Precision.INTEGERS, Limits(length=3))
    grounder = steps.grounder
    grounder.work.apart = True
    steps.solver.require(system.pick_constants(grounder).holds)
    if task.is_initial:
        guard = steps.take_step(formula, None)
    else:
        guard, typed = make_state(system, grounder, [formula])
        steps.enter({}, typed)
        steps.solver.require(steps.ground(formula, after=True).holds)
    steps.solver.require(guard.holds)
    if len(steps.after.state) < len(system.variables):
        return

    random, seen = Random(0), []
    for _ in range(task.count):
        wishes = _make_wishes(grounder, random)
        while isinstance(answer := steps.ask(wishes), Core) and wishes:
            conflict = answer.literals.intersection(wishes) or wishes
            wishes = [wish for wish in wishes if wish != max(conflict)]
        if not isinstance(answer, Assignment):
            return
        if (values := decode_state(steps.after.state, answer) | steps.read_constants(answer)) not in seen:
            seen.append(values)
            yield DrawnState(values, steps.read_witnesses(answer))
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
