"""One strategy's turn: synthesise an invariant, propose it, and learn from refuted steps."""

from math import inf
from typing import Final

from tlaverify.induction.engine.trace import TRACE
from tlaverify.induction.engine.turns import Cost, get_seconds_spent, get_share_left, note_progress
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.families import (
    guess_facts_for_lemmas,
    guess_family_facts,
    guess_family_operator_facts,
)
from tlaverify.induction.problem.problem import NotSearched, Problem, widen_indices
from tlaverify.induction.problem.types import Typing
from tlaverify.induction.question.types import TypeCandidates, TypeChoice
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Trace, Violated, search_instance, search_steps
from tlaverify.search.infer.clauses.lemma import TypeLemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.clauses.without_numbers import make_readable
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, find_reasons, split_by_action
from tlaverify.search.infer.learn.strategy import STRATEGIES, InferenceStrategy
from tlaverify.search.infer.learn.synthesis import Stop, Synthesis
from tlaverify.search.invariance.assumptions import require_assumptions
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised
from tlaverify.search.invariance.proposal import Aim, Feedback, Proposal, Proposals, Wait
from tlaverify.search.invariance.stages.state import LEARNER, MINING, InferenceRun
from tlaverify.search.invariance.stages.stuck import open_step
from tlaverify.search.invariance.stages.without_types import propose_own_types

_TURN_ROUNDS: Final = 20
_MAX_TURNS: Final = 5
"""A long search pauses after so many rounds, then after twice as many, and so on.

Most protocols need fewer rounds than the first turn has.
"""
_SLICE: Final = 1.0
"""After so many nominal seconds, the other engines may go on before the next round."""
_LARGE_CIRCUIT: Final = 20_000
"""With more gates than this, one round takes seconds, so the other goals' proofs go first."""

type Unsettled = Synthesised | Inconclusive
"""How a search has ended without a proof: with an invariant that has open steps, or without one."""


def propose_after_long_search(run: InferenceRun) -> Proposals[None]:
    """The learners get the rest of the budget."""
    yield from take_turn(run, "short-clauses")
    yield from take_turn(run, LEARNER)


def take_turn(run: InferenceRun, name: str, first: bool = False) -> Proposals[None]:
    """Start or resume a strategy on each variant of the problem.  Raises Violated and AssumptionsMissing.

    first  limits it to its first rounds.  Another call resumes the search.
    """
    strategy = STRATEGIES[name]
    rounds = strategy.first_rounds if first else inf
    if not run.syntheses:
        yield from _prepare_types(run)
        # An unread variable multiplies states and atoms, but some invariants need a history variable.
        cone = run.shared.reduce_to_cone(run.problem)
        run.variants = (cone,) if cone is run.problem else (cone, run.problem)
    for variant in range(len(run.variants)):
        if first:
            yield Wait(Cost.FALLBACK if variant else Cost.SEARCH)
        else:
            yield Wait(Cost.LONG_SEARCH)
        try:
            yield from _search_variant(run, name, variant, rounds)
        except Violated as violated:
            if trace := _extend_trace(run.problem, violated.trace):
                raise Violated(trace) from None
            run.closed.add(variant)  # the unread variables rule the behaviour out
            run.syntheses[name, variant] = None
        except (NotExplored, NotSearched) as error:
            run.syntheses[name, variant] = None
            if not strategy.requires and strategy.reported:
                run.refused = error
                run.closed.add(variant)


def _prepare_types(run: InferenceRun) -> Proposals[None]:
    """Take proved types.  Those at which the prover has failed become targets, and lose false bounds."""
    is_untried = not run.problem.steps and MINING not in run.ended
    if is_untried and run.has_open_types and not run.has_cti(None):  # that is cheaper than their lemmas
        yield from propose_own_types(run)
    yield Wait(Cost.WRITTEN)
    typing, system = run.problem.typing, run.problem.system
    if run.shared.typing is not None:
        run.problem = replace(run.problem, typing=run.shared.typing)
    elif typing.formula in run.shared.open_types:
        escaping = [v for v, type_ in typing.types.items() if run.has_cti(TypeLemma(v, type_))]
        run.problem = replace(run.problem, typing=replace(typing, open=True))
        choice = TypeChoice.begin_with(typing, TypeCandidates(system, typing.plain, seen={}))
        choice.replace_intervals(system)
        wider = choice.read(run.problem.typing, system)
        if any(wider.types[v] != typing.types[v] for v in escaping):
            run.problem, run.widened = replace(run.problem, typing=wider), True


def _search_variant(run: InferenceRun, name: str, variant: int, rounds: float) -> Proposals[None]:
    strategy, key = STRATEGIES[name], (name, variant)
    if key not in run.syntheses and variant not in run.closed:
        run.syntheses[key] = _start(run, strategy, run.variants[variant])
        if run.syntheses[key] and strategy.reported:
            require_assumptions(run.problem)
    if (synthesis := run.syntheses.get(key)) is None:
        return
    if (result := (yield from propose_learned(run, synthesis, rounds))) is None:
        return  # a later turn resumes it

    run.syntheses[key] = None
    result = yield from _refine(run, synthesis, result)
    result = yield from propose_search(run, result)
    has_invariant = isinstance(result, Synthesised)
    if has_invariant and not strategy.requires:  # the proof failed, not the search
        run.closed.add(variant)
    if strategy.reported and (has_invariant or not isinstance(run.best, Synthesised)):
        run.best, run.doubtful = result, synthesis.instances.doubtful
    elif isinstance(result, Synthesised) and result.checked.is_nearly_proved:
        run.nearly_proved = result


def _start(run: InferenceRun, strategy: InferenceStrategy, problem: Problem) -> Synthesis | None:
    if problem.typing.missing is not None:
        raise problem.typing.missing
    if not strategy.applies(run.variants[0]):
        return None
    if strategy.announcement:
        run.on_stage(strategy.announcement)
    if run.widened and strategy.sizes.sequences:
        problem = widen_indices(problem)
    run.on_status("exploring small instances")
    return _make_synthesis(run, problem, strategy)


def _make_synthesis(run: InferenceRun, problem: Problem, strategy: InferenceStrategy) -> Synthesis:
    space = run.shared.get_space(problem, strategy)
    return Synthesis(problem, strategy, run.budget, run.on_stage, space, proved=run.shared.proved.lemmas)


def _extend_trace(problem: Problem, trace: Trace) -> Trace | None:
    """Extend a trace by the unread variables. Returns None if the whole system has no such behaviour."""
    reduced, variables = trace.instance, problem.system.variables
    if reduced.system.variables == variables:
        return trace
    read = [variables.index(v) for v in reduced.system.variables]
    path = {tuple(state[variables[i]] for i in read) for state in trace.states}
    whole = Instance(problem.system, reduced.constants, reach=reduced.reach, in_order=True)
    search = search_instance(problem.goal, whole, keep=lambda state: tuple(state[i] for i in read) in path)
    return search.trace


def _refine(run: InferenceRun, synthesis: Synthesis, result: Unsettled) -> Proposals[Unsettled]:
    """While the prover refutes steps, widen the types or add the refuting instance, and search again."""
    for _ in range(synthesis.strategy.refinements):
        if not isinstance(result, Synthesised) or result.checked.interrupted:
            break
        if not (refuted := [r.counterexample for r in result.checked.refutations if r.reading.stepwise]):
            break
        problem = synthesis.problem
        wider = TypeChoice().read(problem.typing, problem.system)  # as if all candidates had failed
        if result.checked.proof.loses_types and wider != problem.typing:
            synthesis = _make_synthesis(run, replace(problem, typing=wider), synthesis.strategy)
        elif not any(map(synthesis.add_instance, refuted)):
            break
        elif trace := search_steps(problem.steps, synthesis.oracles[-1].sample.instance):
            raise Violated(trace)  # no lemma can help, but another ranking may
        run.on_stage("a step of the proof fails with other values: the search continues")
        result = (yield from propose_learned(run, synthesis)) or result
    return result


def propose_search(run: InferenceRun, result: Unsettled) -> Proposals[Unsettled]:
    """Ask for the search of ``verify prove`` if only a few steps are unknown.  Returns what to report."""
    run.partial = lambda: result
    if not isinstance(result, Synthesised):
        return result
    checked = result.checked
    if checked.text in run.completed or not checked.is_nearly_proved or not checked.proof.graph.failures:
        return result
    run.completed.add(checked.text)
    yield Wait(Cost.LONG_SEARCH)
    run.on_stage("searching for proofs of the open steps")
    searched = yield Proposal(run.problem, aim=Aim.SEARCH, reasons=result.reasons, continues=checked.proof)
    return replace(result, checked=searched.result.checked) if searched.result else result


def propose_learned(
    run: InferenceRun, synthesis: Synthesis, rounds: float = inf
) -> Proposals[Unsettled | None]:
    """Learn an invariant, and propose it for the whole system.  Returns the failure, if it matters."""
    strategy = synthesis.strategy
    samples = [oracle.sample for oracle in synthesis.oracles]
    instances = [sample.instance for sample in samples]
    families = guess_family_operator_facts(instances, synthesis.problem.typing.types)
    if strategy.quorum_facts:
        families |= guess_family_facts(instances)
    by_action = strategy.quorum_facts or bool(families)  # then each action alone is hard enough
    # If instances have many states, the tests in further ones take longer than the prover's other passes.
    budget = Cost.PROOF if all(sample.complete for sample in samples) else Cost.FALLBACK

    run.partial = lambda: _describe_open_search(run, synthesis)
    found = yield from _learn_in_turns(run, synthesis, rounds, None if by_action else budget)
    if found is Stop.PAUSED or (isinstance(found, Stop) and not strategy.reported):
        return None
    if isinstance(found, Stop):
        spent = synthesis.budget if found is Stop.BUDGET_SPENT else 0
        return replace(_describe_open_search(run, synthesis), spent=spent)
    if _has_lost_type(synthesis):
        return None
    if by_action:
        found = replace(split_by_action(synthesis.oracles, found), families=families)
    return (yield from _propose_invariant(run, synthesis, found))


def _learn_in_turns(
    run: InferenceRun, synthesis: Synthesis, rounds: float, budget: float | None
) -> Proposals[LemmaProposal | Stop]:
    """Learn until an invariant is proved or passes the tests, with pauses for the other goals.

    budget  for a trial that saves the tests if it succeeds; None for no trial.
    """

    deadline = inf
    first = 0

    def is_late() -> bool:
        count = len(synthesis.state.lemmas)
        run.on_status(f"looking for lemmas: {count} so far, {get_share_left():.0%} of the budget left")
        return get_seconds_spent() > deadline and synthesis.rounds > first

    ends = (synthesis.rounds + _TURN_ROUNDS * 2**n for n in range(_MAX_TURNS))
    turns = [*((end, 0.0) for end in ends if end < rounds), (rounds, synthesis.strategy.first_share)]
    cost = Cost.SEARCH
    for turn, (end, share) in enumerate(turns):
        if sum(oracle.size for oracle in synthesis.oracles) > _LARGE_CIRCUIT:
            yield Wait(cost := Cost.LONG_SEARCH)
        elif turn:
            yield Wait(cost := Cost.FALLBACK if synthesis.rounds <= _TURN_ROUNDS else Cost.LONG_SEARCH)
        synthesis.assume(run.shared.proved.lemmas)
        while True:
            deadline = get_seconds_spent() + _SLICE
            first = synthesis.rounds
            found = synthesis.find_candidate(end, share, is_late)
            if isinstance(found, LemmaProposal):
                if budget and (
                    _has_lost_type(synthesis) or (yield from _try_cells(run, synthesis, found, budget)).holds
                ):
                    return found
                if synthesis.passes_tests(found):
                    return found
            elif found is not Stop.PAUSED:
                return found
            elif is_late():
                yield Wait(cost)
            else:
                break
    return Stop.PAUSED


def _has_lost_type(synthesis: Synthesis) -> bool:
    """Whether a type needs lemmas that only a later strategy can find."""
    typing = synthesis.problem.typing
    return not synthesis.strategy.reported and typing.open and len(synthesis.state.types) < len(typing.types)


def _describe_open_search(run: InferenceRun, synthesis: Synthesis) -> Inconclusive:
    """The lemmas so far, under the names that a proof would give them, and the last counterexample."""
    lemmas = LemmaProposal(tuple(synthesis.state.lemmas), {})
    trial = _make_trial(run, synthesis, lemmas)
    proof = run.shared.proved.propose(trial.problem, lemmas, restate=trial.restate)
    names = {lemma: conjunct.name for lemma, conjunct in proof.lemmas.items()}
    step = open_step(synthesis.last, names, trial.problem.goal) if synthesis.last else None
    if step and not step.way.actions and trial.problem.steps:  # the replay cannot test a step goal
        step = None
    return Inconclusive(tuple(proof.lemmas.values()), step, proof=proof)


def _make_trial(run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal) -> Proposal:
    """The learner's lemmas as a proposal for the whole system."""
    typing = _choose_types(run, synthesis, graph)
    problem = replace(synthesis.problem, system=run.problem.system, typing=typing)

    def holds(predicate: Term) -> bool:
        return all(oracle.sample.holds_always(predicate) for oracle in synthesis.oracles)

    if not graph.families:
        instances = [oracle.sample.instance for oracle in synthesis.oracles]
        graph = replace(graph, families=guess_facts_for_lemmas(instances, [*map(state_lemma, graph.lemmas)]))
    return Proposal(problem, graph, Cost.PROOF, Aim.TRIAL, restate=lambda f: make_readable(f, holds))


def _choose_types(run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal) -> Typing:
    """Proved types if they suffice.  Of open types, only those on which the invariant depends."""
    typing, system, proved = synthesis.problem.typing, run.problem.system, run.shared.typing
    if proved and typing.types.items() <= proved.types.items() and set(typing.facts) <= set(proved.facts):
        return proved
    if not typing.open:
        return typing
    read = system.find_variables(synthesis.problem.stated, *typing.facts, *map(state_lemma, graph.lemmas))
    needed = get_dependencies(system).reach(read)
    candidates = TypeCandidates(system, typing.plain, seen={})
    shown = TypeChoice.begin_with(typing.restrict(synthesis.state.types), candidates)
    return typing.with_types(shown.read(typing, system).restrict(needed).types)


def _try_cells(
    run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal, budget: float
) -> Proposals[Feedback]:
    """Have the cells proved until one fails, and then again at this budget."""
    feedback = yield _make_trial(run, synthesis, graph)
    return feedback if feedback.holds else (yield replace(feedback.again, budget=budget))


def _propose_invariant(
    run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal
) -> Proposals[Unsettled | None]:
    """Propose an invariant that has passed the tests.  None means that mining goes first."""
    strategy = synthesis.strategy
    # A failure with the full budget takes longer than mining.  But mining finds no lemmas about quorums.
    may_wait = run.awaits_mining and (not graph.lemmas or (strategy.reported and not strategy.quorum_facts))
    if graph.by_action and may_wait:
        return None
    if graph.by_action:
        feedback = yield replace(_make_trial(run, synthesis, graph), aim=Aim.ENTRY)
    else:
        feedback = yield from _try_cells(run, synthesis, graph, Cost.PROOF)
    proof = feedback.proof
    run.partial = lambda: Inconclusive(tuple(proof.lemmas.values()), None, proof=proof)
    reasons = tuple(find_reasons(synthesis.oracles, graph, proof.problem.goal))
    origins = (
        synthesis.state.grammar.origins.get(literal.atom) for one in graph.lemmas for literal in one.literals
    )
    for source in sorted(set(filter(None, origins))):
        TRACE.record(run.problem.name, f"atoms:{source}", 0.0, "used")
    run.on_stage("proving it for constants of every size")
    note_progress()
    if proof.graph.list_open_cells():
        if may_wait:
            return None
        yield Wait(Cost.FULL_PROOF)
        feedback = yield replace(feedback.again, budget=Cost.LONG_SEARCH, aim=Aim.TRIAL, exhaustive=True)

    feedback = yield replace(feedback.again, aim=Aim.REPORT, reasons=reasons)
    assert feedback.result is not None
    largest = synthesis.instances.measure_extent([oracle.sample for oracle in synthesis.oracles])
    return replace(feedback.result, inductive=synthesis.is_inductive(graph), largest=largest)
