"""The state that the stages of one inference share."""

from collections.abc import Callable, Hashable, Iterable
from contextlib import suppress
from functools import cached_property
from itertools import chain
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.prove import Prover
from tlaverify.induction.assumptions.types_from_states import read_typing
from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.graph.facts.helpers import find_large_helpers, is_large
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.table.conjuncts import split_candidate
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unread import without_unread
from tlaverify.models.traces.trace import Trace
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.proof_graph import has_cti
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import STRATEGIES, InferenceStrategy
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_written_predicates
from tlaverify.search.infer.mining.mine import WALK_SHARE, Mine
from tlaverify.search.infer.mining.oracles import CircuitOracle, SplicingOracle
from tlaverify.search.infer.mining.support import SupportSearch
from tlaverify.search.infer.mining.walks import walk_like
from tlaverify.search.invariance.candidates import SharedTypes
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.invariance.proposal import Feedback, Proposal
from tlaverify.search.invariance.turns import Turns
lazy from tlaverify.search.infer.ic3.search import Ic3Search, SharedCircuits

LEARNER: Final = "general"
"""The name of the main strategy, and of the source that gives it its first turn."""
MINING: Final = "mining"
_MANY_GOALS: Final = 4
"""A learner takes about two seconds for each goal, while all goals share the mined facts."""

type CircuitSupport = SupportSearch[CircuitOracle]


class SharedState(Struct, dict=True):
    """What the inferences for the goals of one system share.

    open_types  the type invariants that the prover did not find inductive.
    wasted      by the name of a supply for ``cells``, the nominal seconds since it last proved a goal.
    typing      a proved type invariant for all variables.
    shapes      the types and shapes that need no lemmas, for each set of variables that a goal has needed.
    domains     the same, with only the domains of functions.
    mine, unproved  what all ``shapes`` share.
    lacks_states  whether no walk has found a state for ``mine``, so that no other goal need try.
    support     chooses lemmas of ``mine`` with a circuit.
    walks       those with other constants than the model's, by what has made them.
    circuits    those of IC3.
    runs        the last inference for each unproved goal.
    """

    context: QuestionContext
    proved: GraphView
    open_types: set[Term] = field(default_factory=set)
    typing: Typing | None = None
    wasted: dict[str, float] = field(default_factory=dict)
    shapes: list[SharedTypes] = field(default_factory=list)
    domains: dict[frozenset[Symbol], SharedTypes] = field(default_factory=dict)
    mine: Mine | None = None
    lacks_states: bool = False
    support: CircuitSupport | None = None
    unproved: set[Term] = field(default_factory=set)
    walks: dict[Hashable, list[Walks]] = field(default_factory=dict)
    runs: dict[Term, InferenceRun] = field(default_factory=dict)
    circuits: SharedCircuits = field(default_factory=dict)
    turns: Turns = field(default_factory=Turns)
    _spaces: dict[Hashable, SynthesisSpace] = field(default_factory=dict)
    _cones: dict[Hashable, tuple[TransitionSystem, Typing]] = field(default_factory=dict)

    @cached_property
    def splicing(self) -> SplicingOracle:
        """Goals often share a lemma, and so its counterexamples.  Needs ``mine``."""
        assert self.mine is not None
        return SplicingOracle(self.mine)

    def note_waste(self, source: str, seconds: float) -> None:
        self.wasted[source] = self.wasted.get(source, 0.0) + seconds

    def add(self, result: Synthesised) -> None:
        """Record a complete proof."""
        proof = result.checked.proof
        self.proved.add(proof)
        typing = proof.problem.typing
        if len(typing.types) == len(proof.problem.system.variables) and self.proved.find(typing.formula):
            self.typing = self.typing or typing

    def get_space(self, problem: Problem, strategy: InferenceStrategy) -> SynthesisSpace:
        """The instances, circuits and atoms for the problem's variables and types."""
        if not strategy.shared:
            return SynthesisSpace(problem, strategy)
        typing = problem.typing
        goals = (*problem.related, *problem.steps)
        key = id(strategy), problem.system, tuple(typing.types.items()), typing.facts, goals
        if key not in self._spaces:
            self._spaces[key] = SynthesisSpace(problem, strategy)
        return self._spaces[key]

    def reduce_to_cone(self, problem: Problem) -> Problem:
        """The problem without the variables that cannot influence its goal."""
        typing = problem.typing
        system = without_unread(problem.system, (problem.goal, *problem.additions.hints, *problem.steps))
        if system is problem.system:
            return problem
        read, key = set(system.variables), (system.variables, typing.formula)
        if key not in self._cones:
            types = typing.restrict(read).types
            if not typing.name and (sampled := read_typing(system, types)):  # unread variables hid states
                types = {**sampled.types, **{v: t for v, t in types.items() if v not in sampled.types}}
            facts = tuple(filter(system.has_variables_of, typing.facts))
            missing = None if read <= types.keys() else typing.missing
            reduced = typing.restrict(()).with_types(types).with_facts(facts)
            self._cones[key] = system, replace(reduced, missing=missing)
        system, reduced = self._cones[key]
        related = tuple(filter(system.has_variables_of, problem.related))
        return replace(problem, system=system, typing=replace(reduced, open=typing.open), related=related)


class InferenceRun(Struct, dict=True):
    """One inference. Stages may replace the types of ``problem``.

    shared     is shared by the searches for all goals of the problem's system.
    on_stage   is called with a message when a stage begins.
    on_status  is called often, with a line about the progress.
    budget     multiplies the limits of the search. The prover has its own budget.
    widened    whether the types had to be widened, because steps may leave their intervals.
    implied_by  the number of proved conjuncts that did not imply the goal when that was last tried.
    ended      by the name of each stage that has ended, the number of lemmas that were proved by then.
    variants   the learners' problems: first the goal's cone of influence, if it is smaller, and then all.
    syntheses  the searches that have started, by strategy and index in ``variants``; None if one has ended.
    closed     the indices of the variants for which no further strategy is started.
    best       the result to report if nothing is proved.
    holding    a proposal that is inductive for fixed constants, but has resisted the first passes.
    nearly_proved  an invariant with a few open cells, from a strategy whose lemmas are not reported
               otherwise.  It replaces a ``best`` that has no invariant.
    doubtful   a violation in an instance for which an ASSUME could not be decided.
    refused    the error to raise if no search could start.
    partial    computes the result to report after Ctrl-C.
    completed  the proofs for whose open steps ``verify prove`` has already searched.
    ic3        the search of that engine, whose lemmas are reported if the goal stays open.
    checked    the shared walks in which the goal has been tested.
    """

    problem: Problem
    shared: SharedState
    prover: Prover
    on_stage: Callable[[str], None]
    on_status: Callable[[str], None] = lambda _: None
    budget: float = 1.0
    widened: bool = False
    implied_by: int = 0
    ended: dict[str, int] = field(default_factory=dict)
    variants: tuple[Problem, ...] = ()
    syntheses: dict[tuple[str, int], Synthesis | None] = field(default_factory=dict)
    closed: set[int] = field(default_factory=set)
    best: Synthesised | Inconclusive | None = None
    holding: Proposal | None = None
    nearly_proved: Synthesised | None = None
    doubtful: Trace | None = None
    refused: DiagnosticError | None = None
    partial: Callable[[], Synthesised | Inconclusive] = lambda: Inconclusive((), None)
    completed: set[str] = field(default_factory=set)
    ic3: Ic3Search | None = None
    checked: set[Walks] = field(default_factory=set)

    @property
    def awaits_mining(self) -> bool:
        """Whether a later stage will mine lemmas from the states of a TLC model."""
        return self.problem.model is not None and MINING not in self.ended and not self.problem.steps

    @property
    def has_open_types(self) -> bool:
        """Whether the prover has failed for the types, and no goal has proved them since."""
        types = self.problem.typing.formula
        return types in self.shared.open_types and not self.shared.proved.find(types)

    @cached_property
    def is_large(self) -> bool:
        return is_large(self.problem.system)

    @property
    def has_arithmetic(self) -> bool:
        """Whether the specification computes with numbers or sequences."""
        return uses_operator(self.problem.system.next, self.problem.system.own, {"+", "-", "Append", "\\o"})

    @property
    def has_many_goals(self) -> bool:
        return len(self.problem.related) >= _MANY_GOALS + (not self.is_large)

    @cached_property
    def has_many_slow_goals(self) -> bool:
        """Whether the learners would take long for each of many goals.  Folds have their own treatment."""
        problem = self.problem
        is_suitable = problem.model is not None and not problem.steps and self.has_many_goals
        has_slow_circuits = self.is_large or self.has_large_helpers or self.has_arithmetic
        has_slow_circuits |= any(find_uses(goal, problem.system) for goal in problem.related)
        return is_suitable and has_slow_circuits and not find_folds(problem.related, problem.system)

    @property
    def has_costly_goal(self) -> bool:
        return self.is_costly(self.problem.searched)

    def is_costly(self, goal: Term) -> bool:
        """Whether a blind attempt would keep the other goals waiting for the facts about its operators."""
        is_shared = self.has_many_slow_goals or (self.is_large and len(self.problem.related) > 1)
        return is_shared and bool(find_uses(goal, self.problem.system))

    def find_mine(self) -> Mine | None:
        """None if no instance can be explored."""
        problem, shared = self.problem, self.shared
        if shared.mine is None and not shared.lacks_states:
            walks, goals = gather_evidence(problem, WALK_SHARE), problem.related or (problem.searched,)
            shared.mine = Mine(walks, goals, list_written_predicates(problem)) if walks else None
            shared.lacks_states = not walks
        return shared.mine

    def list_rows(self, goal: Term) -> list[Term]:
        """The conjuncts into which ``verify inductive`` splits the goal."""
        return [row.formula for row in split_candidate(self.problem.system, [("Goal", goal)]).conjuncts]

    def list_related_lemmas(self, formula: Term) -> list[Term]:
        """The proved lemmas that share a variable with the formula."""
        own = self.problem.system.find_variables(formula)
        return [x for x in self.shared.proved.statements if own & self.problem.system.find_variables(x)]

    def has_cti(self, target: Lemma | None) -> bool:
        """Whether the goal or a type has a CTI in the smallest instance; False if there is no circuit."""
        problem, space = self.problem, self.get_small_space()
        with suppress(NotExplored, *TOO_LARGE):
            if problem.typing.missing is None and (sample := space.get_instances(problem).sample_smallest()):
                oracle = space.get_oracle(problem, sample, space.strategy.sizes.ground_limits[0])
                return has_cti([oracle], (), target)
        return False

    def add_walks(self, walk: Callable[[InferenceRun], Iterable[Walks]]) -> None:
        """The first goal that asks for these walks makes them.  If its time ends, the first ones stay."""
        if walk not in self.shared.walks:
            self.shared.walks[walk] = []
            self.shared.walks[walk] += walk(self)

    def add_refuting_instance(self, feedback: Feedback, mine: Mine) -> bool:
        """Add to the evidence the constants for which the failed cell is false; False if none are new.

        Lemmas may suffice by an accident of all instances, such as a null value above every other number.
        Raises Violated.
        """
        proof, failed = feedback.proof, feedback.failed
        if failed is None or failed.conjunct == proof.types.name:  # weaker types are the cheaper remedy
            return False
        found = proof.prover.refute_cell(proof, failed)
        walks = next(walk_like(self.problem, found), None) if found else None
        if walks is None or any(walks.instance.constants == w.instance.constants for w in mine.evidence):
            return False
        mine.evidence.append(walks)
        self.shared.walks.setdefault("failed cells", []).append(walks)
        self.check_walks()
        return True

    def check_walks(self) -> None:
        """Raise Violated if the goal is false in a state that any goal's walks have reached since."""
        for walks in [*chain(*self.shared.walks.values())]:
            if walks not in self.checked:
                self.checked.add(walks)
                walks.check(self.problem.goal, briefly=True)

    def get_small_space(self) -> SynthesisSpace:
        """Instances of the current problem with a few states each."""
        return self.shared.get_space(self.problem, STRATEGIES["own-predicates"])

    @property
    def has_large_helpers(self) -> bool:
        return bool(find_large_helpers(self.problem.system, self.problem.related or (self.problem.goal,)))
