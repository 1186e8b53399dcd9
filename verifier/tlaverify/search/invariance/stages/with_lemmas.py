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
from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Trace, search_instance
from tlaverify.search.engine.turns import Cost, pause, share_left
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import statement
from tlaverify.search.infer.clauses.without_numbers import readable
from tlaverify.search.infer.cti.refusal import NotSearched
from tlaverify.search.infer.grammar.families import facts_of_families, facts_of_operators
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, split_by_action
from tlaverify.search.infer.learn.reasons import reasons
from tlaverify.search.infer.learn.strategy import STRATEGIES, InferenceStrategy
from tlaverify.search.infer.learn.synthesis import Stop, Synthesis
from tlaverify.search.infer.premises.assumptions import false_without
from tlaverify.search.infer.problem.dependencies import dependencies_of
from tlaverify.search.infer.problem.problem import Problem, with_wider_types
from tlaverify.search.infer.samples.instances import Violated
from tlaverify.search.invariance.certify.check import MAX_OPEN_STEPS, Checked, ProofChecker, is_cut_short
from tlaverify.search.invariance.certify.open_steps import complete_proof
from tlaverify.search.invariance.certify.plan import ProofPlan
from tlaverify.search.invariance.certify.repairs import (
    FailedProof,
    check_first_pass,
    check_with_repairs,
    repair_invariant,
    with_needed_types,
    with_quick_facts,
)
from tlaverify.search.invariance.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.search.invariance.open_step import open_step
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised, is_open
from tlaverify.search.invariance.stages.state import InferenceRun

_WHOLE_STEP_EFFORT: Final = 0.2
_FIRST_PASS_EFFORT: Final = 0.95
_OTHER_PASSES_EFFORT: Final = 0.3
"""The shares of the prover's budget for an invariant that has not been tested in other instances yet."""
_TURN_ROUNDS: Final = 20
_MAX_TURNS: Final = 5
"""A long search pauses after so many rounds, then after twice as many, and so on."""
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
                if run.syntheses[key] and strategy.reported and (missing := list(false_without(run.problem))):
                    return Falsified(missing[0][1], tuple(formula for formula, _ in missing))
            if (synthesis := run.syntheses.get(key)) is None or is_late():
                continue
            result = search_and_prove(run, synthesis, strategy.first_rounds if first else math.inf, is_late)
            if result is None:
                continue
            run.syntheses[key] = None
            result = complete(run, _refine(run, synthesis, result))
        except Violated as violated:
            if trace := _in_whole_system(run.problem, violated.trace):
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
        problem = with_wider_types(problem, sets=strategy.sizes.sequences)
    run.on_status("exploring small instances")
    return _synthesis(run, problem, strategy)


def _synthesis(run: InferenceRun, problem: Problem, strategy: InferenceStrategy) -> Synthesis:
    space = run.shared.space(problem, strategy)
    return Synthesis(problem, strategy, run.budget, run.on_stage, space, proved=run.shared.proved.lemmas)


def _in_whole_system(problem: Problem, trace: Trace) -> Trace | None:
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
        if not isinstance(result, Synthesised) or not (refuted := refuted_steps(result)):
            break
        problem = synthesis.problem
        wider = problem.typing.wider(problem.system.definitions, below=True)
        if result.checked.loses_types and wider != problem.typing:
            synthesis = _synthesis(run, replace(problem, typing=wider), synthesis.strategy)
        elif not any(map(synthesis.add_instance, refuted)):
            break
        run.on_stage("a step of the proof fails with other values: the search continues")
        result = search_and_prove(run, synthesis) or result
    return result


def refuted_steps(result: Synthesised) -> list[Counterexample]:
    """The prover's counterexamples to consecution."""
    verdicts = () if result.checked.interrupted else (r.verdict for r in result.checked.unproved)
    refutations = (v.counterexample for v in verdicts if isinstance(v, Refuted))
    return [r.counterexample for r in refutations if isinstance(r, Refutation) and r.reading.stepwise]


def complete(run: InferenceRun, result: Synthesised | Inconclusive) -> Synthesised | Inconclusive:
    """Let the search of ``verify prove`` fill in a few unknown steps."""
    run.partial = lambda: result
    if not isinstance(result, Synthesised) or not is_open(result) or result.checked.text in run.completed:
        return result
    unproved = result.checked.unproved
    if len(unproved) > MAX_OPEN_STEPS or not all(isinstance(r.verdict, Unknown) for r in unproved):
        return result
    run.completed.add(result.checked.text)
    pause(Cost.LONG_SEARCH)
    run.on_stage("searching for proofs of the open steps")
    if (proofs := complete_proof(result.checked, run.checker.prover)) is None:
        return result
    checked = run.checker.check(replace(result.checked.plan, searched=proofs))
    return (
        replace(result, interrupted=checked.interrupted)
        if checked.unproved
        else replace(result, checked=checked)
    )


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
    families = facts_of_operators(samples, problem.typing.types)
    families |= facts_of_families(samples) if strategy.quorum_facts else {}
    by_action = strategy.quorum_facts or bool(families)  # then each action alone is hard enough
    first_passes: dict[tuple[Lemma, ...], Checked] = {}

    def lost_type() -> bool:
        """Whether a type needs lemmas that only a later strategy can find."""
        return not strategy.reported and problem.typing.open and len(state.types) < len(problem.typing.types)

    def proved(graph: LemmaProposal) -> bool:
        if lost_type():
            return True
        checked = _first_pass(_plan(run, synthesis, graph), run.checker)
        is_close = graph.lemmas and not run.is_large and any(map(is_cut_short, checked.failed))
        if is_close and (other := with_quick_facts(checked.plan, run.checker)) != checked.plan:
            checked = _first_pass(other, run.checker)
        # If instances have many states, the tests in further ones take longer than the prover's other passes.
        if checked.unproved and not all(sample.complete for sample in samples):
            again = replace(run.checker, effort=_OTHER_PASSES_EFFORT, brief=True).check(checked.plan)
            if again.interrupted:
                raise KeyboardInterrupt
            checked = checked if again.unproved else again
        first_passes[graph.lemmas] = checked
        return not checked.unproved

    def report() -> None:
        run.on_status(
            f"looking for lemmas: {len(state.lemmas)} so far, {share_left():.0%} of the budget left"
        )

    def inconclusive(lemmas: Sequence[Lemma], spent: float = 0.0) -> Inconclusive:
        plan = _plan(run, synthesis, LemmaProposal(tuple(lemmas), {}))
        names = {x: c.name for x, c in zip(lemmas, plan.invariant.lemmas, strict=True)}
        step = open_step(synthesis.last, names, problem.goal) if synthesis.last else None
        return Inconclusive(plan.invariant.lemmas, step, spent=spent, plan=plan)

    run.partial = lambda: inconclusive(state.lemmas)
    pauses = (synthesis.rounds + _TURN_ROUNDS * 2**n for n in range(_MAX_TURNS))  # for the other goals
    limits = [*((pause, 0.0) for pause in pauses if pause < rounds), (rounds, strategy.first_share)]
    graph: LemmaProposal | Stop = Stop.PAUSED
    for turn, (limit, share) in enumerate(limits):
        if sum(o.size for o in synthesis.oracles) > _LARGE_CIRCUIT:
            pause(Cost.LONG_SEARCH)
        elif turn:
            pause(Cost.FALLBACK if synthesis.rounds <= _TURN_ROUNDS else Cost.LONG_SEARCH)
        synthesis.assume(run.shared.proved.lemmas)
        graph = synthesis.run(limit, (lambda _: False) if by_action else proved, report, share, is_late)
        if graph is not Stop.PAUSED or is_late():
            break
    if graph is Stop.PAUSED or (isinstance(graph, Stop) and not strategy.reported):
        return None
    if isinstance(graph, Stop):
        return inconclusive(state.lemmas, synthesis.budget if graph is Stop.BUDGET_SPENT else 0)
    if lost_type():
        return None
    graph = split_by_action(synthesis.oracles, graph) if by_action else graph
    plan = replace(_plan(run, synthesis, graph), families=families)
    return _prove(run, synthesis, graph, plan, first_passes.get(graph.lemmas))


def _plan(run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal) -> ProofPlan:
    """Plan the proof for the whole system. Of open types, it has those on which the invariant depends."""
    typing, system, proved = synthesis.problem.typing, run.problem.system, run.shared.typing
    problem = replace(synthesis.problem, system=system)
    if proved and typing.types.items() <= proved.types.items() and set(typing.frozen) <= set(proved.frozen):
        problem = replace(problem, typing=proved)
    elif typing.open:
        stated = conjunction([problem.stated, *typing.frozen, *map(statement, graph.lemmas)])
        needed = dependencies_of(system).closure(variables_in(stated, system.definitions))
        shown = synthesis.state.types
        wider = typing.wider(system.definitions, below=True).types
        types = {v: t if v in shown else wider[v] for v, t in typing.types.items() if v in needed}
        problem = replace(problem, typing=typing.with_types(types))
    plan = run.plan(problem, graph)
    holds = partial(_holds, synthesis)
    lemmas = (
        c if c.earlier or c.defined else replace(c, formula=readable(c.formula, holds))
        for c in plan.invariant.lemmas
    )
    return replace(plan, invariant=replace(plan.invariant, lemmas=tuple(lemmas)))


def _holds(synthesis: Synthesis, predicate: Term) -> bool:
    """Whether the state predicate is true in the searched samples."""
    return all(o.sample.always(predicate) for o in synthesis.oracles)


def _first_pass(plan: ProofPlan, checker: ProofChecker) -> Checked:
    """Run the first pass; again with only the needed types, if the others fail.

    A step for one action is often fifty times faster than the step for all, so the latter gets little time.
    """
    plan = replace(plan, optional=frozenset(plan.problem.from_model))
    checked = check_first_pass(plan, replace(checker, effort=_WHOLE_STEP_EFFORT), split=True)
    checker = replace(checker, effort=_FIRST_PASS_EFFORT)
    if any(map(is_cut_short, checked.failed)):
        checked = check_first_pass(checked.plan, checker, split=True)
    if checked.loses_types and (needed := with_needed_types(plan)) != plan.invariant:
        again = check_first_pass(replace(plan, invariant=needed), checker)
        return checked if again.loses_types else again
    return checked


def _prove(
    run: InferenceRun, synthesis: Synthesis, graph: LemmaProposal, plan: ProofPlan, first: Checked | None
) -> Synthesised | Inconclusive | None:
    """Check the plan with growing effort. Plan again if a related goal was proved during a pause."""
    checker, invariant = run.checker, first.plan.invariant if first else plan.invariant
    run.partial = lambda: Inconclusive(invariant.lemmas, None, plan=plan)
    plan = replace(plan, invariant=invariant)
    why = tuple(reasons(synthesis.oracles, graph, plan.problem.goal))
    run.on_stage("proving it for constants of every size")
    if first is not None and first.unproved:
        pause(Cost.PROOF)
        if plan.invariant.proved.keys() != run.shared.proved.by_name.keys():
            return search_and_prove(run, synthesis)
        failed = [key.conjunct for key in first.steps(first.failed) if key.theorem == "consecution"]
        if (whole := first.plan.invariant.with_all_premises(failed)) != first.plan.invariant:
            again = _first_pass(replace(first.plan, invariant=whole), checker)
            first = first if again.unproved else again
    # Lemmas about quorums get no first pass, so no failure suggests that mining would do better.
    may_wait = run.awaits_mining and not (synthesis.strategy.quorum_facts and graph.lemmas)
    if first is not None and not first.unproved:
        checked = checker.check(first.plan)
    elif may_wait and (synthesis.strategy.reported or not graph.lemmas):
        return None  # a failure with the full budget takes longer than mining; a later turn comes back here
    else:  # the steps that the first pass proved stay as they are
        pause(Cost.FULL_PROOF)
        if plan.invariant.proved.keys() != run.shared.proved.by_name.keys():
            return search_and_prove(run, synthesis)
        whole_steps = {} if plan.problem.steps else {"split": False}  # a property's premises stay split
        resumed = (
            first.plan.with_steps(first.steps(first.unproved), optional=True, **whole_steps)
            if first
            else plan
        )
        checked = check_with_repairs(resumed, checker)
    checked = drop_unused_assumptions(
        repair_invariant(FailedProof(plan, checked, checker, partial(_holds, synthesis))), checker
    )
    result = Synthesised(checked, dict(zip(graph.lemmas, checked.plan.invariant.lemmas, strict=True)), why)
    if not checked.unproved:
        return result
    largest = synthesis.instances.extent([o.sample for o in synthesis.oracles])
    return replace(result, inductive=synthesis.is_inductive(graph), largest=largest)
