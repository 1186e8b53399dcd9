"""Find lemmas in one instance after the other, until the table proves them for every size.

The search goes on where the table's counterexample lies, or else in the first larger instance in which the
lemmas fail.  The lemmas of one instance are the seeds for the next.
"""

from collections.abc import Collection, Container, Generator, Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import Enum, auto
from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.circuit import TRUE
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.families import guess_facts_for_lemmas, guess_family_operator_facts
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, build_typing
from tlaverify.induction.question.types import TypeCandidates, TypeChoice
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unread import without_unread
from tlaverify.models.traces.trace import Trace
from tlaverify.search.infer.ic3.blueprint import Blueprint
from tlaverify.search.infer.ic3.circuits import Circuits, InstanceCircuit
from tlaverify.search.infer.ic3.clauses import GaveUp
from tlaverify.search.infer.ic3.frames import Frames, Reachable
from tlaverify.search.infer.ic3.growth import Growth
from tlaverify.search.infer.ic3.lengths import guess_lengths
from tlaverify.search.infer.ic3.queries import CircuitClaim, EnteringStep, Premise, Queries
from tlaverify.search.infer.ic3.replay import find_untyped, replay_path, shorten_path
from tlaverify.search.infer.ic3.sizes import FixedModel
from tlaverify.search.infer.ic3.statement import LemmaWriter
from tlaverify.search.infer.ic3.support import Graph, Supports
from tlaverify.search.infer.ic3.vocabulary import QuantifiedCube
from tlaverify.search.infer.ic3.walks import CircuitPath

_MAX_RETYPINGS: Final = 8
_MAX_INSTANCES: Final = 12
"""If each size needs further lemmas, the atoms cannot say what they have in common."""
_MAX_PINNED: Final = 2
"""The same holds if so many instances in a row need lemmas about single numbers."""
_FAILURES: Final = (GaveUp, NotExplored, *TOO_LARGE)


class GuessedLemmas(Struct, frozen=True):
    """A guess that the goal, the types and these lemmas are inductive together.

    premises   for the goal (None), each new lemma and perhaps the types, the lemmas that it seems to need.
    families   for each family of sets such as quorums, conjectures about it by their preferred names.
    reasons    for a lemma and what needs it, the action that would otherwise break that.
    is_stable  whether the guess has held in all larger instances that were tried.  It is worth more effort.
    extent     the size of the instance in which it was found, in words.
    lengths    bounds on sequences that are part of the guess.  Only a search for a model has them.
    """

    typing: Typing
    premises: Mapping[Term | None, Sequence[Term]]
    families: Mapping[Term, Mapping[str, Term]]
    reasons: Mapping[tuple[Term, Term | None], str]
    extent: str
    is_stable: bool = False
    lengths: Sequence[Term] = ()

    @property
    def formulas(self) -> list[Term]:
        """The new lemmas, and the proved ones that they need."""
        return list(dict.fromkeys(premise for own in self.premises.values() for premise in own))


class NoLemmas(Enum):
    PAUSED = auto()
    EXHAUSTED = auto()


type _Steps[T] = Generator[GuessedLemmas | None, None, T]
type SharedCircuits = dict[Hashable, Circuits | None]
"""None for variables and types that have no circuit."""


class Ic3Search:
    """A resumable search for one goal.

    shared  the circuits of all goals of the problem's system.
    taken   names that the variables of a lemma must not have.
    model   if given, only its constants, and the steps within its constraints, matter.
    """

    def __init__(
        self,
        problem: Problem,
        shared: SharedCircuits,
        taken: Container[str],
        seed: int,
        model: FixedModel | None = None,
    ) -> None:
        self._problem: Final = problem
        self._shared: Final = shared
        self._taken: Final = taken
        self._seed: Final = seed
        self._model: Final = model
        self._proved: Sequence[Term] = ()
        self._lengths: Sequence[Term] = ()
        self._refuting: Mapping[Symbol, Value] | None = None
        self._circuit: InstanceCircuit | None = None
        self._frames: Frames | None = None
        self._writer: LemmaWriter | None = None
        self.sufficient: list[Term] = []
        """The lemmas that have made the goal inductive in the last instance."""
        self.has_circuit = False
        """Whether the steps of some instance have fitted into a circuit."""
        self._steps: Final = self._search()

    @property
    def progress(self) -> str:
        size = self._circuit.sized.description if self._circuit else "a first instance"
        if self._frames is None:
            return f"sampling states for {size}"
        return f"looking for lemmas for {size}: frame {self._frames.top}, {len(self._frames.levels)} so far"

    def list_likely_lemmas(self) -> list[Term]:
        """The cheapest ones of the last frame."""
        if self._frames is None or self._writer is None:
            return []
        return list(dict.fromkeys(self._writer.state_all(self._frames.list_useful()).values()))

    def advance(self, proved: Sequence[Term], seconds: float) -> GuessedLemmas | Trace | NoLemmas:
        """Go on for about so many nominal seconds.  A trace violates the goal.

        proved  the invariants that lemmas may rest on.
        """
        self._proved = proved
        deadline = get_seconds_spent() + seconds
        try:
            while (found := next(self._steps)) is None:
                if get_seconds_spent() >= deadline:
                    return NoLemmas.PAUSED
        except StopIteration as end:
            return end.value or NoLemmas.EXHAUSTED
        return found

    def reject(self, constants: Mapping[Symbol, Value] | None) -> None:
        """The table has not proved the last lemmas.  It may have a counterexample with these constants."""
        self._refuting = constants

    def _search(self) -> _Steps[Trace | None]:
        """Begin again whenever a path leaves the types."""
        problem = self._problem
        whole = problem.system
        # A counter that nothing reads would end each walk at our bound on numbers.
        system = without_unread(whole, (problem.searched, *problem.additions.hints, *problem.steps))
        candidates = TypeCandidates(whole, problem.typing.plain)
        choice = TypeChoice([fact for variable in whole.variables for fact in candidates.begin(variable)])
        for _ in range(_MAX_RETYPINGS):
            typing = self._read_types(choice, system)
            try:
                growth = Growth(self._open_circuits(system, typing), self._model)
                try:
                    yield from self._grow(growth, typing)
                    return None
                except Reachable as reached:
                    path = reached.path
                circuit = self._circuit
                assert circuit is not None
                if untyped := find_untyped(circuit.machine, path):
                    choice.replace_false([fact.formula for fact in choice.facts if fact.variable in untyped])
                elif system is not whole:  # a trace needs all variables
                    system = whole
                else:
                    return self._replay(circuit, path)
            except _FAILURES:
                return None
        return None

    def _read_types(self, choice: TypeChoice, system: TransitionSystem) -> Typing:
        given = self._problem.typing
        types = build_typing(system, conjunction(choice.formulas)).types
        if types == given.types:
            return given
        facts = tuple(filter(system.has_variables_of, given.facts))
        return given.restrict(()).with_types(types).with_facts(facts)

    def _open_circuits(self, system: TransitionSystem, typing: Typing) -> Circuits:
        problem = self._problem
        formulas = (problem.searched, *problem.related, *problem.additions.hints, *problem.steps)
        goals = tuple(filter(system.has_variables_of, formulas))
        key = system.variables, tuple(typing.types.items()), frozenset(goals)
        if key not in self._shared:
            self._shared[key] = None
            self._shared[key] = Circuits(Blueprint(system, typing.types, goals), self._seed)
        if (circuits := self._shared[key]) is None:
            raise GaveUp
        return circuits

    def _replay(self, circuit: InstanceCircuit, path: CircuitPath) -> Trace | None:
        goal = self._problem.goal
        shorter = shorten_path(circuit.walker, path, -circuit.states.ground(goal).fails)
        return replay_path(circuit.machine, shorter, goal)

    def _grow(self, growth: Growth, typing: Typing) -> _Steps[None]:
        self._writer = LemmaWriter(self._problem.system, growth.circuits.blueprint.vocabulary, self._taken)
        seeds = growth.circuits.seeds.get(self._problem.searched, [])
        pinned = 0
        self._lengths = ()
        if self._model is not None or (yield from self._needs_lemmas(growth.current, typing)):
            yield from self._widen(growth, typing)
        if self._model is not None:
            lengths = list(guess_lengths(growth.current))
            if None in lengths and not self._model.constraints.states:  # no check could be exact
                return
            self._lengths = tuple(filter(None, lengths))
        for _ in range(_MAX_INSTANCES):
            queries, seeds, graph = yield from self._solve(growth.current, typing, seeds)
            growth.circuits.seeds[self._problem.searched] = seeds
            lemmas = self._write_lemmas(graph, typing, queries)
            has_pins = any(cube and queries.literals.vocabulary.has_pin(cube) for cube in graph)
            pinned = pinned + 1 if has_pins and self._model is None else 0
            if pinned > _MAX_PINNED:
                return
            self.sufficient = [] if has_pins else [one for one in lemmas.formulas if one not in self._proved]
            larger = yield from self._find_failure(growth.list_small(), graph, typing)
            if larger is None:
                yield lemmas
                # A corner case, such as a single process, may need lemmas that larger instances do without.
                if smaller := (
                    yield from self._find_failure(growth.list_smaller(self._refuting), graph, typing)
                ):
                    _, _, more = yield from self._solve(smaller, typing, seeds, growth.current)
                    graph = {
                        target: [*graph.get(target, ()), *more.get(target, ())] for target in graph | more
                    }
                    lemmas = self._write_lemmas(graph, typing, queries)
                    yield lemmas
                larger = yield from self._find_failure(growth.list_larger(self._refuting), graph, typing)
            if larger is None:
                yield replace(lemmas, is_stable=True)
                return
            growth.current = larger

    def _enter(self, circuit: InstanceCircuit, typing: Typing) -> _Steps[Queries]:
        self._circuit = circuit
        self._frames = None
        yield from circuit.ground_actions()
        queries = self._open_queries(circuit, typing)
        self.has_circuit = True
        yield None
        return queries

    def _needs_lemmas(self, circuit: InstanceCircuit, typing: Typing) -> _Steps[bool]:
        queries = yield from self._enter(circuit, typing)
        return not _is_inductive(Supports(queries))

    def _explore(self, circuit: InstanceCircuit, typing: Typing) -> _Steps[None]:
        queries = yield from self._enter(circuit, typing)
        if path := (yield from circuit.explore(queries.good)):
            raise Reachable(path)

    def _widen(self, growth: Growth, typing: Typing) -> _Steps[None]:
        yield from self._explore(growth.current, typing)
        with suppress(*_FAILURES):
            if wider := growth.find_wider():
                yield from self._explore(wider, typing)
                if self._model is not None or wider.count_samples() > growth.current.count_samples():
                    growth.current = wider

    def _open_queries(self, circuit: InstanceCircuit, typing: Typing) -> Queries:
        problem = self._problem
        proved = list(filter(circuit.states.blueprint.system.has_variables_of, self._proved))
        return Queries(
            circuit.machine,
            circuit.literals,
            CircuitClaim(problem.searched, problem.steps, (*typing.facts, *self._lengths), proved),
        )

    def _solve(
        self,
        circuit: InstanceCircuit,
        typing: Typing,
        seeds: Sequence[QuantifiedCube],
        larger: InstanceCircuit | None = None,
    ) -> _Steps[tuple[Queries, list[QuantifiedCube], Graph]]:
        """All lemmas that are inductive in the instance, and the few that the goal needs.

        larger  an instance whose samples the lemmas must admit, too.
        """
        queries = yield from self._enter(circuit, typing)
        supports = Supports(queries)
        found = []
        if not _is_inductive(supports):
            if path := (yield from circuit.explore(queries.good)):
                raise Reachable(path)
            if larger is not None:
                yield from larger.explore(TRUE)
            yield from circuit.ground_atoms()
            self._frames = Frames(
                supports, circuit.samples, circuit.proposer, larger.samples if larger else None
            )
            found = yield from self._frames.search(seeds, circuit.has_all_states)
        if (graph := (yield from supports.minimise(found))) is None:
            raise GaveUp
        return queries, found, graph

    def _find_failure(
        self, circuits: Iterator[InstanceCircuit], graph: Graph, typing: Typing
    ) -> _Steps[InstanceCircuit | None]:
        """The first of the instances in which the lemmas are not inductive."""
        lemmas = [cube for cube in graph if cube is not None]
        for circuit in circuits:
            with suppress(*_FAILURES):
                yield from circuit.ground_actions()
                queries = self._open_queries(circuit, typing)
                for cube in lemmas:
                    queries.install(cube)
                if queries.find_initial([-queries.good]) or any(map(queries.find_initial_example, lemmas)):
                    return circuit
                if Supports(queries).close(lemmas) is None:
                    return circuit
            yield None
        return None

    def _write_lemmas(self, graph: Graph, typing: Typing, queries: Queries) -> GuessedLemmas:
        assert self._writer is not None
        cubes = [cube for cube in graph if cube is not None]
        formulas = self._writer.state_all(cubes)
        rows: list[tuple[Term | None, Collection[Premise]]] = [
            (t and formulas[t], own) for t, own in graph.items()
        ]
        for cube in cubes:
            queries.install(cube)
        if (core := queries.find_premises_of_types(cubes)) is not None:
            known: list[Premise] = [*queries.proved, *cubes]
            rows.append((typing.formula, [one for one in known if one in core]))
        premises: dict[Term | None, list[Term]] = {}
        for row, own in rows:
            stated = (formulas[one] if isinstance(one, QuantifiedCube) else one for one in own)
            premises[row] = [one for one in dict.fromkeys([*premises.get(row, ()), *stated]) if one != row]
        families = {}
        with suppress(NotExplored):
            instances = [queries.machine.states.sized.instance]
            families = guess_facts_for_lemmas(instances, [*formulas.values()])
            families |= guess_family_operator_facts(instances, typing.types)
        reasons = _find_reasons(graph, formulas, queries)
        extent = queries.machine.states.sized.description
        return GuessedLemmas(typing, premises, families, reasons, extent, lengths=self._lengths)


def _is_inductive(supports: Supports) -> bool:
    """Whether the claim needs no new lemma."""
    return not supports.queries.find_initial([-supports.queries.good]) and supports.find(None, []) is not None


def _find_reasons(
    graph: Graph, formulas: Mapping[QuantifiedCube, Term], queries: Queries
) -> dict[tuple[Term, Term | None], str]:
    machine = queries.machine
    reasons = {}
    for target, premises in graph.items():
        own = [one for one in (*premises, target) if isinstance(one, QuantifiedCube)]
        for lemma in own:
            pair = formulas[lemma], formulas[target] if target else None
            if pair[0] != pair[1] and pair not in reasons:
                entry = queries.find_entry(target, [one for one in own if one != lemma])
                if isinstance(entry, EnteringStep):
                    reasons[pair] = machine.states.blueprint.system.actions[
                        machine.actions[entry.step.action].action
                    ].name
    return reasons
