r"""Find counterexamples to induction in a small instance with a SAT solver, in milliseconds.

The learners know only the states within a sample's bounds, so a step must end in one.  An assignment
``v' = e`` *escapes* if e has no value or is outside the type of v.  A guard without a value may be true.
"""

import random
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from copy import copy
from enum import Enum, auto
from itertools import chain
from typing import Final

from msgspec import Struct, field

from tlaverify.encodings.finite.circuit import FALSE, Assignment, Lit
from tlaverify.encodings.finite.step import SymbolicStep
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.finite.steps import Core, decode_state
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.states.explore import State
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.states.symmetry import representatives, symmetric_values
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.cti.refusal import pick_states
from tlaverify.search.infer.cti.steps import Unclear, Values, changes_only_others, list_parts_of_step
from tlaverify.search.infer.samples.sample import Sample, list_ones
from tlaverify.solvers.minimal import minimal

_SHARES: Final = (0.1, 0.3, 0.5, 0.7, 0.9)
"""The shares of the circuit's inputs that are true in random states.

Some literals differ only in nearly empty or nearly full sets.
"""
_RANDOM_STATES: Final = 600
"""The number of random states in which literals are compared.  With too few, rare literals look equal."""


class Consecution(Enum):
    """The answer to the query whether all steps preserve a lemma. UNKNOWN means that the solver gave up."""

    HOLDS = auto()
    FAILS = auto()
    UNKNOWN = auto()


class GroundAction(Struct, frozen=True):
    """``possible`` says that the states are a step, apart from the variables whose assignments escape.

    escapes  for each variable, that its assignment escapes in such a step.
    """

    possible: Lit
    escapes: Mapping[Symbol, Lit] = field(default_factory=dict)


class CTI(Struct, frozen=True, eq=False):
    """A counterexample to induction: a step from the state ``before`` that falsifies ``target``.

    target  the lemma that becomes false; None stands for the goal, here and in all queries.
    model   of the oracle's circuit.
    """

    oracle: CtiOracle
    target: Lemma | None
    before: State
    model: Assignment

    @property
    def row(self) -> int:
        """The bits of the ground atoms that hold before the step."""
        return self.oracle.sample.compute_row(self.before)

    def list_violated(self, lemmas: Iterable[Lemma]) -> list[Lemma]:
        """Return the lemmas that are false before the step."""
        row = self.row
        return [x for x in lemmas if x.excludes(self.oracle.sample, row)]


class CtiOracle:
    """A circuit for the steps between any two states that satisfy the type invariant.

    steps  the largest number of ground formulas. Raises one of TOO_LARGE if the circuit needs more.
    wider  whether a step may leave the sample's bounds by one number or one element of a sequence.

    While ``escaping`` is true, an assignment that escapes may assign any value of the type.
    The unsat cores then include the lemmas that give the assigned expressions a value.
    """

    def __init__(self, problem: Problem, sample: Sample, steps: int, wider: bool = False) -> None:
        system = sample.instance.system
        self.sample: Final = sample
        self._types, self._steps = problem.typing.types, steps
        longest = sample.longest or (sample.bounds.longest if wider else 0)
        self._step: Final = pick_states(sample, self._types, steps, longest)
        stated = conjunction((problem.searched, *problem.steps, *problem.related))
        classes = symmetric_values(sample.instance, stated)
        before, fill = self._step.before.state, self._step.after.state.__getitem__
        self._cases: Final = {
            a.closed: self._step.execute(representatives(sample.instance, a, classes), before, fill)
            for a in system.actions
        }
        self._actions: Final = self._ground_actions({})
        self._step.solver.require(*(-self._step.ground(fact).fails for fact in problem.typing.facts))
        self._literals: Final[dict[tuple[int, bool], Lit]] = {}
        self._assume: Final[dict[Lemma, Lit]] = {}
        self._fails: Final[dict[Lemma, Lit]] = {}
        self._inexpressible: Final[set[Lemma]] = set()
        self._escapes: Final[dict[Term, GroundAction]] = {}
        self._typed: Sample | None = None
        self.first_size: Final = self.size
        self._aim_at(problem)

    def copy_for_goal(self, problem: Problem) -> CtiOracle:
        """An oracle for a related goal, with the same circuit and solver. Raises one of TOO_LARGE."""
        other = copy(self)
        self._step.grounder.allow(self._steps)
        other._aim_at(problem)
        return other

    def _aim_at(self, problem: Problem) -> None:
        """Ground the goal. Without a value it may be true before a step, and it must not lose its value."""
        goal, pair = problem.searched, self._step
        self._stated = [goal, *problem.steps]
        before, after = pair.ground(goal), pair.ground(goal, after=True)
        self._goal = [-before.fails]
        broken = (pair.ground_action(action).fails for action in problem.steps)
        self._goal_fails = pair.circuit.or_(
            [after.fails, pair.circuit.and_((before.holds, -after.holds)), *broken]
        )
        self.escaping = problem.typing.open
        self._cores: dict[tuple[Lemma | None, Term | None], list[frozenset[Lemma]]] = {}
        self.work = 0  # the number of gates in the circuit, added for each query

    def _ground_actions(self, types: Mapping[Symbol, Term]) -> dict[Term, GroundAction]:
        return {action: self._confine(step, types) for action, step in self._cases.items()}

    def _confine(self, step: SymbolicStep, types: Mapping[Symbol, Term]) -> GroundAction:
        """Let the step end in the second state.  ``types`` has the variables whose assignments may escape."""
        before, grounder, circuit = self._step.before, self._step.grounder, self._step.circuit
        conditions, escapes = [-step.guard.fails], {}
        for variable, value in step.state.items():
            if variable in types and value is not before.state[variable]:
                with suppress(TooLarge):  # the prover decides
                    members = grounder.value(types[variable], {}, before)
                    escapes[variable] = -grounder.member(value, members).holds
            is_same = grounder.equal(self._step.after.state[variable], value).holds
            conditions.append(circuit.or_((is_same, escapes.get(variable, FALSE))))
        possible = circuit.and_(conditions)
        return GroundAction(possible, {v: circuit.and_((possible, lit)) for v, lit in escapes.items()})

    def _ground_escapes(self) -> dict[Term, GroundAction]:
        if not self._escapes:
            self._step.grounder.allow(self._steps)
            try:
                self._escapes.update(self._ground_actions(self._types))
            except TOO_LARGE:  # the prover decides
                self._escapes.update(self._actions)
            self._step.grounder.allow(self._steps)
        return self._escapes

    def _encode_steps(self, target: Lemma | None) -> dict[Term, Lit]:
        """For each action, the literal that says that the states are one of its steps.

        If the target is a type, the step must assign a value outside it.
        """
        if isinstance(target, TypeLemma):
            return {a: own.escapes.get(target.variable, FALSE) for a, own in self._ground_escapes().items()}
        actions = self._ground_escapes() if self.escaping else self._actions
        return {action: own.possible for action, own in actions.items()}

    def _encode_violation(self, target: Lemma | None, action: Term | None) -> list[Lit]:
        """The literals that say that a step of the action falsifies the target."""
        steps = self._encode_steps(target)
        step = steps[action] if action else self._step.circuit.or_(steps.values())
        if isinstance(target, TypeLemma):
            return [step]
        return [self._goal_fails if target is None else self._fails[target], step]

    def implies(self, lemma: Lemma, other: Lemma) -> bool:
        """Whether one installed lemma implies another in all states of this instance."""
        return isinstance(self._step.ask([self._assume[lemma], -self._assume[other]]), Core)

    def resolves(self, cti: CTI, lemmas: Iterable[Lemma]) -> bool:
        """Whether the lemmas exclude all CTIs that have this CTI's target and action."""
        return self.check(lemmas, cti.target, self._find_action(cti)) is Consecution.HOLDS

    def _find_action(self, cti: CTI) -> Term | None:
        return next((a for a, lit in self._encode_steps(cti.target).items() if cti.model.holds(lit)), None)

    def check(
        self, lemmas: Iterable[Lemma], target: Lemma | None, action: Term | None = None, goal: bool = True
    ) -> Consecution:
        """Ask whether ``target`` holds after every step from a state that satisfies the lemmas.

        action  restricts the steps to one action of the system, with its parameters bound.
        goal    whether the goal is assumed before the step, too.
        """
        answer = self._ask(list(lemmas), target, action, goal)
        return Consecution.FAILS if isinstance(answer, Assignment) else answer

    def _ask(
        self, lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None, goal: bool
    ) -> Assignment | Consecution:
        if goal and self._recall_core(lemmas, target, action) is not None:
            return Consecution.HOLDS
        for lemma in (*lemmas, target):
            if lemma is not None:
                self._install(lemma)
        self.work += self.size
        given = {self._assume[x]: x for x in lemmas}
        denied, *step = self._encode_violation(target, action)
        answer = self._step.ask([denied, *given, *step, *self._goal * goal], sparse=True)
        if not isinstance(answer, Core):
            return answer if isinstance(answer, Assignment) else Consecution.UNKNOWN
        if goal:
            core = frozenset(given[x] for x in answer.literals if x in given)
            self._cores.setdefault((target, action), []).append(core)
        return Consecution.HOLDS

    def find_counterexample(self, lemmas: Iterable[Lemma], target: Lemma | None) -> CTI | None:
        """Return a CTI if ``check`` fails. None does not imply that ``target`` is inductive."""
        model = self._ask(list(lemmas), target, None, goal=True)
        return CTI(self, target, self._read_state(model), model) if isinstance(model, Assignment) else None

    def find_lemma_core(
        self, lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None = None
    ) -> frozenset[Lemma] | None:
        """Return the lemmas in the unsat core of ``check``; None unless consecution holds."""
        self.check(lemmas, target, action)
        return self._recall_core(lemmas, target, action)

    def read_successor(self, cti: CTI) -> State:
        """The state after the step."""
        return self._read_state(cti.model, after=True)

    def _read_state(self, model: Assignment, after: bool = False) -> State:
        values = decode_state((self._step.after if after else self._step.before).state, model)
        charge(Operation.GATE, len(model.known))
        return tuple(explicit(values[v]) for v in self.sample.instance.system.variables)

    def encode_harmless(self, cti: CTI) -> Lit | None:
        """Return a literal that says: the CTI's ground action is disabled or preserves the target.

        Returns None if the disjunct of the next-state relation cannot be identified.
        """
        if isinstance(cti.target, TypeLemma):
            action = self._find_action(cti)
            return -self._encode_steps(cti.target)[action] if action else None
        guards: list[Lit] = []
        changes: list[Lit] = []
        try:
            for term, values in self._list_conjuncts(cti):
                given = {s: v for s, v in values.items() if s in term.free}
                later = mentions_next(term, self.sample.instance.system.definitions)
                (changes if later else guards).append(self._step.ground_action(term, given).holds)
        except Unclear, TooLarge, NotExplored:
            return None
        circuit = self._step.circuit
        fails = self._goal_fails if cti.target is None else self._fails[cti.target]
        return circuit.or_([*(-g for g in guards), circuit.and_([*changes, -fails])])

    def slice(self, cti: CTI) -> frozenset[Symbol]:
        """The variables that decide whether the CTI's step falsifies its target (Schultz et al., 2024)."""
        system = self.sample.instance.system
        dependencies = get_dependencies(system)
        if isinstance(cti.target, TypeLemma) and (action := self._find_action(cti)):
            return frozenset(dependencies.find_sources(cti.target.variable) | dependencies.guards[action])
        stated = self._stated if cti.target is None else [x.atom.term for x in cti.target.literals]
        own = system.find_variables(*stated)
        try:
            parts = [term for term, _ in self._list_conjuncts(cti) if not changes_only_others(term, own)]
        except Unclear, NotExplored:  # an expression has no value
            if (action := self._find_action(cti)) is None:
                return frozenset(system.variables)
            return frozenset(own.union(dependencies.guards[action], *map(dependencies.find_sources, own)))
        return frozenset(own | system.find_variables(*parts))

    def _list_conjuncts(self, cti: CTI) -> list[tuple[Term, Values]]:
        instance = self.sample.instance
        return list_parts_of_step(instance, cti.before, self.read_successor(cti), instance.system.next)

    def find_unsat_cores(self, harmless: Lit, row: int, usable: int, tries: int) -> list[int]:
        """Return up to ``tries`` minimal sets of ground atoms whose values make a CTI's step harmful.

        harmless  the literal that ``encode_harmless`` returned for the CTI.
        row       the atoms that are true before the step. All sets of atoms are bit vectors.
        usable    the atoms to choose from.

        If the CTI's target is an invariant, no reachable state agrees with ``row`` on all atoms of a core.
        """
        bits: dict[Lit, int] = {}
        for bit in list_ones(usable):
            literal = self._encode_literal(bit, False)
            if abs(literal) != 1:  # 1 is TRUE
                true = literal if row >> bit & 1 else -literal
                bits.setdefault(true, bit)

        def find_conflict(assumed: list[Lit]) -> list[Lit] | None:
            self.work += self.size
            core = self._step.ask([harmless, *self._goal, *assumed])
            return [x for x in assumed if x in core.literals] if isinstance(core, Core) else None

        if (first := find_conflict(list(bits))) is None:
            return []
        out: dict[int, None] = {}
        choose = random.Random(1)
        for _ in range(tries):
            start = list(bits)
            choose.shuffle(start)
            start = list(find_conflict(start) or first)
            choose.shuffle(start)
            core = minimal(start[::-1], lambda needed, untested: find_conflict(needed + untested[::-1]))
            out[sum(1 << bits[x] for x in core)] = None
        return list(out)

    def _recall_core(
        self, lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None
    ) -> frozenset[Lemma] | None:
        """Return a subset of the lemmas that was the unsat core of an earlier query, if there is one."""
        own = frozenset(lemmas)
        known = chain(self._cores.get((target, action), ()), self._cores.get((target, None), ()))
        return next((core for core in known if core <= own), None)

    @property
    def size(self) -> int:
        """The number of gates in the circuit."""
        return len(self._step.circuit)

    def can_express(self, lemma: Lemma) -> bool:
        """Whether the circuit can express the lemma for both states."""
        if lemma not in self._assume and lemma not in self._inexpressible:
            try:
                self._install(lemma)
            except TOO_LARGE:
                self._inexpressible.add(lemma)
                self._step.grounder.allow(self._steps)
        return lemma in self._assume

    def find_misread(self, cti: CTI) -> frozenset[int]:
        """The indices of the atoms on which the circuit and the evaluator disagree before the CTI's step.

        This happens for atoms that contain CHOOSE, or that have no value in that state.
        """
        row = cti.row
        return frozenset(
            self.sample.ground[bit][0].index
            for (bit, after), literal in self._literals.items()
            if not after and cti.model.holds(literal) != bool(row >> bit & 1)
        )

    @property
    def typed(self) -> Sample:
        """Some states that satisfy the type invariant, most of them unreachable."""
        if self._typed is None:
            states, bounds = self.draw_random_states(_RANDOM_STATES), self.sample.bounds
            self._typed = Sample(self.sample.instance, states, False, bounds, self.sample.longest)
        self._typed.extend(self.sample.atoms)
        return self._typed

    def draw_random_states(self, count: int) -> list[State]:
        """States that satisfy the type invariant, most of them unreachable; the same in each run."""
        choose = random.Random(1)
        circuit, states = self._step.circuit, []
        for share in _SHARES:
            for _ in range(count // len(_SHARES)):
                true = frozenset(lit for lit in circuit.inputs if choose.random() < share)
                states.append(self._read_state(Assignment(circuit, true)))
        return states

    def find_breaking_action(self, cti: CTI, formula: Term) -> str:
        """Name an action that falsifies the formula in the CTI's step; "" if none is found."""
        instance = self.sample.instance
        if not isinstance(cti.target, TypeLemma):
            with suppress(NotExplored):  # an expression has no value
                holds = instance.predicate(formula)
                for action, after in instance.steps(cti.before):
                    if not instance.call(holds, after):
                        return instance.system.actions[action].name
        taken = self._find_action(cti)
        return next((a.name for a in instance.system.actions if a.closed == taken), "")

    def _install(self, lemma: Lemma) -> None:
        if lemma in self._assume:
            return
        circuit = self._step.circuit
        before: list[Lit] = []
        after: list[Lit] = []
        for true, false in lemma.list_instances(self.sample):
            for cubes, later in ((before, False), (after, True)):
                cube = [self._encode_literal(b, later) for b in list_ones(true)]
                cubes.append(circuit.and_(cube + [-self._encode_literal(b, later) for b in list_ones(false)]))
        self._assume[lemma] = -circuit.or_(before)
        self._fails[lemma] = circuit.or_(after)

    def _encode_literal(self, bit: int, after: bool) -> Lit:
        """The circuit's literal for a ground atom, in the first or second state."""
        found = self._literals.get((bit, after))
        if found is None:
            atom, elements = self.sample.ground[bit]
            values = dict(zip(atom.parameters, elements, strict=True))
            found = self._literals[bit, after] = self._step.ground(atom.term, after, values).holds
        return found
