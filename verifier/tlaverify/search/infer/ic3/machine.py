"""One instance as a sequential circuit, in which inputs select one of the ground actions."""

from collections.abc import Iterable, Sequence
from typing import Final

from tlaverify.encodings.finite.circuit import Assignment, Lit
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.kernel.term import Term
from tlaverify.search.infer.ic3.actions import GroundCase
from tlaverify.search.infer.ic3.gates import InputSubstitution
from tlaverify.search.infer.ic3.latches import state_at_most_one
from tlaverify.search.infer.ic3.states import LatchSpace


class CircuitMachine:
    """The steps between the states.

    selectors  an input for each action, which says that the step takes it.
    step       that the selected action is possible.
    takes_first  that it represents its orbit.
    prime      gives a literal's value in the next state.
    escapes    that the selected action escapes.  The next state then means nothing.
    goes_on    that it does not, and that the model's action constraints allow it.
    """

    def __init__(self, states: LatchSpace, actions: Sequence[GroundCase]) -> None:
        self.states: Final = states
        self.circuit: Final = states.circuit
        self.actions: Final = actions
        circuit = self.circuit
        self.selectors: Final = [circuit.new_input() for _ in self.actions]
        self.facts: Final = [*states.facts, *state_at_most_one(circuit, self.selectors)]
        selected = list(zip(self.selectors, self.actions, strict=True))
        guards = (circuit.or_((-selector, action.possible)) for selector, action in selected)
        self.step: Final = circuit.and_([circuit.or_(self.selectors), *guards])
        self.escapes: Final = circuit.or_(
            circuit.and_((selector, circuit.or_(action.escapes.values()))) for selector, action in selected
        )
        allowed = (circuit.or_((-selector, action.goes_on)) for selector, action in selected)
        self.goes_on: Final = circuit.and_([-self.escapes, *allowed])
        self.takes_first: Final = circuit.and_(
            -selector for selector, action in selected if not action.is_first
        )
        self.following: Final = self._join_changes()
        self.prime: Final = InputSubstitution(circuit, self.following).apply

    def _join_changes(self) -> dict[Lit, Lit]:
        circuit = self.circuit
        writers: dict[Lit, dict[Lit, list[Lit]]] = {latch: {} for latch in self.states.latches}
        for selector, action in zip(self.selectors, self.actions, strict=True):
            for latch, value in action.changes.items():
                writers[latch].setdefault(value, []).append(selector)
        following = {}
        for latch, own in writers.items():
            cases = [(circuit.or_(selectors), value) for value, selectors in own.items()]
            kept = circuit.and_([latch, *(-selected for selected, _ in cases)])
            following[latch] = circuit.or_([kept, *map(circuit.and_, cases)])
        return following

    def follow(self, state: Iterable[Lit], action: int, inputs: Iterable[Lit]) -> list[Lit]:
        """Each latch or its negation after a step, in which these inputs are true."""
        model = Assignment(self.circuit, {*state, *inputs})
        changes = self.actions[action].changes
        return [latch if model.holds(changes.get(latch, latch)) else -latch for latch in self.states.latches]

    def ground_step(self, formula: Term) -> Lit:
        """That a step satisfies an action formula."""
        states = self.states
        maker = states.make_latches()
        after = {v: maker.make_part(states.blueprint.layouts[v]).value for v in states.blueprint.types}
        frame = SymbolicFrame(states.now.state, SymbolicFrame(after, None))
        values = (self.following[latch] for latch in states.latches if latch not in states.frozen)
        primed = InputSubstitution(self.circuit, dict(zip(maker.inputs, values, strict=True)))
        return primed.apply(states.grounder.formula(formula, {}, frame).holds)
