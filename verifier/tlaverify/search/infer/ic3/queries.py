"""The questions that IC3 asks about the steps of one instance.  A lemma is assumed through its switch."""

from collections.abc import Collection, Sequence
from typing import Final, NamedTuple

import numpy as np

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.kernel.term import Term
from tlaverify.search.infer.ic3.clauses import ClauseSolver, Switch
from tlaverify.search.infer.ic3.gates import Indices
from tlaverify.search.infer.ic3.literals import GroundLiterals
from tlaverify.search.infer.ic3.machine import CircuitMachine
from tlaverify.search.infer.ic3.vocabulary import QuantifiedCube
from tlaverify.search.infer.ic3.walks import CircuitStep

type Premise = QuantifiedCube | Term
"""A lemma, or an invariant that is proved already."""


class CircuitClaim(NamedTuple):
    """What is to be proved.

    steps   actions that all steps must satisfy.
    facts   formulas that the type invariant has besides the types.
    proved  invariants that may be assumed.
    """

    goal: Term
    steps: Sequence[Term] = ()
    facts: Sequence[Term] = ()
    proved: Sequence[Term] = ()


class EnteringStep(NamedTuple):
    """A step into some bad states.

    state   each latch or its negation, before the step.
    target  the literals of the circuit that make the step bad.
    """

    state: list[Lit]
    step: CircuitStep
    target: list[Lit]


class Queries:
    """Each step begins in a state of the goal and the types.  The methods raise GaveUp, or one of TOO_LARGE.

    good  that the current state satisfies the goal and the types.
    """

    def __init__(self, machine: CircuitMachine, literals: GroundLiterals, claim: CircuitClaim) -> None:
        self.machine: Final = machine
        self.literals: Final = literals
        states = machine.states
        circuit = machine.circuit
        self._solver: Final = ClauseSolver(circuit)
        self._solver.require(machine.facts)
        for latch in states.latches:
            self._solver.translate(latch)
        facts = (-states.ground(fact).fails for fact in claim.facts)
        self._typed: Final = circuit.and_([*states.typed.values(), *facts])
        self.good: Final = circuit.and_([states.ground(claim.goal).holds, self._typed])
        self._is_fine: Final = circuit.and_(
            [machine.prime(self.good), *map(machine.ground_step, claim.steps)]
        )
        self._switches: Final[dict[Premise, Switch]] = {}
        self._premises: Final[dict[Switch, Premise]] = {}
        self._entries: Final[dict[QuantifiedCube, tuple[Switch, dict[Switch, list[int]]]]] = {}
        self._grouped: Final = {latch for group in states.maker.groups for latch in group}
        self._selectors: Final = list(map(self._solver.translate, machine.selectors))
        self.proved: Final = [formula for formula in claim.proved if self._assume(formula)]

    def _assume(self, formula: Term) -> bool:
        """Returns whether the formula has a circuit."""
        if (node := self.machine.states.ground_optional(formula)) is None:
            return False
        switch = self._make_switch(formula)
        self._solver.add_clauses([[-switch, self._solver.translate(node)]])
        return True

    def _make_switch(self, premise: Premise) -> Switch:
        switch = self._switches[premise] = self._solver.make_switch()
        self._premises[switch] = premise
        return switch

    def _translate(self, instances: Indices, is_next: bool) -> Indices:
        """The solver's variables for ground literals, in the current or the next state."""
        distinct, places = np.unique(instances, return_inverse=True)
        nodes = map(self.literals.get_node, distinct.tolist())
        variables = list(map(self._solver.translate, map(self.machine.prime, nodes) if is_next else nodes))
        return np.array(variables, np.intp)[places].reshape(instances.shape)

    def install(self, cube: QuantifiedCube) -> None:
        """Allow the lemma as a premise."""
        if cube not in self._switches:
            clauses = -self._translate(self.literals.list_instances(cube), False)
            switch = self._make_switch(cube)
            self._solver.add_clauses([[-switch, *clause] for clause in clauses.tolist()])

    def _list_premises(self, premises: Collection[Premise] | None) -> list[int]:
        translate = self._solver.translate
        if premises is None:
            return [translate(self.machine.states.init)]
        return [translate(self.good), *(self._switches[one] for one in (*self.proved, *premises))]

    def find_initial(self, lits: Sequence[Lit]) -> list[Lit] | None:
        """An initial state in which these literals of the circuit are true."""
        return self._find_state(None, list(map(self._solver.translate, lits)))

    def is_allowed(self, state: Sequence[Lit], premises: Collection[Premise]) -> bool:
        return self._solver.solve([*map(self._solver.translate, state), *self._list_premises(premises)])

    def _find_state(self, premises: Collection[Premise] | None, assumed: Sequence[int]) -> list[Lit] | None:
        if not self._solver.solve([*self._list_premises(premises), *assumed]):
            return None
        return self._solver.read(self.machine.states.latches)

    def find_initial_example(self, cube: QuantifiedCube) -> list[Lit] | None:
        rows = self._translate(self.literals.list_instances(cube, True), False).tolist()
        switch, cases = self._offer_cases([[[variable] for variable in row] for row in rows])
        found = self._find_state(None, [switch])
        self._solver.add_clauses([[-one] for one in (switch, *cases)])
        return found

    def _offer_cases(self, cases: Sequence[Sequence[Sequence[int]]]) -> tuple[Switch, list[Switch]]:
        """A switch for the claim that the clauses of some case hold, and a switch for each case."""
        solver = self._solver
        switch = solver.make_switch()
        own = [solver.make_switch() for _ in cases]
        solver.add_clauses([[-one, *clause] for one, case in zip(own, cases, strict=True) for clause in case])
        solver.add_clauses([[-switch, *own], *([-one, switch] for one in own)])
        return switch, own

    def find_entry(
        self, cube: QuantifiedCube | None, premises: Collection[Premise] | None
    ) -> EnteringStep | set[Premise]:
        """A step from a state of the premises that makes a lemma false, or else the premises that exclude it.

        cube      None for the claim.
        premises  None for the initial states.
        """
        machine = self.machine
        solver = self._solver
        if cube is None:
            breaks = machine.circuit.or_((machine.escapes, -self._is_fine))
            assumed = map(solver.translate, (machine.step, machine.takes_first, breaks))
            is_found = solver.solve([*assumed, *self._list_premises(premises)])
            return self._read_entry([breaks]) if is_found else self._read_premises()
        switch, cases = self._entries.get(cube) or self._offer_entries(cube)
        assumed = map(solver.translate, (machine.step, machine.goes_on))
        found: EnteringStep | set[Premise]
        if solver.solve([*assumed, switch, *self._list_premises(premises)]):
            instance = next(own for one, own in cases.items() if solver.is_true(one))
            nodes = map(self.literals.get_node, instance)
            found = self._read_entry([machine.goes_on, *map(machine.prime, nodes)])
        else:
            found = self._read_premises()
        if cube in self._switches:
            self._entries[cube] = switch, cases
        else:  # most cubes are asked about once
            solver.add_clauses([[-switch]])
        return found

    def find_premises_of_types(self, lemmas: Collection[QuantifiedCube]) -> set[Premise] | None:
        """Those that keep the steps within the types, with the goal.  None if the types need nothing."""
        machine = self.machine
        breaks = machine.circuit.or_((machine.escapes, -machine.prime(self._typed)))
        assumed = list(map(self._solver.translate, (machine.step, machine.takes_first, breaks, self._typed)))
        if not self._solver.solve(assumed):
            return None
        return (
            {*lemmas}
            if self._solver.solve([*assumed, *self._list_premises(lemmas)])
            else self._read_premises()
        )

    def _offer_entries(self, cube: QuantifiedCube) -> tuple[Switch, dict[Switch, list[int]]]:
        instances = self.literals.list_instances(cube, True)
        before = (-self._translate(instances, False)).tolist()
        after = self._translate(instances, True).tolist()
        cases = [[old, *([one] for one in new)] for old, new in zip(before, after, strict=True)]
        switch, own = self._offer_cases(cases)
        return switch, dict(zip(own, instances.tolist(), strict=True))

    def find_predecessor(
        self, latches: Sequence[Lit], premises: Collection[Premise] | None
    ) -> EnteringStep | None:
        """A step into the states in which these latches have their values."""
        machine = self.machine
        solver = self._solver
        target = [machine.goes_on, *map(machine.prime, latches)]
        switch = solver.make_switch()
        solver.add_clauses([[-switch, *(-solver.translate(lit) for lit in latches)]])
        assumed = [*map(solver.translate, (machine.step, *target)), switch, *self._list_premises(premises)]
        found = self._read_entry(target) if solver.solve(assumed) else None
        solver.add_clauses([[-switch]])
        return found

    def explain_blocked(self, literals: Sequence[int], premises: Collection[Premise] | None) -> list[int]:
        """Some of the ground literals, which are false initially and which no step makes true together."""
        machine = self.machine
        solver = self._solver
        nodes = list(map(self.literals.get_node, literals))
        before = list(map(solver.translate, nodes))
        after = [solver.translate(machine.prime(node)) for node in nodes]
        switch = solver.make_switch()
        solver.add_clauses([[-switch, *(-variable for variable in before)]])
        assumed = [
            *map(solver.translate, (machine.step, machine.goes_on)),
            switch,
            *self._list_premises(premises),
        ]
        core = set(after) if solver.solve([*assumed, *after]) else solver.read_core()
        solver.add_clauses([[-switch]])
        needed = [place for place, variable in enumerate(after) if variable in core]
        if not solver.solve([*self._list_premises(None), *(before[place] for place in needed), *before]):
            core = solver.read_core()
            needed += (place for place, variable in enumerate(before) if variable in core)
        return list({after[place]: literals[place] for place in sorted(needed, reverse=True)}.values())

    def _read_premises(self) -> set[Premise]:
        return {self._premises[one] for one in self._solver.read_core() if one in self._premises}

    def _read_entry(self, target: list[Lit]) -> EnteringStep:
        solver = self._solver
        action = next(number for number, selector in enumerate(self._selectors) if solver.is_true(selector))
        inputs = frozenset(lit for lit in solver.read(self.machine.actions[action].inputs) if lit > 0)
        return EnteringStep(solver.read(self.machine.states.latches), CircuitStep(action, inputs), target)

    def find_causes(self, entry: EnteringStep, ignores_bounds: bool = False) -> list[Lit]:
        """The latches whose values suffice for the bad step, with those of all unknown constants.

        ignores_bounds  whether to leave out those that only keep the step from being cut.  Otherwise each
                        counter that the step raises is a cause.

        Source: H. Chockler et al., "Incremental formal verification of hardware", FMCAD 2011.
        """
        machine = self.machine
        solver = self._solver
        frozen = machine.states.frozen
        latches = [lit for lit in entry.state if -lit not in self._grouped]
        latches.sort(key=lambda lit: (abs(lit) not in frozen, lit < 0))
        switch = solver.make_switch()
        solver.add_clauses([[-switch, *(-solver.translate(lit) for lit in (machine.step, *entry.target))]])
        inputs = (
            one if one in entry.step.inputs else -one for one in machine.actions[entry.step.action].inputs
        )
        variables = list(map(solver.translate, latches))
        given = [machine.actions[entry.step.action].uncut, *inputs] if ignores_bounds else inputs
        assumed = [switch, self._selectors[entry.step.action], *map(solver.translate, given), *variables]
        core = set(variables) if solver.solve(assumed) else solver.read_core()
        solver.add_clauses([[-switch]])
        return [lit for lit, own in zip(latches, variables, strict=True) if own in core or abs(lit) in frozen]
