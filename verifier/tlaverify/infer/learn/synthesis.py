"""The synthesis loop: add a lemma for each counterexample to induction, until none is left."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from enum import Enum, auto
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import CTI, Consecution, CtiOracle
from tlaverify.infer.cti.refusal import TOO_LARGE, refusal
from tlaverify.infer.grammar.grammar import Grammar
from tlaverify.infer.grammar.sources import GrammarContext
from tlaverify.infer.grammar.vocabulary import AtomTable
from tlaverify.infer.learn.directed import violating_state
from tlaverify.infer.learn.learner import SynthesisState
from tlaverify.infer.learn.proof_graph import ProofGraph, has_cti, needed_so_far, proof_graph, without_ctis
from tlaverify.infer.learn.strategy import InferenceStrategy
from tlaverify.infer.learn.written import written_lemmas
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.samples.instances import Instances
from tlaverify.infer.samples.sample import Sample
from tlaverify.states.explore import State

_PRUNE_FROM: Final = 6
"""The number of lemmas at which unneeded ones are first removed; later, after every third new one."""
_MAX_TESTED: Final = 15
"""The number of candidates for one CTI that are tested for being inductive."""
_TRIAL_STATES: Final = 200
"""The number of random states in which two atoms must agree to count as equivalent."""
_MAX_TEST_INSTANCES: Final = 700
"""A new test instance is skipped if one atom of the invariant has more ground instances in it."""


class Stop(Enum):
    """Why the loop returned without an invariant."""

    PAUSED = auto()
    BUDGET_SPENT = auto()
    NO_CANDIDATE = auto()


class Synthesis:
    """Searches for lemmas that make the goal inductive in small instances.

    budget     multiplies the strategy's limits.
    on_stage   is called with a message when the search widens.
    instances  are reused if given.
    last       the most recent CTI.

    The constructor and all methods raise Violated if a sampled state violates the goal. The constructor
    raises NotExplored or NotSearched if no instance can be searched.
    """

    def __init__(
        self, problem: Problem, strategy: InferenceStrategy, budget: float = 1.0,
        on_stage: Callable[[str], None] = lambda _: None, instances: Instances | None = None,
    ) -> None:
        self.problem, self.strategy, self.budget, self._on_stage = problem, strategy, budget, on_stage
        sizes = strategy.sizes
        self.instances = instances or Instances(problem, sizes.states, sizes.sequences)
        self.oracles = self._first_oracles(list(sizes.samples(sizes.search, self.instances)))
        searched = [o.sample for o in self.oracles]
        trials = [_trial_states(o) if strategy.grammar.first else [] for o in self.oracles]
        held = list(sizes.samples(sizes.held, self.instances))
        table = AtomTable([*searched, *held], trials + [[] for _ in held], strategy.grammar.max_instances)
        grammar = Grammar(strategy.grammar, GrammarContext(self.instances, searched, table), on_stage)
        written = written_lemmas(problem, table, [*searched, *held])
        self.state = SynthesisState(self.oracles, held, grammar, written)
        self.state.restart(without_ctis(self.oracles, written))
        self.rounds = 0
        self.last: CTI | None = None
        self._learners = list(strategy.learners)
        self._learned_for: dict[Lemma, Lemma | None] = {}
        self._prune_at = _PRUNE_FROM
        self._tested: list[Sample] = []
        self._joined = 0
        self._undecided = False

    def run(
        self, rounds: float = math.inf, proved: Callable[[ProofGraph], bool] = lambda _: False,
        on_round: Callable[[], None] = lambda: None,
    ) -> ProofGraph | Stop:
        """Return an invariant without a CTI in any instance, or the reason for stopping.

        rounds  pause when ``self.rounds`` reaches this number. Another call resumes the search.
        proved  tries a quick proof of an invariant. If it succeeds, the test instances are skipped.
        """
        state = self.state
        while True:
            on_round()
            if (cti := self._next_cti()) is None:
                graph = proof_graph(self.oracles, state.lemmas)
                if proved(graph) or self._passes_tests(graph):
                    return graph
                continue
            self.last = cti
            if self.rounds >= rounds:
                return Stop.PAUSED
            if self._is_spent():
                if not self._next_learner(larger_share=True):
                    return Stop.BUDGET_SPENT
            elif cti.excluded_by(state.lemmas):
                self._drop_misread(cti)
            elif cti.target is not None and len(state.lemmas) >= self._prune_at:
                self._prune()
            elif not self._learn(cti):
                return Stop.NO_CANDIDATE

    @property
    def spent(self) -> float:
        """The share of the SAT budget that has been used."""
        return sum(o.work for o in self.oracles) / (self.strategy.max_work * self.budget)

    def is_inductive(self, graph: ProofGraph) -> bool:
        """Whether the SAT solver has shown the result of ``run`` inductive in every instance it was asked."""
        return not self._undecided and all(graph.check(o) is Consecution.HOLDS for o in self.oracles)

    def add_instance(self, counterexample: Counterexample) -> bool:
        """Add the instance in which a step of the proof was refuted. Returns False if that is impossible."""
        if (sample := self.instances.like(counterexample)) is not None:
            with suppress(*TOO_LARGE):
                self._join(self._oracle(sample, self.strategy.sizes.ground_limits[2]), self.state.lemmas)
                return True
        return False

    def _next_cti(self) -> CTI | None:
        lemmas = self.state.lemmas
        ctis = (o.counterexample(lemmas, target) for o in self.oracles for target in (None, *lemmas))
        return next(filter(None, ctis), None)

    def _learn(self, cti: CTI) -> bool:
        """Exclude the CTI by a new lemma, or abandon its target. Returns False if no learner is left."""
        state, learner = self.state, self._learners[0]
        self.rounds += 1
        if candidates := learner.candidates(cti, state):
            if (lemma := self._choose(candidates)) is not None and not self._refute(lemma):
                state.lemmas.append(lemma)
                self._learned_for[lemma] = cti.target
        elif cti.target is not None:
            learner.abandon(cti.target, cti, state)
        else:
            return self._next_learner()
        return len(state.lemmas) <= self.strategy.max_lemmas or self._next_learner(larger_share=True)

    def _next_learner(self, larger_share: bool = False) -> bool:
        """Start afresh with the next learner. Returns False if there is none."""
        current, *later = self._learners
        if later := [x for x in later if not larger_share or x.share > current.share]:
            self._learners = later
            self.state.lemmas.clear()
            self.state.banned.clear()
        return bool(later)

    def _is_spent(self) -> bool:
        return (
            self.spent > self._learners[0].share or self.rounds >= self.strategy.max_rounds * self.budget
            or sum(o.size for o in self.oracles) > self.strategy.max_gates
        )

    def _choose(self, candidates: Sequence[Lemma]) -> Lemma | None:
        """Prefer a relatively inductive candidate. Ban the candidates that a circuit cannot express."""
        others = []
        for lemma in candidates[:_MAX_TESTED]:
            if inductive := self.state.is_inductive(lemma):
                return lemma
            if inductive is None:
                self.state.banned.add(lemma)
            else:
                others.append(lemma)
        for lemma in others:
            if all(o.can_express(lemma) for o in self.oracles):
                return lemma
            self.state.banned.add(lemma)
        return None

    def _refute(self, lemma: Lemma) -> bool:
        """Search for a reachable state that falsifies the lemma. If there is one, add it to its sample."""
        for sample in dict.fromkeys(self.state.samples):
            if not sample.complete and (state := violating_state(lemma, sample)) is not None:
                sample.add(state)
                self.state.banned.add(lemma)
                self.state.restart(x for x in self.state.lemmas if x.holds_in(sample))
                return True
        return False

    def _drop_misread(self, cti: CTI) -> None:
        """Ban the lemmas that the circuit takes for true although they are false in the CTI's state."""
        state = self.state
        state.misread |= cti.oracle.misread(cti)
        wrong = {x for x in state.lemmas if any(y.atom.index in state.misread for y in x.literals)}
        wrong.update(cti.excluded_by(state.lemmas))
        state.banned |= wrong
        state.lemmas = [x for x in state.lemmas if x not in wrong]

    def _prune(self) -> None:
        """Keep the lemmas that the goal needs. After repeated overfitting, try an inductive subset first."""
        state = self.state
        if self._joined > 1 and not has_cti(
            self.oracles, kept := without_ctis(self.oracles, state.lemmas), None
        ):
            state.lemmas = kept
        else:
            state.lemmas = needed_so_far(self.oracles, state.lemmas, self._learned_for)
        self._prune_at = max(_PRUNE_FROM, len(state.lemmas) + _PRUNE_FROM // 2)

    def _passes_tests(self, graph: ProofGraph) -> bool:
        """Test the invariant in other instances. The first one that refutes it joins the search."""
        sizes, self._undecided = self.strategy.sizes, False
        atoms = dict.fromkeys(x.atom for lemma in graph.lemmas for x in lemma.literals)
        for sample in sizes.samples(sizes.tests, self.instances):
            held = sample in self.state.held
            if sample in self._tested or (
                not held and any(sample.count(a.sorts) > _MAX_TEST_INSTANCES for a in atoms)
            ):
                continue
            sample.extend([a for a in atoms if not sample.knows(a)])
            true = all(x.holds_in(sample) for x in graph.lemmas)
            try:
                oracle = self._oracle(sample, sizes.ground_limits[2])
                answer = graph.check(oracle) if true else Consecution.FAILS
            except TOO_LARGE:
                continue
            if answer is Consecution.FAILS:
                self._on_stage(
                    f"{'not inductive' if true else 'false'} in another instance: the search continues"
                )
                self._join(oracle, graph.lemmas)
                return False
            self._undecided |= answer is Consecution.UNKNOWN
            if sizes.tests == sizes.held:  # these circuits are too expensive to build twice
                self._tested.append(sample)
        return True

    def _join(self, oracle: CtiOracle, lemmas: Iterable[Lemma]) -> None:
        """Add an instance to the search, and keep the lemmas that are true in it."""
        self._tested.append(oracle.sample)
        if oracle.sample not in self.state.samples:
            self.state.grammar.table.join(oracle.sample, _trial_states(oracle))
        self._joined += self.strategy.sizes.tests != self.strategy.sizes.held
        self.oracles.append(oracle)
        self.state.restart(x for x in lemmas if x.holds_in(oracle.sample))

    def _first_oracles(self, samples: Sequence[Sample]) -> list[CtiOracle]:
        first, further, _ = self.strategy.sizes.ground_limits
        oracles: list[CtiOracle] = []
        for sample in samples:
            with suppress(*TOO_LARGE):
                oracles.append(self._oracle(sample, further if oracles else first))
        if not oracles:
            raise refusal(self.problem, samples[-1], first)
        return oracles

    def _oracle(self, sample: Sample, limit: int) -> CtiOracle:
        return CtiOracle(self.problem, sample, limit, self.strategy.sizes.wider_steps)


def _trial_states(oracle: CtiOracle) -> list[State]:
    """Some reachable states, and random ones that are probably unreachable."""
    states = oracle.sample.states
    return [*states[:: max(1, len(states) // (_TRIAL_STATES // 2))], *oracle.random_states(_TRIAL_STATES)]
