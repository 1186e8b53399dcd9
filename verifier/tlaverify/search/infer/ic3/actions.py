"""Ground the actions of one instance: a guard, and next-state functions for the latches.

A step that exceeds our own bounds on numbers and sequences is cut.  A step that leaves a type, or stores an
undefined value, is not: it *escapes*, and the search must show that this cannot happen.
"""

from collections import deque
from collections.abc import Sequence
from math import inf
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.spaces import estimate_size
from tlaverify.encodings.finite.step import StepBuilder
from tlaverify.encodings.finite.symbolic import ALWAYS, NEVER, Ternary, TooLarge, two_valued
from tlaverify.kernel.binders import exists
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bound, Symbol, Term, conjunction, is_builtin_of
from tlaverify.models.evaluate.values import Value
from tlaverify.search.infer.ic3.cases import GuardedCase
from tlaverify.search.infer.ic3.gates import InputSubstitution, list_cone, solve_inputs
from tlaverify.search.infer.ic3.states import LatchSpace

_MAX_INSTANCES: Final = 1_300
"""Of one case.  The solver chooses the further parameters, but a random walk must guess them."""
_MAX_ACTIONS: Final = 8_000
"""With more, a query takes a tenth of a second."""


class GroundCase(Struct, frozen=True):
    """A case with values for its parameters.

    action    the index of the system's action.
    uncut     that the next state is within our bounds, or else escapes.
    possible  that the guard is true or undefined, as the prover sees it, and that the step is not cut.
    enabled   that the guard is true, the step goes on, and the latches can represent the next state.
    goes_on   that the model's action constraints allow the step.  If not, only the goal must hold after it.
    escapes   for a variable, that its next value is not in its type.
    changes   the next value of each latch that may change.
    inputs    the choices that remain.
    is_first  whether it represents all actions that differ from it by a symmetry.
    """

    action: int
    uncut: Lit
    possible: Lit
    enabled: Lit
    goes_on: Lit
    escapes: dict[Symbol, Lit]
    changes: dict[Lit, Lit]
    inputs: list[Lit]
    is_first: bool


class _Instance(NamedTuple):
    """``given``: that the values are in the domains of their parameters."""

    action: int
    formula: Term
    values: dict[Symbol, Value]
    given: Ternary


class ActionGrounder:
    """Grounds one action at a time, so that a large system does not keep the other engines waiting."""

    def __init__(self, states: LatchSpace) -> None:
        self._states: Final = states
        self._circuit: Final = states.circuit
        self._latches: Final = frozenset(states.latches)
        self._cases: Final = deque(states.blueprint.cases)
        self._instances: Final = deque[_Instance]()
        self.actions: Final[list[GroundCase]] = []

    def advance(self) -> bool:
        """Returns False if all actions are ground.  Raises one of TOO_LARGE."""
        if len(self.actions) + len(self._instances) > _MAX_ACTIONS:
            raise TooLarge
        if self._instances:
            self.actions.extend(filter(None, [self._ground_action(self._instances[0])]))
            self._instances.popleft()
        elif self._cases:
            self._instances.extend(self._list_instances(self._cases[0]))
            self._cases.popleft()
        return bool(self._instances or self._cases)

    def _list_instances(self, case: GuardedCase) -> list[_Instance]:
        definitions = self._states.grounder.definitions
        guards = [part for part in case.parts if not mentions_next(part, definitions)]
        rows: list[tuple[dict[Symbol, Value], Ternary]] = [({}, ALWAYS)]
        hidden: list[Bound] = []
        for bound in case.parameters:
            is_ready = bound.domain is not None and bound.domain.free.isdisjoint(b.symbol for b in hidden)
            longer = self._bind(bound, rows) if is_ready else None
            if longer is None:
                hidden.append(bound)
                continue
            tests = [g for g in guards if bound.symbol in g.free and longer and g.free <= longer[0][0].keys()]
            rows = [row for row in longer if all(self._states.ground(g, {**row[0]}) != NEVER for g in tests)]
        formula = exists(hidden, conjunction(case.parts))
        return [_Instance(case.action, formula, values, guard) for values, guard in rows]

    def _bind(
        self, bound: Bound, rows: Sequence[tuple[dict[Symbol, Value], Ternary]]
    ) -> list[tuple[dict[Symbol, Value], Ternary]] | None:
        """The rows with each value of a further parameter; None if these are too many."""
        grounder = self._states.grounder
        longer = []
        for values, guard in rows:
            assert bound.domain is not None
            members = grounder.value(bound.domain, {**values}, self._states.now)
            if members is None or _MAX_INSTANCES < estimate_size(grounder, members) < inf:
                return None
            if not isinstance(members, Value) and self._is_powerset(bound.domain):
                return None
            keys, _ = grounder.list_keys(members)
            for key, test in keys.items():
                longer.append(
                    ({**values, bound.symbol: key}, grounder.combine.all_of((guard, two_valued(test))))
                )
            if len(longer) > _MAX_INSTANCES:
                return None
        return longer

    def _is_powerset(self, members: Term) -> bool:
        head = self._states.blueprint.sorts.strip_filters(members)
        return is_builtin_of(head, ("SUBSET", "[->]"))

    def _ground_action(self, instance: _Instance) -> GroundCase | None:
        number, formula, values, given = instance
        states = self._states
        circuit = self._circuit
        grounder = states.grounder
        count = len(circuit.inputs)
        guard, after = StepBuilder(grounder, [*states.now.state], {**states.now.state}).build(
            formula, {**values}
        )
        guard = grounder.combine.all_of((given, two_valued(states.within), guard))
        if guard.fails == TRUE:
            return None
        changes: dict[Lit, Lit] = {}
        escapes = {}
        fits = []
        for variable, value in after.items():
            fits.append(states.maker.assign(states.parts[variable], value, changes))
            if fits[-1] != TRUE:
                is_typed = grounder.formula(states.state_type(variable), {}, SymbolicFrame(after, None)).holds
                escapes[variable] = circuit.and_((-fits[-1], -is_typed))
        is_whole = circuit.and_(fits)
        uncut = circuit.or_([is_whole, *escapes.values()])
        step = SymbolicFrame(states.now.state, SymbolicFrame(after, None))
        allowed = (grounder.formula(one, {}, step) for one in states.sized.constraints.steps)
        goes_on = circuit.and_(-truth.fails for truth in allowed)
        action = GroundCase(
            number,
            uncut=uncut,
            possible=circuit.and_((-guard.fails, uncut)),
            enabled=circuit.and_((guard.holds, is_whole, goes_on)),
            goes_on=goes_on,
            escapes=escapes,
            changes=changes,
            inputs=[],
            is_first=states.is_first_of_orbit([*values.values()]),
        )
        if len(circuit.inputs) > count or grounder.witnesses:
            action = self._solve_choices(action, -guard.fails)
        return None if action.possible == FALSE else action

    def _solve_choices(self, action: GroundCase, guard: Lit) -> GroundCase:
        """Replace each choice that the guard determines by its definition, and list the others."""
        solve = InputSubstitution(
            self._circuit, solve_inputs(self._circuit, guard, {*self._list_inputs([guard])})
        ).apply
        changes = {latch: new for latch, value in action.changes.items() if (new := solve(value)) != latch}
        escapes = {variable: solve(lit) for variable, lit in action.escapes.items()}
        uncut, possible, enabled, goes_on = map(
            solve, (action.uncut, action.possible, action.enabled, action.goes_on)
        )
        inputs = self._list_inputs([uncut, possible, enabled, goes_on, *escapes.values(), *changes.values()])
        return replace(
            action,
            uncut=uncut,
            possible=possible,
            enabled=enabled,
            goes_on=goes_on,
            escapes=escapes,
            changes=changes,
            inputs=inputs,
        )

    def _list_inputs(self, roots: Sequence[Lit]) -> list[Lit]:
        return [
            node for node in list_cone(self._circuit, roots, self._latches) if not self._circuit.parts(node)
        ]
