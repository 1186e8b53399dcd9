"""One instance as a sequential circuit: latches, and a guard with next-state functions for each ground action.

A step that exceeds our own bounds on numbers and sequences is cut.  A step that leaves a type, or stores an
undefined value, is not: it *escapes*, and the search must show that this cannot happen.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Assignment, Lit
from tlaverify.encodings.finite.environment import Env, SymbolicFrame
from tlaverify.encodings.finite.spaces import estimate_size
from tlaverify.encodings.finite.step import StepBuilder
from tlaverify.encodings.finite.symbolic import ALWAYS, NEVER, Ternary, TooLarge, decode, two_valued
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.kernel.binders import exists
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.term import Bound, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.symmetry import group_interchangeable
from tlaverify.search.infer.ic3.blueprint import Blueprint, SizedInstance
from tlaverify.search.infer.ic3.cases import Case
from tlaverify.search.infer.ic3.gates import Substitution, list_cone, solve_inputs
from tlaverify.search.infer.ic3.latches import Latches, StatePart, state_at_most_one

_MAX_INSTANCES: Final = 1_300
"""Of one case.  The solver chooses the further parameters, but a random walk must guess them."""
_MAX_ACTIONS: Final = 8_000
"""With more, a query takes a tenth of a second."""


class GroundAction(Struct, frozen=True):
    """A case with values for its parameters.

    action    the index of the system's action.
    possible  that the guard is true or undefined, as the prover sees it, and that the step is not cut.
    enabled   that the guard is true, and that the latches can represent the next state.
    escapes   for a variable, that its next value is not in its type.
    changes   the next value of each latch that may change.
    inputs    the choices that remain.
    is_first  whether it represents all actions that differ from it by a symmetry.
    """

    action: int
    possible: Lit
    enabled: Lit
    escapes: dict[Symbol, Lit]
    changes: dict[Lit, Lit]
    inputs: list[Lit]
    is_first: bool


class StateSpace:
    """The states of an instance, without its steps.  Raises one of TOO_LARGE.

    columns  the places of the latches of each unknown constant and variable.
    frozen  the latches of the unknown constants, which no step changes.
    facts   the assumptions, and what makes the latches a state.
    typed   for each variable, that it is in its type.
    """

    def __init__(self, blueprint: Blueprint, sized: SizedInstance) -> None:
        self.blueprint: Final = blueprint
        self.sized: Final = sized
        self.grounder: Final = sized.grounder
        self.circuit: Final = sized.grounder.circuit
        self.maker: Final = self.make_latches()
        self.columns: Final[dict[Symbol, slice]] = {}
        self.parts: Final = {constant: self._make_part(constant) for constant in blueprint.chooser.unknown}
        self.grounder.constants.update((constant, part.value) for constant, part in self.parts.items())
        self.frozen: Final = frozenset(self.maker.inputs)
        self.parts.update((variable, self._make_part(variable)) for variable in blueprint.types)
        self.latches: Final = self.maker.inputs
        self.now: Final = SymbolicFrame({v: self.parts[v].value for v in blueprint.types}, None)
        assumed = [-self.ground(formula).fails for formula in blueprint.system.assumed]
        self.facts: Final = [*self.maker.facts, *assumed]
        self.init: Final = self.ground(blueprint.system.init).holds
        self.typed: Final = {v: -self.ground(self.state_type(v)).fails for v in blueprint.types}

    def _make_part(self, symbol: Symbol) -> StatePart:
        start = len(self.maker.inputs)
        part = self.maker.make_part(self.blueprint.layouts[symbol])
        self.columns[symbol] = slice(start, len(self.maker.inputs))
        return part

    def make_latches(self) -> Latches:
        return Latches(self.grounder, lambda v: self.sized.list_members(self.blueprint.sorts.of[v]))

    def state_type(self, variable: Symbol) -> Term:
        return builtin("\\in", ref(variable), self.blueprint.types[variable])

    def ground(self, formula: Term, env: Env | None = None) -> Ternary:
        return self.grounder.formula(formula, env or {}, self.now)

    def ground_optional(self, formula: Term) -> Lit | None:
        """That a state predicate is true; None if it has no circuit, or only an inexact one."""
        count = len(self.circuit.inputs), len(self.grounder.unsupported)
        try:
            truth = self.ground(formula)
        except TOO_LARGE:
            return None
        return -truth.fails if count == (len(self.circuit.inputs), len(self.grounder.unsupported)) else None

    def decode(self, state: Iterable[Lit]) -> dict[Symbol, Value]:
        """The values of the unknown constants and of the variables."""
        model = Assignment(self.circuit, {lit for lit in state if lit > 0})
        return {symbol: decode(part.value, model) for symbol, part in self.parts.items()}

    @cached_property
    def ranks(self) -> dict[Value, tuple[int, int]]:
        """For each model value that is interchangeable with others: its class, and its place there."""
        classes = group_interchangeable(tuple(self.sized.instance.constants.values()))
        return {value: (n, place) for n, own in enumerate(classes) for place, value in enumerate(own)}

    def is_first_of_orbit(self, row: Sequence[Value]) -> bool:
        """Whether the interchangeable values occur in their order.  Some symmetry makes that true."""
        counts: dict[int, int] = {}
        for group, place in (self.ranks[value] for value in row if value in self.ranks):
            if place > counts.get(group, 0):
                return False
            counts[group] = max(counts.get(group, 0), place + 1)
        return True


class Machine:
    """The steps between the states.  Raises one of TOO_LARGE.

    selectors  an input for each action, which says that the step takes it.
    step       that the selected action is possible.
    escapes    that the selected action escapes.  The next state then means nothing.
    """

    def __init__(self, states: StateSpace) -> None:
        self.states: Final = states
        self.circuit: Final = states.circuit
        self._latches: Final = frozenset(states.latches)
        self.actions: Final[list[GroundAction]] = []
        for case in states.blueprint.cases:
            self.actions.extend(self._ground_case(case))
            if len(self.actions) > _MAX_ACTIONS:
                raise TooLarge
        circuit = self.circuit
        self.selectors: Final = [circuit.new_input() for _ in self.actions]
        self.facts: Final = [*states.facts, *state_at_most_one(circuit, self.selectors)]
        selected = list(zip(self.selectors, self.actions, strict=True))
        guards = (circuit.or_((-selector, action.possible)) for selector, action in selected)
        self.step: Final = circuit.and_([circuit.or_(self.selectors), *guards])
        self.escapes: Final = circuit.or_(
            circuit.and_((selector, circuit.or_(action.escapes.values()))) for selector, action in selected
        )
        self.takes_first: Final = circuit.and_(-selector for selector, action in selected if not action.is_first)
        self.following: Final = self._join_changes()
        self.prime: Final = Substitution(circuit, self.following).apply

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
        primed = Substitution(self.circuit, dict(zip(maker.inputs, values, strict=True)))
        return primed.apply(states.grounder.formula(formula, {}, frame).holds)

    def _ground_case(self, case: Case) -> Iterator[GroundAction]:
        definitions = self.states.grounder.definitions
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
            rows = [row for row in longer if all(self.states.ground(g, {**row[0]}) != NEVER for g in tests)]
        formula = exists(hidden, conjunction(case.parts))
        for values, guard in rows:
            if action := self._ground_action(case, formula, values, guard):
                yield action

    def _bind(
        self, bound: Bound, rows: Sequence[tuple[dict[Symbol, Value], Ternary]]
    ) -> list[tuple[dict[Symbol, Value], Ternary]] | None:
        """The rows with each value of a further parameter; None if these are too many."""
        grounder = self.states.grounder
        longer = []
        for values, guard in rows:
            assert bound.domain is not None
            members = grounder.value(bound.domain, {**values}, self.states.now)
            if members is None or _MAX_INSTANCES < estimate_size(grounder, members) < float("inf"):
                return None
            if not isinstance(members, Value) and self._is_powerset(bound.domain):
                return None
            keys, _ = grounder.list_keys(members)
            for key, test in keys.items():
                longer.append(({**values, bound.symbol: key}, grounder.combine.all_of((guard, two_valued(test)))))
            if len(longer) > _MAX_INSTANCES:
                return None
        return longer

    def _is_powerset(self, members: Term) -> bool:
        head = self.states.blueprint.sorts.strip_filters(members)
        return any(is_builtin(head, name) for name in ("SUBSET", "[->]"))

    def _ground_action(
        self, case: Case, formula: Term, values: dict[Symbol, Value], given: Ternary
    ) -> GroundAction | None:
        states = self.states
        circuit = self.circuit
        grounder = states.grounder
        count = len(circuit.inputs)
        guard, after = StepBuilder(grounder, [*states.now.state], {**states.now.state}).build(formula, {**values})
        guard = grounder.combine.all_of((given, guard))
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
        possible = circuit.and_((-guard.fails, circuit.or_([is_whole, *escapes.values()])))
        action = GroundAction(
            case.action,
            possible,
            circuit.and_((guard.holds, is_whole)),
            escapes,
            changes,
            inputs=[],
            is_first=states.is_first_of_orbit([*values.values()]),
        )
        if len(circuit.inputs) > count or grounder.witnesses:
            action = self._solve_choices(action, -guard.fails)
        return None if action.possible == FALSE else action

    def _solve_choices(self, action: GroundAction, guard: Lit) -> GroundAction:
        """Replace each choice that the guard determines by its definition, and list the others."""
        solve = Substitution(self.circuit, solve_inputs(self.circuit, guard, {*self._list_inputs([guard])})).apply
        changes = {latch: new for latch, value in action.changes.items() if (new := solve(value)) != latch}
        escapes = {variable: solve(lit) for variable, lit in action.escapes.items()}
        possible = solve(action.possible)
        enabled = solve(action.enabled)
        inputs = self._list_inputs([possible, enabled, *escapes.values(), *changes.values()])
        return GroundAction(action.action, possible, enabled, escapes, changes, inputs=inputs, is_first=action.is_first)

    def _list_inputs(self, roots: Sequence[Lit]) -> list[Lit]:
        return [node for node in list_cone(self.circuit, roots, self._latches) if not self.circuit.parts(node)]
