"""Each strategy synthesises clauses of a grammar, and learns from the steps that are refuted."""

from collections.abc import Sequence
from contextlib import suppress
from math import inf
from typing import Final

from tlaverify.induction.engine.turns import Cost
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.problem import NotSearched, Problem, widen_indices
from tlaverify.induction.question.types import TypeCandidates, TypeChoice
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Trace, Violated, search_instance, search_steps
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, has_cti
from tlaverify.search.infer.learn.strategy import STRATEGIES, InferenceStrategy
from tlaverify.search.infer.learn.synthesis import Stop, Synthesis
from tlaverify.search.invariance.assumptions import require_assumptions
from tlaverify.search.invariance.engine import EngineEnding, Guesses, LemmaEngine, Paused, Rejection
from tlaverify.search.invariance.engines.few_types import guess_with_own_types
from tlaverify.search.invariance.engines.learning import SharedSpaces, guess_learned, make_guess
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Inconclusive
from tlaverify.search.invariance.stuck import open_step

_FIRST_STRATEGIES: Final = ("quorum-sequences", "general")
"""Each gets its first rounds."""
_LAST_STRATEGIES: Final = ("short-clauses", "general")
"""These get the rest of the budget."""


class LearnersEngine(LemmaEngine):
    def __init__(self, goal: OpenGoal, spaces: SharedSpaces) -> None:
        self._goal: Final = goal
        self._spaces: Final = spaces
        self._is_widened = False
        """Whether the types had to be widened, because steps may leave their intervals."""
        self._variants: Sequence[Problem] = ()
        """First the goal's cone of influence, if it is smaller, and then the whole system."""
        self._syntheses: Final[dict[tuple[str, int], Synthesis | None]] = {}
        """Those that have begun, by strategy and variant; None if one has ended."""
        self._closed: Final[set[int]] = set()
        """The variants for which no further strategy begins."""
        self._latest: Synthesis | None = None
        self._stop: Stop | None = None
        """The last synthesis whose lemmas are reported, and what has ended it."""
        self._has_result = False
        self._refusal: DiagnosticError | None = None

    def search(self) -> Guesses[EngineEnding]:
        """Also raises AssumptionsMissing."""
        yield Paused()
        problem = yield from self._prepare_types()
        # An unread variable multiplies states and atoms, but some invariants need a history variable.
        cone = self._spaces.reduce_to_cone(problem)
        self._variants = (cone,) if cone is problem else (cone, problem)
        for name in _FIRST_STRATEGIES:
            yield from self._run_strategy(name, STRATEGIES[name].first_rounds)
        for name in _LAST_STRATEGIES:
            yield from self._run_strategy(name, inf)
        if not self._has_result:
            return EngineEnding(refusal=self._refusal)
        return EngineEnding(doubtful=self._latest.instances.doubtful if self._latest else None)

    def report(self, found: Inconclusive) -> Inconclusive:
        """The lemmas so far, under the names that a proof would give them, and the last counterexample."""
        if (synthesis := self._latest) is None:
            return found
        lemmas = LemmaProposal(tuple(synthesis.state.lemmas), {})
        guess = make_guess(self._goal, synthesis, lemmas)
        proof = self._goal.proved.propose(guess.problem, lemmas, restate=guess.restate)
        names = {lemma: conjunct.name for lemma, conjunct in proof.lemmas.items()}
        step = open_step(synthesis.last, names, guess.problem.goal) if synthesis.last else None
        if step and not step.way.actions and guess.problem.steps:  # the replay cannot test a step goal
            step = None
        spent = synthesis.budget if self._stop is Stop.BUDGET_SPENT else 0
        return Inconclusive(tuple(proof.lemmas.values()), step, spent=spent, proof=proof)

    def _prepare_types(self) -> Guesses[Problem]:
        """Types at which the table has failed become targets, and lose false bounds."""
        goal = self._goal
        if not goal.problem.steps and goal.has_open_types and not self._has_cti(None):
            yield from guess_with_own_types(goal)  # that is cheaper than their lemmas
        problem = goal.problem
        typing = problem.typing
        if goal.types.whole is not None or typing.formula not in goal.types.doubted:
            return problem
        escaping = [v for v, type_ in typing.types.items() if self._has_cti(TypeLemma(v, type_))]
        targets = replace(typing, open=True)
        choice = TypeChoice.begin_with(typing, TypeCandidates(problem.system, typing.plain, seen={}))
        choice.replace_intervals(problem.system)
        wider = choice.read(targets, problem.system)
        self._is_widened = any(wider.types[v] != typing.types[v] for v in escaping)
        return replace(problem, typing=wider if self._is_widened else targets)

    def _has_cti(self, target: Lemma | None) -> bool:
        """Whether the goal or a type has a CTI in the smallest instance; False if there is no circuit."""
        problem = self._goal.problem
        space = self._spaces.get_small(problem)
        with suppress(NotExplored, *TOO_LARGE):
            if problem.typing.missing is None and (sample := space.get_instances(problem).sample_smallest()):
                oracle = space.get_oracle(problem, sample, space.strategy.sizes.ground_limits[0])
                return has_cti([oracle], (), target)
        return False

    def _run_strategy(self, name: str, rounds: float) -> Guesses[None]:
        """Begin or resume it on each variant of the problem."""
        strategy = STRATEGIES[name]
        for variant in range(len(self._variants)):
            key = name, variant
            try:
                if key not in self._syntheses and self._may_begin(strategy, variant):
                    yield Paused(
                        Cost.SEARCH, delay=Cost.LONG_SEARCH if rounds == inf else variant * Cost.PROOF
                    )
                    self._syntheses[key] = self._begin(strategy, self._variants[variant])
                if (synthesis := self._syntheses.get(key)) is None:
                    continue
                if not (yield from self._resume(synthesis, variant, rounds)):
                    continue
            except Violated as violated:
                if trace := _extend_trace(self._goal.problem, violated.trace):
                    raise Violated(trace) from None
                self._closed.add(variant)  # the unread variables rule the behaviour out
            except (NotExplored, NotSearched) as error:
                if not strategy.requires and strategy.reported:
                    self._refusal = error
                    self._closed.add(variant)
            self._syntheses[key] = None

    def _may_begin(self, strategy: InferenceStrategy, variant: int) -> bool:
        return variant not in self._closed and strategy.applies(self._variants[0])

    def _begin(self, strategy: InferenceStrategy, problem: Problem) -> Synthesis:
        if problem.typing.missing is not None:
            raise problem.typing.missing
        if strategy.announcement:
            self._goal.on_stage(strategy.announcement)
        if self._is_widened and strategy.sizes.sequences:
            problem = widen_indices(problem)
        self._goal.show_status("exploring small instances")
        synthesis = self._make_synthesis(problem, strategy)
        if strategy.reported:
            require_assumptions(self._variants[-1])
        return synthesis

    def _make_synthesis(self, problem: Problem, strategy: InferenceStrategy) -> Synthesis:
        goal = self._goal
        space = self._spaces.get(problem, strategy)
        return Synthesis(problem, strategy, goal.budget, goal.on_stage, space, proved=goal.proved.lemmas)

    def _resume(self, synthesis: Synthesis, variant: int, rounds: float) -> Guesses[bool]:
        """While the table refutes steps, refine and search again.  Returns False if it has paused."""
        strategy = synthesis.strategy
        outcome = yield from self._learn(synthesis, rounds)
        if outcome is Stop.PAUSED:
            return False
        for _ in range(strategy.refinements):
            if not isinstance(outcome, Rejection) or (refined := self._refine(synthesis, outcome)) is None:
                break
            synthesis = refined
            self._goal.on_stage("a step of the proof fails with other values: the search continues")
            outcome = yield from self._learn(synthesis, inf)
        if isinstance(outcome, Rejection) and not strategy.requires:  # the proof failed, not the search
            self._closed.add(variant)
        self._has_result |= strategy.reported
        return True

    def _learn(self, synthesis: Synthesis, rounds: float) -> Guesses[Rejection | Stop]:
        if synthesis.strategy.reported:
            self._latest = synthesis
        outcome = yield from guess_learned(self._goal, synthesis, rounds)
        if synthesis.strategy.reported:
            self._stop = outcome if isinstance(outcome, Stop) else None
        return outcome

    def _refine(self, synthesis: Synthesis, rejection: Rejection) -> Synthesis | None:
        """Widen the types, or add the instance of a refuted step.  None if neither is possible."""
        refutations = rejection.checked.refutations if rejection.checked else []
        if not (refuted := [found.counterexample for found in refutations if found.reading.stepwise]):
            return None
        problem = synthesis.problem
        wider = TypeChoice().read(problem.typing, problem.system)  # as if all candidates had failed
        if rejection.proof.loses_types and wider != problem.typing:
            return self._make_synthesis(replace(problem, typing=wider), synthesis.strategy)
        if not any(map(synthesis.add_instance, refuted)):
            return None
        if trace := search_steps(problem.steps, synthesis.oracles[-1].sample.instance):
            raise Violated(trace)  # no lemma can help, but another ranking may
        return synthesis


def _extend_trace(problem: Problem, trace: Trace) -> Trace | None:
    """Extend a trace by the unread variables. Returns None if the whole system has no such behaviour."""
    reduced = trace.instance
    variables = problem.system.variables
    if reduced.system.variables == variables:
        return trace
    read = [variables.index(v) for v in reduced.system.variables]
    path = {tuple(state[variables[i]] for i in read) for state in trace.states}
    whole = Instance(problem.system, reduced.constants, reach=reduced.reach, in_order=True)
    search = search_instance(problem.goal, whole, keep=lambda state: tuple(state[i] for i in read) in path)
    return search.trace
