"""The stages that learn no clauses: the property alone, each state, and the module's own predicates."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain
from typing import Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import disjunction
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.cti.refusal import TOO_LARGE, NotSearched
from tlaverify.search.infer.learn.proof_graph import has_cti
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import true_definitions
from tlaverify.search.infer.premises.conditional_types import conditional_types
from tlaverify.search.infer.premises.extrema import extremum_corollaries
from tlaverify.search.infer.premises.kept_types import with_inductive
from tlaverify.search.infer.problem.dependencies import dependencies_of
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.infer.problem.problem import Problem, with_wider_types
from tlaverify.search.infer.problem.types import Typing, typing_of
from tlaverify.search.invariance.certify.check import Checked
from tlaverify.search.invariance.certify.choose_facts import with_first_facts
from tlaverify.search.invariance.certify.few_states import few_states
from tlaverify.search.invariance.certify.plan import Conjunct, Invariant, ProofPlan, StepKey, goal_of
from tlaverify.search.invariance.certify.repairs import (
    FailedProof,
    check_briefly,
    check_first_pass,
    check_with_repairs,
    weaker_types,
)
from tlaverify.search.invariance.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised, is_open
from tlaverify.search.invariance.stages.sources import houdini_by_prover
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.with_lemmas import complete, search_and_prove

_PLAIN_EFFORT: Final = 0.1
"""The share of the prover's budget for a proof without lemmas.  It is small, because most of them fail."""
_STATES_EFFORT: Final = 0.9
"""The steps of an enumeration are true, so they get nearly all.  Only 1 would search for counterexamples."""
_WRITTEN_EFFORT: Final = 0.25
"""Many predicates of a module are not inductive, and each failure uses up this share."""
_STRATEGY: Final = STRATEGIES["own-predicates"]


def without_lemmas(run: InferenceRun) -> Synthesised | None:
    """Prove the property with its types alone, which suffices for a third of all properties."""
    shared = run.shared
    problem = run.problem = replace(run.problem, typing=shared.typing or run.problem.typing)
    types = problem.typing.formula
    # once a goal has needed a circuit, asking the SAT solver is cheaper than a proof that fails
    doubted = bool(shared.open_types or shared.proved.lemmas) and run.few().has_circuit
    if not (doubted and _has_cti(run, None)) and (
        types not in shared.open_types or shared.proved.find(types)
    ):
        checked = _first_pass(run)
        # In a large model, the shapes of the mining stage are cheaper than another failure.
        is_worthwhile = checked.loses_types and not (run.awaits_mining and run.plan().large_helpers)
        if is_worthwhile and (corollaries := extremum_corollaries(problem, run.checker.prover)):
            problem = run.problem = replace(problem, typing=replace(problem.typing, corollaries=corollaries))
            checked = _first_pass(run)
        if not checked.unproved:
            return Synthesised(drop_unused_assumptions(checked, run.checker))
        if checked.loses_types:
            shared.open_types.add(types)
    return None


def with_fewer_types(run: InferenceRun) -> Synthesised | None:
    """Prove the property without the types that are not inductive, and prepare the types for the learner."""
    problem, shared = run.problem, run.shared
    types = problem.typing.formula
    is_open_type = types in shared.open_types and not shared.proved.find(types)
    if is_open_type and (own := _with_own_types(run)) is not None:
        return own
    pause(Cost.WRITTEN)
    escaping, run.given_types = [], problem.typing
    if shared.typing is not None:  # a related goal may have proved it in the meantime
        run.problem = replace(problem, typing=shared.typing)
    elif types in shared.open_types:
        escaping = [v for v, type_ in problem.typing.types.items() if _has_cti(run, TypeLemma(v, type_))]
        run.problem = replace(problem, typing=replace(problem.typing, open=True))
    # For several goals, a failed attempt delays the others, and the search shares its preparation with them.
    at_once = len(problem.related) < 2 or (bool(problem.typing.corollaries) and shared.typing is None)
    if at_once and not escaping and _has_cti(run, None) is False:  # no lemma seems missing
        return with_other_types(run, Cost.PROOF)
    wider = with_wider_types(run.problem)
    if any(wider.typing.types[v] != problem.typing.types[v] for v in escaping):
        run.problem, run.widened = wider, True
    return None


def _from_earlier_proofs(run: InferenceRun) -> Synthesised | None:
    """Prove a goal whose conjuncts were lemmas in the proofs of related goals."""
    problem, proved = run.problem, run.shared.proved
    whole = proved.find(problem.goal)
    parts = (
        [whole]
        if whole
        else [proved.find(p) for p in all_conjuncts(problem.goal, problem.system.definitions)]
    )
    known = tuple(c for c in parts if c is not None)
    if len(known) < len(parts) or problem.plain is not None or problem.steps or known[0].earlier is None:
        return None
    plan = run.plan()
    invariant = replace(plan.invariant, types=proved.by_name[known[0].earlier.types], lemmas=known)
    checked = check_first_pass(
        replace(plan, invariant=invariant, implied=not invariant.goal.earlier), run.checker
    )
    return None if checked.unproved else Synthesised(drop_unused_assumptions(checked, run.checker))


def as_consequence(run: InferenceRun) -> Synthesised | None:
    """Prove that the proved conjuncts imply the goal.  This needs no action, so it is the cheapest proof."""
    problem, proved = run.problem, run.shared.proved
    if (found := _from_earlier_proofs(run)) is not None:
        return found
    definitions = problem.system.definitions
    own = set(variables_in(problem.searched, definitions))
    read = {
        name: own.intersection(variables_in(c.formula, definitions)) for name, c in proved.by_name.items()
    }
    known = tuple(c for c in proved.by_name.values() if read[c.name])
    if problem.steps or len(known) == run.implied_by or own != set().union(*read.values()):
        return None
    run.implied_by = len(known)
    plan, checker = run.plan(), replace(run.checker, effort=_PLAIN_EFFORT)
    key = StepKey("consecution", plan.invariant.goal.name)

    def planned(conjuncts: Sequence[Conjunct]) -> ProofPlan:
        assert conjuncts[0].earlier is not None
        types = proved.by_name[conjuncts[0].earlier.types]
        lemmas = tuple(c for c in conjuncts if c is not types)
        return replace(
            plan, invariant=replace(plan.invariant, types=types, lemmas=lemmas, corollaries=()), implied=True
        )

    def suffice(conjuncts: Sequence[Conjunct]) -> bool:
        return (
            not replace(checker, first_pass=True)
            .check(with_first_facts(planned(conjuncts)), only=[key])
            .failed
        )

    if plan.invariant.goal.earlier or not suffice(known):
        return None
    single = next(([c] for c in known if read[c.name] == own and suffice([c])), None)
    checked = check_first_pass(planned(single or known), checker)
    return None if checked.unproved else Synthesised(drop_unused_assumptions(checked, run.checker))


def _with_own_types(run: InferenceRun) -> Synthesised | None:
    """Prove the goal with the types of its variables and their sources, of its variables, or with none."""
    problem, failed = run.problem, run.shared.open_types
    if _has_cti(run, None):
        return None
    own = variables_in(problem.stated, problem.system.definitions)
    for variables in (dependencies_of(problem.system).closure(own), own, ()):
        typing = problem.typing.only(variables)
        if typing.types != problem.typing.types and typing.formula not in failed:
            checked = _first_pass(run, replace(problem, typing=typing))
            if not checked.unproved:
                return Synthesised(drop_unused_assumptions(checked, run.checker))
            if checked.is_hopeless(checked.failed):  # it would fail with fewer types, too
                return None
            failed.add(typing.formula)
    return None


def with_other_types(run: InferenceRun, cost: Cost = Cost.FALLBACK) -> Synthesised | None:
    """Prove the property without lemmas, but with more effort, conditional types or weaker types."""
    if run.given_types is None or _has_cti(run, None):
        return None
    pause(cost)
    problem, run.given_types = replace(run.problem, typing=run.shared.typing or run.given_types), None
    if not (checked := _check_plainly(run, problem)).unproved:
        return Synthesised(drop_unused_assumptions(checked, run.checker))
    if checked.loses_types:
        pause(Cost.FALLBACK)
    for typing in _conditional_types(run, problem) if checked.loses_types else ():
        again = _check_plainly(run, replace(problem, typing=typing))
        if not again.unproved or typing.types == problem.typing.types:
            checked, run.problem = again, replace(problem, typing=typing)
            problem = run.problem
            break
    plan = run.plan(problem)
    weaker = (
        () if checked.is_hopeless(checked.results) else weaker_types(FailedProof(plan, checked, run.checker))
    )
    for attempt in chain([checked], (check_briefly(replace(plan, invariant=i), run.checker) for i in weaker)):
        if not attempt.unproved:
            return Synthesised(drop_unused_assumptions(attempt, run.checker))
    return None


def _first_pass(run: InferenceRun, problem: Problem | None = None) -> Checked:
    """If failures are likely or slow, the proof cites all assumptions at once, so that it fails only once."""
    plan = replace(
        run.plan(problem),
        optional=frozenset(() if run.shared.failed or run.is_large else run.problem.from_model),
    )
    checked = check_first_pass(plan, replace(run.checker, effort=_PLAIN_EFFORT))
    run.shared.failed |= bool(checked.unproved)
    return checked


def _check_plainly(run: InferenceRun, problem: Problem) -> Checked:
    checked = _first_pass(run, problem)
    if checked.unproved and (checked.loses_types or not _has_cti(run, None, problem)):
        return check_briefly(run.plan(problem), run.checker)
    return checked


def _has_cti(run: InferenceRun, target: Lemma | None, problem: Problem | None = None) -> bool | None:
    """Whether the goal or a type has a CTI in the smallest instance; None if there is no circuit."""
    problem = problem or run.problem
    space = run.shared.space(problem, _STRATEGY)
    with suppress(NotExplored, *TOO_LARGE):
        if problem.typing.missing is None and (sample := space.instances(problem).smallest()):
            return has_cti([space.oracle(problem, sample, _STRATEGY.sizes.ground_limits[0])], (), target)
    return None


def _conditional_types(run: InferenceRun, problem: Problem) -> Iterator[Typing]:
    """Yield type invariants that conditional types make inductive: for all variables, then for the goal's."""
    whole = problem.typing
    try:
        sample = run.shared.space(problem, _STRATEGY).instances(problem).smallest()
    except NotExplored:
        return
    needed = whole.only(variables_in(problem.stated, problem.system.definitions))
    for typing in (whole,) if needed.types == whole.types else (whole, needed):
        facts = [] if sample is None else list(conditional_types(typing, sample))
        if stronger := with_inductive(replace(problem, typing=typing), facts, run.checker.prover):
            yield stronger


def by_enumeration(run: InferenceRun) -> Synthesised | None:
    """If there are few reachable states, prove that their disjunction is inductive."""
    run.on_status("looking at each state")
    problem = run.small or run.problem
    if not (states := few_states(problem)):
        return None
    pause(Cost.PROOF)
    goal = goal_of(problem)
    every = Conjunct(
        unused_name("States", (*problem.system.module.scope.names, goal.name)), disjunction([*states])
    )
    plan = ProofPlan(problem, Invariant(every, goal), states=states)
    checked = check_with_repairs(plan, replace(run.checker, effort=_STATES_EFFORT))
    return None if checked.unproved and not checked.interrupted else Synthesised(checked, states=len(states))


def with_own_predicates(run: InferenceRun) -> Synthesised | Inconclusive | None:
    """Select an invariant among the module's predicates, by SAT or else by the prover."""
    pause(Cost.WRITTEN)
    run.on_status("trying the module's own predicates")
    problem, space = run.problem, run.few()
    if not (predicates := true_definitions(space.instances(problem))):
        return None
    own = next(filter(None, (typing_of(problem.system, p, "") for p in predicates)), None)
    typed = 0 if own is None or own.formula in predicates else len(own.types)
    if own is not None and not problem.typing.name and 0 < typed < len(problem.system.variables):
        run.unsearched = replace(problem, typing=own), predicates  # they state the other types in other words
        found, run.unsearched = without_circuit(run), None
        return found
    if problem.typing.missing is None:
        with suppress(NotExplored, NotSearched):
            synthesis = Synthesis(problem, _STRATEGY, space=space, proved=run.shared.proved.lemmas)
            result = search_and_prove(run, synthesis)
            return None if result is None or is_open(result := complete(run, result)) else result
    run.unsearched = problem, predicates
    return None


def without_circuit(run: InferenceRun) -> Synthesised | None:
    """Let the prover select among the module's predicates, if the SAT solver could not."""
    if run.unsearched is None:
        return None
    pause(Cost.FALLBACK)
    return houdini_by_prover(run, *run.unsearched, _WRITTEN_EFFORT)
