"""The part of a search that related goals share: instances, their circuits, and the atoms."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final

from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.problem import Problem
from tlaverify.models.states.explore import State
from tlaverify.search.infer.cti.oracle import CtiOracle
from tlaverify.search.infer.cti.refusal import build_refusal
from tlaverify.search.infer.grammar.grammar import Grammar
from tlaverify.search.infer.grammar.vocabulary import AtomTable
from tlaverify.search.infer.learn.strategy import InferenceStrategy
from tlaverify.search.infer.samples.instances import Instances
from tlaverify.search.infer.samples.sample import Sample

_TRIAL_STATES: Final = 200
"""The number of random states in which two atoms must agree to count as equivalent.

With too few, a useful atom is dropped.
"""


class SynthesisSpace:
    """Serves the problems that differ from ``problem`` only in their goals. Each part is built on demand."""

    def __init__(self, problem: Problem, strategy: InferenceStrategy) -> None:
        self.strategy: Final = strategy
        self._instances = Instances(problem, strategy.sizes.states, strategy.sizes.sequences)
        self.oracles: Final[dict[Sample, CtiOracle]] = {}
        self._exceeded: Final[dict[Sample, int]] = {}
        self.deferred: Final[dict[Sample, None]] = {}
        """The searched samples whose circuits are built only to test an invariant."""
        self._refusal: Exception | None = None
        self._grammar: Grammar | None = None

    def get_instances(self, problem: Problem) -> Instances:
        """The instances, for the goal of this problem."""
        if problem is not self._instances.problem:
            self._instances = self._instances.copy_for_goal(problem)
        return self._instances

    def get_oracle(self, problem: Problem, sample: Sample, limit: int) -> CtiOracle:
        """Raises one of TOO_LARGE if the circuit needs more than ``limit`` ground formulas."""
        if sample not in self.oracles:
            if limit <= self._exceeded.get(sample, 0):
                raise TooLarge
            self._exceeded[sample] = limit
            self.oracles[sample] = CtiOracle(problem, sample, limit, self.strategy.sizes.wider_steps)
        return self.oracles[sample].copy_for_goal(problem)

    def get_first_oracles(self, instances: Instances) -> list[CtiOracle]:
        """The oracles for the searched samples with small circuits. Raises NotSearched if there are none."""
        problem, sizes = instances.problem, self.strategy.sizes
        first, further, _ = sizes.ground_limits
        samples, oracles = list(sizes.take_samples(sizes.search, instances)), list[CtiOracle]()
        for sample in samples:
            if oracles and oracles[0].first_size > self.strategy.max_eager_gates:
                self.deferred.setdefault(sample)
                continue
            with suppress(*TOO_LARGE):
                oracles.append(self.get_oracle(problem, sample, further if oracles else first))
        if oracles:
            return oracles
        for sample in instances.sample_simpler():
            with suppress(*TOO_LARGE):
                return [self.get_oracle(problem, sample, first)]
        self._refusal = self._refusal or build_refusal(problem, samples[-1], first)
        raise self._refusal

    def get_grammar(
        self, instances: Instances, oracles: Sequence[CtiOracle], on_stage: Callable[[str], None]
    ) -> Grammar:
        """The grammar, whose table evaluates the atoms in the oracles' samples and in the held samples."""
        if self._grammar is None:
            rules, sizes = self.strategy.grammar, self.strategy.sizes
            searched = [o.sample for o in oracles]
            held = [*self.deferred, *sizes.take_samples(sizes.held, instances)]
            trials = [draw_trial_states(o) if rules.first else [] for o in oracles]
            table = AtomTable([*searched, *held], trials + [[] for _ in held], rules.max_instances)
            self._grammar = Grammar(rules, instances.problem, table, on_stage)
        for oracle in oracles:
            self.join(oracle)
        return self._grammar

    def join(self, oracle: CtiOracle) -> None:
        """Evaluate all atoms in the oracle's sample."""
        if self._grammar is not None and oracle.sample not in self._grammar.table.samples:
            self._grammar.table.join(oracle.sample, draw_trial_states(oracle))


def draw_trial_states(oracle: CtiOracle) -> list[State]:
    """Some reachable states, and random ones that are probably unreachable."""
    states = oracle.sample.states
    reachable = states[:: max(1, len(states) // (_TRIAL_STATES // 2))]
    return [*reachable, *oracle.draw_random_states(_TRIAL_STATES)]
