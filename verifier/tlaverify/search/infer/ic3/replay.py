"""Turn a path of the circuit into a trace, which the evaluator confirms step by step."""

from collections.abc import Sequence
from itertools import pairwise

from tlaverify.encodings.finite.circuit import TRUE, Assignment, Lit
from tlaverify.induction.finite.problem import FixedSystem, evaluate_claim
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, negation
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.assuming import continuations
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Trace, action_between
from tlaverify.search.infer.ic3.gates import GateProgram
from tlaverify.search.infer.ic3.machine import CircuitMachine
from tlaverify.search.infer.ic3.walks import CircuitPath, CircuitStep, Walker


def shorten_path(walker: Walker, path: CircuitPath, good: Lit) -> CircuitPath:
    """Leave out steps, first many at once, as long as the path reaches a state that is not good."""
    machine = walker.machine
    test = GateProgram(machine.circuit, [good])
    start = {TRUE: 1, **dict.fromkeys(machine.circuit.inputs, 0)}
    start.update((latch, 1) for latch in path.start if latch > 0)

    def run(steps: Sequence[CircuitStep]) -> list[CircuitStep] | None:
        """The steps that are enabled in their turn, if they end in a bad state."""
        values = dict(start)
        taken = []
        for step in steps:
            values.update((one, int(one in step.inputs)) for one in machine.actions[step.action].inputs)
            if walker.apply(step.action, values, walker.test(step.action, values)[0]):
                taken.append(step)
        charge(Operation.SIMULATED_GATE, test.size + 50 * len(steps) + len(start) // 10)
        return None if test.run(values)[0] else taken

    steps = list(path.steps)
    size = len(steps)
    while size:
        end = len(steps)
        while end > 0:
            shorter = run([*steps[: max(0, end - size)], *steps[end:]])
            steps = steps if shorter is None else shorter
            end = min(end - size, len(steps))
        size //= 2
    return CircuitPath(path.start, tuple(steps))


def list_states(machine: CircuitMachine, path: CircuitPath) -> list[frozenset[Lit]]:
    states = [path.start]
    for step in path.steps:
        states.append(frozenset(machine.follow(states[-1], *step)))
    return states


def find_untyped(machine: CircuitMachine, path: CircuitPath) -> list[Symbol]:
    """The variables that the path takes out of their types."""
    states = list_states(machine, path)
    if path.steps:
        action, inputs = path.steps[-1]
        model = Assignment(machine.circuit, states[-2] | inputs)
        if found := [v for v, escapes in machine.actions[action].escapes.items() if model.holds(escapes)]:
            return found
    model = Assignment(machine.circuit, states[-1])
    return [variable for variable, typed in machine.states.typed.items() if not model.holds(typed)]


def replay_path(machine: CircuitMachine, path: CircuitPath, goal: Term) -> Trace | None:
    """The behaviour up to its first state in which the goal is false; None unless the evaluator agrees."""
    space = machine.states
    sized = space.sized
    system = sized.instance.system
    decoded = [space.decode(state) for state in list_states(machine, path)]
    unknown = {c: value for c, value in decoded[0].items() if c not in system.variables}
    reach = Reach(sized.grounder.integers[1:], sized.sizes.length, samples=True)
    constants = {**sized.instance.constants, **unknown}
    instance = Instance(system, constants, reach=reach, names=sized.instance.names)
    fixed = FixedSystem.for_guesses(instance, 0)
    states = [{variable: state[variable] for variable in system.variables} for state in decoded]

    def is_true(claim: Term, before: dict[Symbol, Value], after: dict[Symbol, Value] | None = None) -> bool:
        witnesses = (*sized.grounder.integers, *(after or before).values())
        # Unlike TLC, this gives no value to 1 = "a", or to a CASE with overlapping arms.
        meaning = replace(fixed.interpret(before, after, witnesses), apart=False, first_arm=False)
        return evaluate_claim(claim, meaning) is True

    last = next((number for number, state in enumerate(states) if is_true(negation(goal), state)), None)
    if last is None or not all(is_true(claim, states[0]) for claim in (*system.assumed, system.init)):
        return None
    actions = []
    for step, (before, after) in zip(path.steps[:last], pairwise(states), strict=False):
        number = machine.actions[step.action].action
        if not is_true(system.actions[number].closed, before, after):
            return None
        try:
            actions.append(action_between(instance, number, tuple(before.values()), tuple(after.values())))
        except NotExplored:
            actions.append(ActionTaken(system.actions[number].name))
    return Trace(instance, goal, tuple(states[: last + 1]), tuple(actions), tuple(continuations(system)))
