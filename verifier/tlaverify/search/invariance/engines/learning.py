"""Run a ``Synthesis`` in slices, and turn its invariants into guesses."""

from collections.abc import Hashable
from math import inf
from typing import Final

from tlaverify.induction.assumptions.types_from_states import read_typing
from tlaverify.induction.engine.trace import TRACE
from tlaverify.induction.engine.turns import Cost, get_seconds_spent, get_share_left, note_progress
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.families import (
    guess_facts_for_lemmas,
    guess_family_facts,
    guess_family_operator_facts,
)
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing
from tlaverify.induction.question.types import TypeCandidates, TypeChoice
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unread import without_unread
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.clauses.without_numbers import make_readable
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, find_reasons, split_by_action
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import STRATEGIES, InferenceStrategy
from tlaverify.search.infer.learn.synthesis import Stop, Synthesis
from tlaverify.search.invariance.engine import Guess, Guesses, Paused, Rejection
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Synthesised

_FIRST_ROUNDS: Final = 20
"""Most protocols need fewer rounds.  After so many, the model's other goals go first."""
_SLICE: Final = 1.0
"""After so many nominal seconds, the other engines may go on before the next round."""
_LARGE_CIRCUIT: Final = 20_000
"""With more gates than this, one round takes seconds, so the other goals' proofs go first."""


class SharedSpaces:
    """The instances, circuits and atoms that the learners of a system's goals share."""

    def __init__(self) -> None:
        self._spaces: Final[dict[Hashable, SynthesisSpace]] = {}
        self._cones: Final[dict[Hashable, tuple[TransitionSystem, Typing]]] = {}

    def get(self, problem: Problem, strategy: InferenceStrategy) -> SynthesisSpace:
        """The space for the problem's variables and types."""
        if not strategy.shared:
            return SynthesisSpace(problem, strategy)
        typing = problem.typing
        goals = (*problem.related, *problem.steps)
        key = id(strategy), problem.system, tuple(typing.types.items()), typing.facts, goals
        if key not in self._spaces:
            self._spaces[key] = SynthesisSpace(problem, strategy)
        return self._spaces[key]

    def get_small(self, problem: Problem) -> SynthesisSpace:
        """Instances with a few states each."""
        return self.get(problem, STRATEGIES["own-predicates"])

    def reduce_to_cone(self, problem: Problem) -> Problem:
        """The problem without the variables that cannot influence its goal."""
        typing = problem.typing
        system = without_unread(problem.system, (problem.goal, *problem.additions.hints, *problem.steps))
        if system is problem.system:
            return problem
        read = set(system.variables)
        key = system.variables, typing.formula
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


def guess_learned(goal: OpenGoal, synthesis: Synthesis, rounds: float = inf) -> Guesses[Rejection | Stop]:
    """Learn an invariant, and guess it for the whole system.  Another call resumes after Stop.PAUSED."""
    samples = [oracle.sample for oracle in synthesis.oracles]
    instances = [sample.instance for sample in samples]
    families = guess_family_operator_facts(instances, synthesis.problem.typing.types)
    if synthesis.strategy.quorum_facts:
        families |= guess_family_facts(instances)
    by_action = synthesis.strategy.quorum_facts or bool(families)  # then each action alone is hard enough
    # If instances have many states, the tests in further ones take longer than the table's other passes.
    budget = Cost.PROOF if all(sample.complete for sample in samples) else Cost.FALLBACK

    is_first = True
    while isinstance(found := (yield from _learn_in_slices(goal, synthesis, rounds)), LemmaProposal):
        if _has_lost_type(synthesis):
            return Stop.NO_CANDIDATE
        if is_first:
            goal.on_stage("proving it for constants of every size")
        is_first = False
        if not by_action:  # a proof saves the tests
            yield replace(make_guess(goal, synthesis, found), budget=budget)
        if synthesis.passes_tests(found):
            break
    if isinstance(found, Stop):
        return found
    if by_action:
        found = replace(split_by_action(synthesis.oracles, found), families=families)
    note_progress()
    return (yield replace(make_guess(goal, synthesis, found), is_stable=True))


def _learn_in_slices(goal: OpenGoal, synthesis: Synthesis, rounds: float) -> Guesses[LemmaProposal | Stop]:
    """Learn until no searched instance has a counterexample, or until so many rounds are done."""
    deadline = inf
    first = 0

    def is_late() -> bool:
        count = len(synthesis.state.lemmas)
        goal.show_status(f"looking for lemmas: {count} so far, {get_share_left():.0%} of the budget left")
        return get_seconds_spent() > deadline and synthesis.rounds > first

    while True:
        is_slow = sum(oracle.size for oracle in synthesis.oracles) > _LARGE_CIRCUIT
        yield Paused(delay=Cost.LONG_SEARCH if is_slow or synthesis.rounds > _FIRST_ROUNDS else 0.0)
        synthesis.assume(goal.proved.lemmas)
        deadline = get_seconds_spent() + _SLICE
        first = synthesis.rounds
        found = synthesis.find_candidate(rounds, synthesis.strategy.first_share, is_late)
        if found is not Stop.PAUSED or not is_late():
            return found


def _has_lost_type(synthesis: Synthesis) -> bool:
    """Whether a type needs lemmas that only a later strategy can find."""
    typing = synthesis.problem.typing
    return not synthesis.strategy.reported and typing.open and len(synthesis.state.types) < len(typing.types)


def make_guess(goal: OpenGoal, synthesis: Synthesis, graph: LemmaProposal) -> Guess:
    """The learner's lemmas, for the whole system."""
    typing = _choose_types(goal, synthesis, graph)
    problem = replace(synthesis.problem, system=goal.problem.system, typing=typing)
    samples = [oracle.sample for oracle in synthesis.oracles]

    def holds(predicate: Term) -> bool:
        return all(sample.holds_always(predicate) for sample in samples)

    def annotate(result: Synthesised) -> Synthesised:
        _trace_atoms(goal, synthesis, graph)
        result = replace(result, reasons=tuple(find_reasons(synthesis.oracles, graph, problem.goal)))
        if not result.checked.unproved:
            return result
        sizes = ", ".join(f"{n} for {s.name}" for s, n in synthesis.instances.measure_extent(samples))
        return replace(result, inductive=synthesis.is_inductive(graph), extent=sizes and f"up to {sizes}")

    instances = [sample.instance for sample in samples]
    families = graph.families or guess_facts_for_lemmas(instances, [*map(state_lemma, graph.lemmas)])
    return Guess(
        problem,
        replace(graph, families=families),
        Cost.PROOF,
        restate=lambda formula: make_readable(formula, holds),
        annotate=annotate,
    )


def _trace_atoms(goal: OpenGoal, synthesis: Synthesis, graph: LemmaProposal) -> None:
    atoms = (literal.atom for lemma in graph.lemmas for literal in lemma.literals)
    for source in sorted(set(filter(None, map(synthesis.state.grammar.origins.get, atoms)))):
        TRACE.record(goal.problem.name, f"atoms:{source}", 0.0, "used")


def _choose_types(goal: OpenGoal, synthesis: Synthesis, graph: LemmaProposal) -> Typing:
    """Proved types if they suffice.  Of open types, only those on which the invariant depends."""
    typing = synthesis.problem.typing
    system = goal.problem.system
    proved = goal.types.whole
    if proved and typing.types.items() <= proved.types.items() and set(typing.facts) <= set(proved.facts):
        return proved
    if not typing.open:
        return typing
    read = system.find_variables(synthesis.problem.stated, *typing.facts, *map(state_lemma, graph.lemmas))
    needed = get_dependencies(system).reach(read)
    candidates = TypeCandidates(system, typing.plain, seen={})
    shown = TypeChoice.begin_with(typing.restrict(synthesis.state.types), candidates)
    return typing.with_types(shown.read(typing, system).restrict(needed).types)
