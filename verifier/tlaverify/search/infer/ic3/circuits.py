"""The circuits and samples of one system with given types.  The searches for all its goals share them."""

from collections.abc import Generator, Hashable, Iterator
from functools import cached_property
from random import Random
from typing import Final

import numpy as np

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.kernel.term import Term
from tlaverify.search.infer.ic3.actions import ActionGrounder
from tlaverify.search.infer.ic3.blueprint import Blueprint, SizedInstance
from tlaverify.search.infer.ic3.clauses import ClauseSolver
from tlaverify.search.infer.ic3.gates import Layers, pack_states, unpack_states
from tlaverify.search.infer.ic3.literals import GroundLiterals
from tlaverify.search.infer.ic3.machine import CircuitMachine
from tlaverify.search.infer.ic3.offer import select_predicates
from tlaverify.search.infer.ic3.proposals import Proposer
from tlaverify.search.infer.ic3.samples import SampledLatches
from tlaverify.search.infer.ic3.states import LatchSpace
from tlaverify.search.infer.ic3.vocabulary import QuantifiedCube
from tlaverify.search.infer.ic3.walks import CircuitPath, WalkedStates, Walker

_MAX_KEPT: Final = 6
"""Instances.  One with samples takes tens of megabytes."""


class InstanceCircuit:
    """Builds each part when it is first needed.  Each raises GaveUp or one of TOO_LARGE."""

    def __init__(self, blueprint: Blueprint, sized: SizedInstance, seed: int) -> None:
        self.sized: Final = sized
        self.states: Final = LatchSpace(blueprint, sized)
        self._chance: Final = Random(seed)
        self._grounder: Final = ActionGrounder(self.states)

    @cached_property
    def has_initial_state(self) -> bool:
        """False if the assumptions allow no constants of these sizes, too."""
        solver = ClauseSolver(self.states.circuit)
        solver.require([*self.states.facts, self.states.init])
        return solver.solve([])

    def ground_actions(self) -> Iterator[None]:
        while self._grounder.advance():
            yield

    @cached_property
    def machine(self) -> CircuitMachine:
        """This needs ``ground_actions``."""
        return CircuitMachine(self.states, self._grounder.actions)

    @cached_property
    def literals(self) -> GroundLiterals:
        return GroundLiterals(self.states)

    @cached_property
    def walker(self) -> Walker:
        return Walker(self.machine, self._chance)

    @cached_property
    def _exploration(self) -> WalkedStates:
        return WalkedStates(self.walker, self._chance)

    def explore(self, good: Lit) -> Generator[None, None, CircuitPath | None]:
        """Finish the walks, or else return a path that leaves the good states or the types."""
        exploration = self._exploration
        test = Layers(self.states.circuit, self.states.latches, [-good])
        tested = 0
        while True:
            if len(exploration.states) > tested:
                bad = np.flatnonzero(unpack_states(test.run(pack_states(exploration.states[tested:]))))
                if len(bad):
                    return exploration.find_path(tested + int(bad[0]))
                tested = len(exploration.states)
            if exploration.is_finished:
                return exploration.escape
            exploration.advance()
            yield

    def count_samples(self) -> int:
        return len(self._exploration.states)

    @property
    def has_all_states(self) -> bool:
        """Whether no step leads out of the samples.  They may still lack some initial states."""
        return self._exploration.is_closed

    def admits(self, formula: Term) -> bool:
        """Whether no state of the walks violates the state predicate."""
        test = Layers(self.states.circuit, self.states.latches, [self.states.ground(formula).fails])
        return not test.run(pack_states(self._exploration.states)).any()

    @cached_property
    def samples(self) -> SampledLatches:
        """These need ``explore``."""
        return SampledLatches(self.literals, self.walker, self._exploration.states, self._chance)

    def ground_atoms(self) -> Iterator[None]:
        """With many numbers this takes seconds, so it has steps."""
        for number in () if "proposer" in vars(self) else select_predicates(self.literals):
            self.literals.list_nodes(number)
            yield

    @cached_property
    def proposer(self) -> Proposer:
        return Proposer(self.literals, self.samples, self._chance)


class Circuits:
    """The instances of a blueprint that were used last.

    seeds  for each goal, the lemmas that have been inductive in an instance.
    """

    def __init__(self, blueprint: Blueprint, seed: int) -> None:
        self.blueprint: Final = blueprint
        self._seed: Final = seed
        self.seeds: Final[dict[Term, list[QuantifiedCube]]] = {}
        self._kept: Final[dict[Hashable, InstanceCircuit]] = {}

    def open(self, sized: SizedInstance) -> InstanceCircuit:
        """Raises one of TOO_LARGE."""
        circuit = self._kept.pop(sized.key, None) or InstanceCircuit(self.blueprint, sized, self._seed)
        self._kept[sized.key] = circuit
        if len(self._kept) > _MAX_KEPT:
            del self._kept[next(iter(self._kept))]
        return circuit
