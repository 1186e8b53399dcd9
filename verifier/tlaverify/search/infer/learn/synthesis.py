"""The synthesis loop: add a lemma for each counterexample to induction, until none is left."""

import math
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from enum import Enum, auto
from itertools import chain
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.meter import checkpoint
from tlaverify.kernel.structs import replace
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.cti.oracle import CTI, Consecution, CtiOracle
from tlaverify.search.infer.learn.generalise import widen_labels
from tlaverify.search.infer.learn.learner import SynthesisState
from tlaverify.search.infer.learn.proof_graph import (
    LemmaProposal,
    has_cti,
    keep_inductive,
    list_needed,
    select_lemmas,
    shrink_proposal,
)
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import InferenceStrategy
from tlaverify.search.infer.learn.written import list_written_lemmas
from tlaverify.search.infer.samples.sample import Sample

_PRUNE_FROM: Final = 6
"""The number of lemmas at which unneeded ones are first removed; later, after every third new one.

With fewer, the queries for pruning cost more than they save.
"""
_MAX_ROUNDS_FACTOR: Final = 3
"""Cheap rounds extend a turn to at most this multiple of its rounds.

A learner that needs more is probably enumerating special cases.
"""
_MAX_TESTED: Final = 15
"""The number of candidates for one CTI that are tested for being inductive.  Each test is a SAT query."""
_MAX_TEST_INSTANCES: Final = 700
"""A new test instance is skipped if one atom of the invariant has more ground instances in it.

Its circuit would cost more than the proof.
"""


class Stop(Enum):
    """Why the loop returned without an invariant."""

    PAUSED = auto()
    BUDGET_SPENT = auto()
    NO_CANDIDATE = auto()


class Synthesis:
    """Searches for lemmas that make the goal inductive in small instances.

    budget     multiplies the strategy's limits.
    on_stage   is called with a message when the search widens.
    space      is shared with the searches for related goals, if it is given.
    proved     see ``assume``.
    last       the most recent CTI.

    The constructor and all methods raise Violated if a sampled state violates the goal. The constructor
    raises NotExplored or NotSearched if no instance can be searched.
    """

    def __init__(
        self,
        problem: Problem,
        strategy: InferenceStrategy,
        budget: float = 1.0,
        on_stage: Callable[[str], None] = lambda _: None,
        space: SynthesisSpace | None = None,
        proved: Iterable[Lemma] = (),
    ) -> None:
        self.problem, self.strategy, self.budget, self._on_stage = problem, strategy, budget, on_stage
        self._space = space or SynthesisSpace(problem, strategy)
        self.instances = self._space.get_instances(problem)
        self.oracles = self._space.get_first_oracles(self.instances)
        grammar = self._space.get_grammar(self.instances, self.oracles, on_stage)
        written, model = list_written_lemmas(problem, grammar.table), self.instances.sample_model()
        held = [s for s in grammar.table.samples if all(o.sample is not s for o in self.oracles)]
        self.state = state = SynthesisState(problem, self.oracles, held, grammar, written, model=model)
        if problem.typing.open:
            state.types = {v: TypeLemma(v, type_) for v, type_ in problem.typing.types.items()}
        self._offered: set[Lemma] = set()
        self.assume(proved)
        state.restart(())
        state.restart(keep_inductive(state, state.written))
        self.rounds = 0
        self.last: CTI | None = None
        self._learners = list(strategy.learners)
        self._learned_for: dict[Lemma, Lemma | None] = {}
        self._prune_at = _PRUNE_FROM
        self._tested: list[Sample] = []
        self._joined = 0
        self._undecided = False
        self._had_hard_test = False

    def assume(self, proved: Iterable[Lemma]) -> None:
        """Assume lemmas that are proved, as far as the circuits can express them."""
        state, system = self.state, self.problem.system
        for foreign in (x for x in proved if x not in self._offered):
            self._offered.add(foreign)
            if system.has_variables_of(state_lemma(foreign)):
                with suppress(NotExplored, OutOfSteps, *TOO_LARGE):
                    literals = [replace(x, atom=state.grammar.table.adopt(x.atom)) for x in foreign.literals]
                    lemma = Lemma(foreign.sorts, foreign.guards, literals)
                    if all(lemma.holds_in(o.sample) and o.can_express(lemma) for o in self.oracles):
                        state.proved.append(lemma)
        state.lemmas = [x for x in state.lemmas if x not in state.proved]

    def find_candidate(
        self, rounds: float = math.inf, share: float = 0.0, is_late: Callable[[], bool] = lambda: False
    ) -> LemmaProposal | Stop:
        """Return an invariant without a CTI in the searched instances, or the reason for stopping.

        rounds  pause when ``self.rounds`` reaches this number. Another call resumes the search.
        share   cheap rounds go on until the search has used this share of its budget.
        is_late  tells whether to pause before the next round, whatever its number.
        """
        state = self.state
        while True:
            checkpoint()
            if (cti := self._find_next_cti()) is None:
                graph = select_lemmas(state, state.lemmas)
                return shrink_proposal(state, graph) if self.strategy.minimises else graph
            self.last = cti
            if is_late():
                return Stop.PAUSED
            if self.rounds >= rounds and (self.spent >= share or self.rounds >= _MAX_ROUNDS_FACTOR * rounds):
                return Stop.PAUSED
            if self._is_spent():
                if not self._start_next_learner(larger_share=True):
                    return Stop.BUDGET_SPENT
            elif cti.list_violated(state.assumed):
                self._drop_misread(cti)
            elif cti.target is not None and len(state.lemmas) >= self._prune_at:
                self._prune()
            elif not self._learn(cti):
                return Stop.NO_CANDIDATE

    @property
    def spent(self) -> float:
        """The share of the SAT budget that has been used."""
        return sum(o.work for o in self.oracles) / (self.strategy.max_work * self.budget)

    def is_inductive(self, graph: LemmaProposal) -> bool:
        """Whether the SAT solver has shown the candidate inductive in every instance it was asked."""
        return not self._undecided and all(graph.check(o) is Consecution.HOLDS for o in self.oracles)

    def add_instance(self, counterexample: Counterexample) -> bool:
        """Add the instance in which a step of the proof was refuted. Returns False if that is impossible."""
        if (sample := self.instances.sample_like(counterexample)) is not None:
            with suppress(*TOO_LARGE):
                self._join(self._get_oracle(sample), self.state.lemmas)
                return True
        return False

    def _find_next_cti(self) -> CTI | None:
        lemmas, assumed = self.state.lemmas, self.state.assumed
        targets = (*self.state.list_open_types(None, *lemmas), None, *lemmas)
        ctis = (o.find_counterexample(assumed, target) for o in self.oracles for target in targets)
        return next(filter(None, ctis), None)

    def _learn(self, cti: CTI) -> bool:
        """Exclude the CTI by a new lemma, or abandon its target. Returns False if no learner is left."""
        state, learner = self.state, self._learners[0]
        self.rounds += 1
        candidates = learner.propose_candidates(cti, state)
        if not candidates and self._hold_model():
            candidates = learner.propose_candidates(cti, state)
        if candidates:
            narrow = self._choose(candidates, cti)
            if narrow is not None:
                if (lemma := self._widen(narrow)) is not narrow:
                    state.lemmas = [x for x in state.lemmas if not self._subsumes(lemma, x)]
                state.lemmas.append(lemma)
                self._learned_for[lemma] = cti.target
        elif isinstance(cti.target, TypeLemma):  # the proof will need a weaker type
            del state.types[cti.target.variable]
            for oracle in self.oracles:
                oracle.escaping = False
        elif cti.target is not None:
            learner.abandon(cti.target, cti, state)
        else:
            return self._start_next_learner()
        return len(state.lemmas) <= self.strategy.max_lemmas or self._start_next_learner(larger_share=True)

    def _hold_model(self) -> bool:
        """Let the states of the user's model guide the learners, if they have refuted candidates."""
        state, table = self.state, self.state.grammar.table
        if state.model is None or state.model in state.samples or not state.generaliser.refuted_by_model:
            return False
        if any(state.model.count(atom.sorts) > _MAX_TEST_INSTANCES for atom in table.atoms):
            return False
        table.join(state.model, [])
        state.held.append(state.model)
        state.restart(state.lemmas)
        return True

    def _start_next_learner(self, larger_share: bool = False) -> bool:
        """Start afresh with the next learner. Returns False if there is none."""
        current, *later = self._learners
        if later := [x for x in later if not larger_share or x.share > current.share]:
            self._learners = later
            self.state.lemmas.clear()
            self.state.banned.clear()
        return bool(later)

    def _is_spent(self) -> bool:
        return (
            self.spent > self._learners[0].share
            or self.rounds >= self.strategy.max_rounds * self.budget
            or sum(o.size for o in self.oracles) > self.strategy.max_gates
        )

    def _choose(self, candidates: Sequence[Lemma], cti: CTI) -> Lemma | None:
        """Prefer a relatively inductive candidate, and then one that resolves the CTI's action.

        Bans the candidates that a circuit cannot express.
        """
        state, others = self.state, []
        for lemma in candidates[:_MAX_TESTED]:
            if inductive := state.is_inductive(lemma):
                return lemma
            if inductive is None:
                state.banned.add(lemma)
            else:
                others.append(lemma)
        resolving = (x for x in others if self.strategy.prefers_resolving and state.resolves(x, cti))
        for lemma in chain(resolving if others[1:] else (), others):
            if all(o.can_express(lemma) for o in self.oracles):
                return lemma
            state.banned.add(lemma)
        return None

    def _widen(self, lemma: Lemma) -> Lemma:
        """Widen the lemma's labels, unless only the narrow lemma is inductive."""
        state = self.state
        wide = widen_labels(lemma, state.grammar.table, state.generaliser.holds)
        if wide is lemma or wide in state.banned or not all(o.can_express(wide) for o in self.oracles):
            return lemma
        return lemma if not state.is_inductive(wide) and state.is_inductive(lemma) else wide

    def _subsumes(self, lemma: Lemma, other: Lemma) -> bool:
        """Whether the other lemma says the same about fewer labels."""
        similar = lemma.sorts == other.sorts and len(lemma.literals) == len(other.literals)
        return similar and all(o.can_express(other) and o.implies(lemma, other) for o in self.oracles)

    def _drop_misread(self, cti: CTI) -> None:
        """Ban the lemmas that the circuit takes for true although they are false in the CTI's state."""
        state = self.state
        state.misread |= cti.oracle.find_misread(cti)
        wrong = {x for x in state.lemmas if any(y.atom.index in state.misread for y in x.literals)}
        wrong.update(cti.list_violated(state.assumed))
        state.proved = [x for x in state.proved if x not in wrong]
        state.banned |= wrong
        state.lemmas = [x for x in state.lemmas if x not in wrong]

    def _prune(self) -> None:
        """Keep the lemmas that the goal needs. After repeated overfitting, try an inductive subset first."""
        state = self.state
        kept = keep_inductive(state, state.lemmas) if self._joined > 1 else None
        if kept is None or state.types or has_cti(self.oracles, [*state.proved, *kept], None):
            kept = list_needed(state, self._learned_for)
        state.lemmas = kept
        self._prune_at = max(_PRUNE_FROM, len(state.lemmas) + _PRUNE_FROM // 2)

    def passes_tests(self, graph: LemmaProposal) -> bool:
        """Test the invariant in other instances. The first one that refutes it joins the search."""
        sizes, self._undecided = self.strategy.sizes, False
        atoms = dict.fromkeys(x.atom for lemma in graph.lemmas for x in lemma.literals)
        for sample in chain(list(self._space.deferred), sizes.take_samples(sizes.tests, self.instances)):
            checkpoint()
            held = sample in self.state.held
            if sample in self._tested or (
                not held and any(sample.count(a.sorts) > _MAX_TEST_INSTANCES for a in atoms)
            ):
                continue
            sample.extend(atoms)
            true = all(x.holds_in(sample) for x in graph.lemmas)
            # After one test without an answer, the next circuit may take minutes to build and to solve.
            if true and self._had_hard_test and sample not in self._space.oracles:
                self._undecided = True
                continue
            try:
                oracle = self._get_oracle(sample)
                answer = graph.check(oracle) if true else Consecution.FAILS
            except TOO_LARGE:
                continue
            if answer is Consecution.FAILS:
                self._on_stage(
                    f"{'not inductive' if true else 'false'} in another instance: the search continues"
                )
                self._join(oracle, graph.lemmas)
                return False
            if answer is Consecution.UNKNOWN:
                self._undecided = self._had_hard_test = True
            if sizes.tests == sizes.held:  # these circuits are too expensive to build twice
                self._tested.append(sample)
        return True

    def _join(self, oracle: CtiOracle, lemmas: Iterable[Lemma]) -> None:
        """Add an instance to the search, and keep the lemmas that are true in it."""
        self._tested.append(oracle.sample)
        self._space.join(oracle)
        self._joined += self.strategy.sizes.tests != self.strategy.sizes.held
        self.oracles.append(oracle)
        self.state.proved = [x for x in self.state.proved if oracle.can_express(x)]
        self.state.restart(x for x in lemmas if x.holds_in(oracle.sample))

    def _get_oracle(self, sample: Sample) -> CtiOracle:
        limit = self.strategy.sizes.ground_limits[1 if sample in self._space.deferred else 2]
        oracle = self._space.get_oracle(self.problem, sample, limit)
        oracle.escaping = self.oracles[0].escaping
        return oracle
