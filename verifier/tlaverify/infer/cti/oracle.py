"""Find counterexamples to induction in a small instance with a SAT solver, in milliseconds."""

from __future__ import annotations

import random
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from itertools import chain
from typing import Final

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.combine import TooLarge
from tlaverify.encodings.finite.step import Step
from tlaverify.evaluate.show import explicit
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.sat import SatSolver
from tlaverify.infer.cti.steps import Unclear, Values, changes_only_others, parts_of_step
from tlaverify.infer.cti.symmetry import representatives, symmetric_values
from tlaverify.infer.samples.sample import Sample, ones
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.states.explore import State
from tlaverify.states.problems import NotListed

_SHARES: Final = (0.1, 0.3, 0.5, 0.7, 0.9)
"""The shares of the circuit's inputs that are true in random states."""
_RANDOM: Final = 1_500
"""The number of random states in which literals are compared."""


class CtiOracle:
    """A circuit for the steps between any two states that satisfy the type invariant.

    Each lemma has two inputs: one assumes the lemma before the step, the other denies it after the step.

    steps  the largest number of ground formulas.  Raises TooLarge if there are more.
    known  formulas that hold in all states.  Those that the circuit cannot express are ignored.
    required  actions; a step that violates one of them counts as making the goal false.
    wider  whether steps may lead to one more number, and to longer sequences, than the sample allows.  They
           always may in systems that replicate sequences.
    """

    def __init__(
        self, sample: Sample, types: Mapping[Symbol, Term], goal: Term, steps: int = 20_000_000,
        known: Iterable[Term] = (), required: Sequence[Term] = (), wider: bool = False,
    ) -> None:
        system = sample.instance.system
        self.sample: Final = sample
        self._stated: Final = conjunction((goal, *required))
        self._step: Final = Step(
            sample.instance.constants,
            types,
            system.definitions,
            sample.bounds.numbers,
            sample.bounds.wider,
            steps,
            sample.longest or (sample.bounds.longest if wider else 0),
        )
        circuit, classes = self._step.circuit, symmetric_values(sample.instance, self._stated)
        cases = {a.closed: representatives(sample.instance, a, classes) for a in system.actions}
        actions: dict[Term | None, Lit] = {
            action: circuit.or_([self._step.formula(*case).holds for case in own])
            for action, own in cases.items()
        }
        actions[None] = circuit.or_(actions.values())
        before, after = self._step.formula(goal), self._step.formula(goal, after=True)
        fails = circuit.or_([after.fails, *(self._step.formula(action).fails for action in required)])
        true = [-self._step.formula(fact).fails for fact in known]
        self._solver: Final = SatSolver(circuit, true)
        self._literals: Final[dict[tuple[int, bool], Lit]] = {}
        self._assume: Final[dict[Lemma, Lit]] = {}
        self._goal: Final = [self._switch(before.holds)]
        self._fails: Final[dict[Lemma | None, Lit]] = {None: fails}
        self._deny: Final[dict[Lemma | None, Lit]] = {None: self._switch(fails)}
        self._true: Final[dict[Lit, Lit]] = {}
        self._actions: Final = {action: self._switch(holds) for action, holds in actions.items()}
        self._cores: Final[dict[tuple[Lemma | None, Term | None], list[frozenset[Lemma]]]] = {}
        self._model: frozenset[Lit] = frozenset()
        self._typed: Sample | None = None
        self.work = 0  # the number of gates in the circuit, added for each query

    def counterexample(self, lemmas: Iterable[Lemma], target: Lemma | None) -> State | None:
        """A state in which the lemmas hold and from which a step makes ``target`` false; None stands for the
        goal.

        Returns None if there is no such state.
        """
        if self.preserves(lemmas, target):
            return None
        self._model = self._solver.last_model()
        state = self._step.read(self._model).state
        return tuple(explicit(state[v]) for v in self.sample.instance.system.variables)

    def successor(self) -> State:
        """The state after the step of the last counterexample."""
        state = self._step.read(self._model).next_state
        return tuple(explicit(state[v]) for v in self.sample.instance.system.variables)

    def preserves(
        self, lemmas: Iterable[Lemma], target: Lemma | None, action: Term | None = None, goal: bool = True
    ) -> bool:
        """Whether no step from a state in which the lemmas hold makes ``target`` false; None stands for the
        goal.

        action  an action of the system, with its parameters bound; None if it can be any step.
        goal    whether the goal holds before the step, too.
        """
        lemmas = list(lemmas)
        if goal and self._known_core(lemmas, target, action) is not None:
            return True
        for lemma in (*lemmas, target):
            if lemma is not None:
                self._install(lemma)
        self.work += self.size
        switches = {self._assume[x]: x for x in lemmas}
        assumed = [self._deny[target], *switches, self._actions[action], *self._goal * goal]
        if self._solver.satisfiable(assumed, sparse=True):
            return False
        core = self._solver.core()
        if core is not None and goal:
            found = frozenset(switches[x] for x in core if x in switches)
            self._cores.setdefault((target, action), []).append(found)
        return True

    def fault(self, state: State, target: Lemma | None) -> Lit | None:
        """An input that is true only if the step from the last state found does not break ``target``.

        None if it is unclear which part of the next-state relation that step is.
        """
        instance = self.sample.instance
        guards: list[Lit] = []
        changes: list[Lit] = []
        try:
            for term, values in self._parts(state):
                given = {s: v for s, v in values.items() if s in term.free}
                later = mentions_next(term, instance.system.definitions)
                (changes if later else guards).append(self._step.formula(term, given).holds)
        except (Unclear, TooLarge, NotListed):
            return None
        circuit = self._step.circuit
        right = circuit.and_([*changes, -self._fails[target]])
        return self._switch(circuit.or_([*(-g for g in guards), right]))

    def slice(self, state: State, target: Lemma | None) -> frozenset[Symbol]:
        """The variables that decide whether the step from the last state found breaks ``target``.

        Source: W. Schultz et al., "Scalable, interpretable distributed protocol verification by inductive
        proof slicing", 2024.
        """
        system = self.sample.instance.system
        stated = [self._stated] if target is None else [x.atom.term for x in target.literals]
        own = {v for term in stated for v in variables_in(term, system.definitions)}
        try:
            parts = [term for term, _ in self._parts(state) if not changes_only_others(term, own)]
        except (Unclear, NotListed):
            return frozenset(system.variables)
        return frozenset(own.union(*(variables_in(term, system.definitions) for term in parts)))

    def _parts(self, state: State) -> list[tuple[Term, Values]]:
        instance = self.sample.instance
        return parts_of_step(instance, state, self.successor(), instance.system.next)

    def causes(self, fault: Lit, row: int, usable: int, tries: int) -> list[int]:
        """Small sets of atoms whose values in a state make its step break a lemma.

        fault   what ``fault`` returned for the state and the lemma.
        row     the atoms that are true in the state.
        usable  the atoms to choose from.
        tries   the number of sets to look for.

        Each state in which these atoms have the same values has a step that breaks the lemma, too.  So no
        such state is reachable if the lemma is an invariant.
        """
        bits: dict[Lit, int] = {}
        for bit in ones(usable):
            literal = self._literal(bit, False)
            if abs(literal) != 1:  # 1 is TRUE
                true = literal if row >> bit & 1 else -literal
                if true not in self._true:
                    self._true[true] = self._switch(true)
                bits.setdefault(self._true[true], bit)
        first = self._conflict(fault, list(bits))
        out: dict[int, None] = {}
        choose = random.Random(1)
        for _ in range(tries if first is not None else 0):
            start = list(bits)
            choose.shuffle(start)
            core = self._smallest(fault, self._conflict(fault, start) or first or [], choose)
            out[sum(1 << bits[x] for x in core)] = None
        return list(out)

    def _conflict(self, wrong: Lit, assumed: Sequence[Lit]) -> list[Lit] | None:
        """Some of the literals that are false together if the step goes right; None if they can be true."""
        self.work += self.size
        if self._solver.satisfiable([wrong, *self._goal, *assumed]):
            return None
        core = self._solver.core()
        return None if core is None else [x for x in assumed if x in core]

    def _smallest(self, wrong: Lit, core: list[Lit], choose: random.Random) -> list[Lit]:
        """A minimal subset of the literals that still conflict."""
        left, sure = list(core), list[Lit]()
        choose.shuffle(left)
        while left:
            one = left.pop()
            found = self._conflict(wrong, [*sure, *left])
            if found is None:
                sure.append(one)
            else:
                left = [x for x in left if x in found]
        return sure

    def needed(
        self, lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None = None
    ) -> frozenset[Lemma] | None:
        """Some of the lemmas, without which ``target`` may not be inductive; None if it is not inductive even
        with all of them."""
        if not self.preserves(lemmas, target, action):
            return None
        core = self._known_core(lemmas, target, action)
        return frozenset(lemmas) if core is None else core  # without a core, the budget was used up

    def _known_core(
        self, lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None
    ) -> frozenset[Lemma] | None:
        """Some of the lemmas that were sufficient for ``target`` in an earlier query."""
        own = frozenset(lemmas)
        known = chain(self._cores.get((target, action), ()), self._cores.get((target, None), ()))
        return next((core for core in known if core <= own), None)

    @property
    def size(self) -> int:
        """The number of gates in the circuit."""
        return len(self._step.circuit)

    def can_say(self, lemma: Lemma) -> bool:
        """Whether the circuit can express the lemma for both states."""
        try:
            self._install(lemma)
        except TooLarge:
            return False
        return True

    def misread(self, row: int) -> frozenset[int]:
        """The atoms whose value in the circuit differs from the evaluator's, in the last state found.

        row  the atoms that are true in that state.

        This happens for atoms that contain CHOOSE, or that have no value in that state.
        """
        return frozenset(
            self.sample.ground[bit][0].index
            for (bit, after), literal in self._literals.items()
            if not after and self._step.holds(literal, self._model) != bool(row >> bit & 1)
        )

    @property
    def typed(self) -> Sample:
        """Some states that satisfy the type invariant, most of them unreachable."""
        if self._typed is None:
            states, bounds = self.random_states(_RANDOM), self.sample.bounds
            self._typed = Sample(self.sample.instance, states, False, bounds, self.sample.longest)
        new = [atom for atom, _ in self.sample.ground if not self._typed.knows(atom)]
        self._typed.extend(dict.fromkeys(new))
        return self._typed

    def random_states(self, count: int) -> list[State]:
        """States that satisfy the type invariant, most of them unreachable; the same in each run."""
        choose = random.Random(1)
        out = []
        for share in _SHARES:
            for _ in range(count // len(_SHARES)):
                state = self._step.any_state(partial(_chance, choose, share))
                out.append(tuple(explicit(state[v]) for v in self.sample.instance.system.variables))
        return out

    def breaking(self, state: State, formula: Term) -> str:
        """The name of an action that leads from the state to one in which the formula is false.

        Empty if there is none, or if the steps from this state cannot be listed.
        """
        instance = self.sample.instance
        try:
            holds = instance.predicate(formula)
            for action, after in instance.steps(state):
                if not instance.call(holds, after):
                    return instance.system.actions[action].name
        except NotListed:
            pass
        return ""

    def _install(self, lemma: Lemma) -> None:
        if lemma in self._assume:
            return
        circuit = self._step.circuit
        before: list[Lit] = []
        after: list[Lit] = []
        for true, false in lemma.instances(self.sample):
            for literals, later in ((before, False), (after, True)):
                literals.append(
                    circuit.and_(
                        [
                            *(self._literal(b, later) for b in ones(true)),
                            *(-self._literal(b, later) for b in ones(false)),
                        ]
                    )
                )
        self._assume[lemma] = self._switch(-circuit.or_(before))
        self._fails[lemma] = circuit.or_(after)
        self._deny[lemma] = self._switch(self._fails[lemma])

    def _literal(self, bit: int, after: bool) -> Lit:
        """The circuit's literal for a ground atom, in the first or second state."""
        found = self._literals.get((bit, after))
        if found is None:
            atom, elements = self.sample.ground[bit]
            values = dict(zip(atom.parameters, elements, strict=True))
            found = self._literals[bit, after] = self._step.formula(atom.term, values, after).holds
        return found

    def _switch(self, literal: Lit) -> Lit:
        """A new input that implies the literal."""
        switch = self._step.circuit.new_input()
        self._solver.require(-switch, literal)
        return switch


def _chance(choose: random.Random, share: float) -> bool:
    return choose.random() < share
