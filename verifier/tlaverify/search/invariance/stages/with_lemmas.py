"""One strategy's turn: synthesise an invariant, prove it, and learn from refuted steps."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.refute import Refutation
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Term, conjunction
from tlaverify.kernel.verdict import Refuted
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Trace, search_instance
from tlaverify.search.engine.turns import Cost, get_share_left, note_progress, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.clauses.without_numbers import make_readable
from tlaverify.search.infer.cti.refusal import NotSearched
from tlaverify.search.infer.grammar.families import guess_family_facts, guess_family_operator_facts
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, split_by_action
from tlaverify.search.infer.learn.reasons import find_reasons
from tlaverify.search.infer.learn.strategy import STRATEGIES, InferenceStrategy
from tlaverify.search.infer.learn.synthesis import Stop, Synthesis
from tlaverify.search.infer.premises.assumptions import refute_without_assumptions
from tlaverify.search.infer.problem.dependencies import get_dependencies
from tlaverify.search.infer.problem.problem import Problem, widen_types
from tlaverify.search.infer.problem.types import Typing
from tlaverify.search.infer.samples.instances import Violated
from tlaverify.search.invariance.open_step import open_step
from tlaverify.search.invariance.outcome import (
    Falsified,
    Inconclusive,
    Inference,
    Synthesised,
    check_proof,
    is_open,
)
from tlaverify.search.invariance.proof import InvariantProof
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.weaker_types import keep_needed_types, propose_weaker_types

_TURN_ROUNDS: Final = 20
_MAX_TURNS: Final = 5
"""A long search pauses after so many rounds, then after twice as many, and so on.

Most protocols need fewer rounds than the first turn has (ADR 029).
"""
_LARGE_CIRCUIT: Final = 20_000
"""With more gates than this, one round takes seconds, so the other goals' proofs go first."""


def take_turn(
    run: InferenceRun, name: str, first: bool = False, is_late: Callable[[], bool] = lambda: False
) -> Inference | None:
    """Start or resume a strategy on each variant of the problem.

    first    limits it to its first rounds.
    is_late  tells whether to return None now.  Another call resumes the search.
    """
    strategy = STRATEGIES[name]
    for variant in range(len(run.variants)):
        key = name, variant
        if first:
            pause(Cost.FALLBACK if variant else Cost.SEARCH)
        else:
            pause(Cost.LONG_SEARCH)
        if is_late():
            return None
        try:
            if key not in run.syntheses and variant not in run.closed:
                run.syntheses[key] = None
                run.syntheses[key] = _start(run, strategy, run.variants[variant])
                if (
                    run.syntheses[key]
                    and strategy.reported
                    and (missing := list(refute_without_assumptions(run.problem)))
                ):
                    return Falsified(missing[0][1], tuple(formula for formula, _ in missing))
            if (synthesis := run.syntheses.get(key)) is None or is_late():
                continue
            result = search_and_prove(run, synthesis, strategy.first_rounds if first else math.inf, is_late)
            if result is None:
                continue
            run.syntheses[key] = None
            result = complete(run, _refine(run, synthesis, result))
        except Violated as violated:
            if trace := _extend_trace(run.problem, violated.trace):
                raise Violated(trace) from None
            run.closed.add(variant)
            run.syntheses[key] = None
            continue
        except (NotExplored, NotSearched) as error:
            run.syntheses[key] = None
            if not strategy.requires and strategy.reported:
                run.refused = error
                run.closed.add(variant)
            continue
        if not is_open(result):
            return result
        if isinstance(result, Synthesised) and not strategy.requires:  # the proof failed, not the search
            run.closed.add(variant)
        if strategy.reported and not (isinstance(run.best, Synthesised) and isinstance(result, Inconclusive)):
            run.best, run.doubtful = result, synthesis.instances.doubtful
    return None


def _start(run: InferenceRun, strategy: InferenceStrategy, problem: Problem) -> Synthesis | None:
    if problem.typing.missing is not None:
        raise problem.typing.missing
    if not strategy.applies(run.variants[0]):
        return None
    if strategy.announcement:
        run.on_stage(strategy.announcement)
    if run.widened:
        problem = widen_types(problem, sets=strategy.sizes.sequences)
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
    return search_instance(
        problem.goal, whole, keep=lambda state: tuple(state[i] for i in read) in path
    ).trace


def _refine(
    run: InferenceRun, synthesis: Synthesis, result: Synthesised | Inconclusive
) -> Synthesised | Inconclusive:
    """While the prover refutes steps, widen the types or add the refuting instance, and search again."""
    for _ in range(synthesis.strategy.refinements):
        if not isinstance(result, Synthesised) or not (refuted := list_refuted_steps(result)):
            break
        problem = synthesis.problem
        wider = problem.typing.widen(problem.system.definitions, below=True)
        if result.checked.proof.loses_types and wider != problem.typing:
            synthesis = _make_synthesis(run, replace(problem, typing=wider), synthesis.strategy)
        elif not any(map(synthesis.add_instance, refuted)):
            break
        run.on_stage("a step of the proof fails with other values: the search continues")
        result = search_and_prove(run, synthesis) or result
    return result


def list_refuted_steps(result: Synthesised) -> list[Counterexample]:
    """The prover's counterexamples to consecution."""
    verdicts = () if result.checked.interrupted else (r.verdict for r in result.checked.unproved)
    refutations = (v.counterexample for v in verdicts if isinstance(v, Refuted))
    return [r.counterexample for r in refutations if isinstance(r, Refutation) and r.reading.stepwise]


def complete(run: InferenceRun, result: Synthesised | Inconclusive) -> Synthesised | Inconclusive:
    """Let the search of ``verify prove`` fill in a few unknown steps."""
    run.partial = lambda: result
    if not isinstance(result, Synthesised) or not is_open(result) or result.checked.text in run.completed:
        return result
    proof = result.checked.proof
    if not result.checked.is_nearly_proved or not proof.graph.failures:
        return result
    run.completed.add(result.checked.text)
    pause(Cost.LONG_SEARCH)
    run.on_stage("searching for proofs of the open steps")
    if not all(proof.prover.search_cell(proof, key) for key in proof.graph.list_open_cells()):
        return result
    return replace(result, checked=check_proof(proof).checked)


def search_and_prove(
    run: InferenceRun,
    synthesis: Synthesis,
    rounds: float = math.inf,
    is_late: Callable[[], bool] = lambda: False,
) -> Synthesised | Inconclusive | None:
    """Run the loop, and prove its invariant for the whole system. Returns None if the loop pauses."""
    problem, strategy, state = (
        replace(synthesis.problem, system=run.problem.system),
        synthesis.strategy,
        synthesis.state,
    )
    samples = [o.sample for o in synthesis.oracles]
    families = guess_family_operator_facts(samples, problem.typing.types)
    families |= guess_family_facts(samples) if strategy.quorum_facts else {}
    by_action = strategy.quorum_facts or bool(families)  # then each action alone is hard enough
    # If instances have many states, the tests in further ones take longer than the prover's other passes.
    depth = Depth.PATIENT if all(sample.complete for sample in samples) else Depth.THOROUGH

    def has_lost_type() -> bool:
        """Whether a type needs lemmas that only a later strategy can find."""
        return not strategy.reported and problem.typing.open and len(state.types) < len(problem.typing.types)

    def is_proved(graph: LemmaProposal) -> bool:
        return has_lost_type() or not _attempt(run, synthesis, graph, depth).graph.list_open_cells()

    def report() -> None:
        run.on_status(
            f"looking for lemmas: {len(state.lemmas)} so far, {get_share_left():.0%} of the budget left"
        )

    def make_inconclusive(lemmas: Sequence[Lemma], spent: float = 0.0) -> Inconclusive:
        proof = _propose(run, synthesis, LemmaProposal(tuple(lemmas), {}))
        names = {lemma: conjunct.name for lemma, conjunct in proof.lemmas.items()}
        step = open_step(synthesis.last, names, problem.goal) if synthesis.last else None
        return Inconclusive(tuple(proof.lemmas.values()), step, spent=spent, proof=proof)

    run.partial = lambda: make_inconclusive(state.lemmas)
    pauses = (synthesis.rounds + _TURN_ROUNDS * 2**n for n in range(_MAX_TURNS))  # for the other goals
    limits = [*((pause, 0.0) for pause in pauses if pause < rounds), (rounds, strategy.first_share)]
    graph: LemmaProposal | Stop = Stop.PAUSED
    for turn, (limit, share) in enumerate(limits):
        if sum(o.size for o in synthesis.oracles) > _LARGE_CIRCUIT:
            pause(Cost.LONG_SEARCH)
        elif turn:
            pause(Cost.FALLBACK if synthesis.rounds <= _TURN_ROUNDS else Cost.LONG_SEARCH)
        synthesis.assume(run.shared.proved.lemmas)
        graph = synthesis.run(limit, (lambda _: False) if by_action else is_proved, report, share, is_late)
        if graph is not Stop.PAUSED or is_late():
            break
    if graph is Stop.PAUSED or (isinstance(graph, Stop) and not strategy.reported):
        return None
    if isinstance(graph, Stop):
        return make_inconclusive(state.lemmas, synthesis.budget if graph is Stop.BUDGET_SPENT else 0)
    if has_lost_type():
        return None
    if by_action:
        graph = replace(split_by_action(synthesis.oracles, graph), families=families)
    return _prove(run, synthesis, graph)


def _propose(
    run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal, typing: Typing | None = None
) -> InvariantProof:
    """Begin the proof for the whole system."""
    typing = typing or _choose_types(run, synthesis, graph)
    problem = replace(synthesis.problem, system=run.problem.system, typing=typing)
    return run.shared.proved.propose(
        problem, graph, restate=lambda f: make_readable(f, partial(_holds, synthesis))
    )


def _choose_types(run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal) -> Typing:
    """Proved types if they suffice.  Of open types, only those on which the invariant depends."""
    typing, system, proved = synthesis.problem.typing, run.problem.system, run.shared.typing
    if proved and typing.types.items() <= proved.types.items() and set(typing.frozen) <= set(proved.frozen):
        return proved
    if not typing.open:
        return typing
    stated = conjunction([synthesis.problem.stated, *typing.frozen, *map(state_lemma, graph.lemmas)])
    needed = get_dependencies(system).reach(variables_in(stated, system.definitions))
    shown, wider = synthesis.state.types, typing.widen(system.definitions, below=True).types
    return typing.with_types(
        {v: t if v in shown else wider[v] for v, t in typing.types.items() if v in needed}
    )


def _holds(synthesis: Synthesis, predicate: Term) -> bool:
    """Whether the state predicate is true in the searched samples."""
    return all(o.sample.holds_always(predicate) for o in synthesis.oracles)


def _attempt(run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal, depth: Depth) -> InvariantProof:
    """Prove cells until one fails; again with only the needed types, if the others fail."""
    proof = _propose(run, synthesis, graph)
    proof.find_failure(Depth.PATIENT)
    if proof.loses_types and (needed := keep_needed_types(proof)):
        smaller = _propose(run, synthesis, graph, needed)
        smaller.find_failure(Depth.PATIENT)
        if not smaller.loses_types:
            proof = smaller
    proof.find_failure(depth)
    return proof


def _prove(run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal) -> Synthesised | None:
    """Prove an invariant that has passed the tests in other instances.  None means that mining goes first."""
    strategy = synthesis.strategy
    # A failure with the full budget takes longer than mining.  But mining finds no lemmas about quorums.
    may_wait = run.awaits_mining and (not graph.lemmas or (strategy.reported and not strategy.quorum_facts))
    if graph.by_action and may_wait:
        return None
    proof = (
        _propose(run, synthesis, graph) if graph.by_action else _attempt(run, synthesis, graph, Depth.PATIENT)
    )
    run.partial = lambda: Inconclusive(tuple(proof.lemmas.values()), None, proof=proof)
    why = tuple(find_reasons(synthesis.oracles, graph, proof.problem.goal))
    run.on_stage("proving it for constants of every size")
    note_progress()
    if proof.graph.list_open_cells():
        if may_wait:
            return None
        pause(Cost.FULL_PROOF)
        proof.prover.prove_cells(proof, Depth.FULL, exhaustive=True)
    if any(key.conjunct == proof.types.name for key in proof.graph.failures):
        proof = _weaken_types(run, synthesis, graph, proof)
    result = check_proof(proof)
    if not result.checked.unproved:
        return replace(result, reasons=why)
    largest = synthesis.instances.measure_extent([o.sample for o in synthesis.oracles])
    return replace(result, reasons=why, inductive=synthesis.is_inductive(graph), largest=largest)


def _weaken_types(
    run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal, proof: InvariantProof
) -> InvariantProof:
    """Of the proof and its variants with weaker types, the one with the fewest open cells."""
    best = proof
    for typing in propose_weaker_types(run.shared.proved, proof):
        variant = _propose(run, synthesis, graph, typing)
        if variant.prover.prove_cells(variant, Depth.FULL, exhaustive=True) is None:
            return variant
        if len(variant.graph.failures) < len(best.graph.failures):
            best = variant
    return best
