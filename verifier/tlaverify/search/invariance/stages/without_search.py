"""The stages that learn no clauses: the property alone, each state, and the module's own predicates."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import disjunction
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.engine.effort import Effort
from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.graph.cells import INIT, NEXT, CellKey, CellPlan, CellProof, join_steps
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.cti.refusal import TOO_LARGE, NotSearched
from tlaverify.search.infer.learn.proof_graph import has_cti
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.infer.problem.dependencies import get_dependencies
from tlaverify.search.infer.problem.problem import widen_types
from tlaverify.search.infer.problem.types import Typing, extract_typing
from tlaverify.search.invariance.few_states import enumerate_states
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised, is_open, try_proof
from tlaverify.search.invariance.proof import GraphView, InvariantProof
from tlaverify.search.invariance.stages.sources import prove_with_predicates
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.with_lemmas import complete, search_and_prove
from tlaverify.search.invariance.weaker_types import propose_weaker_types

_STATES_EFFORT: Final = Effort("", 0.9)
"""The steps of an enumeration are true, so they get nearly all.  Only 1 would search for counterexamples."""
_STRATEGY: Final = STRATEGIES["own-predicates"]


def try_without_lemmas(run: InferenceRun) -> Synthesised | None:
    """Prove the property with its types alone, which suffices for a third of all properties."""
    shared = run.shared
    problem = run.problem = replace(run.problem, typing=shared.typing or run.problem.typing)
    if run.has_costly_goal:
        return None
    types = problem.typing.formula
    # once a goal has needed a circuit, asking the SAT solver is cheaper than a proof that fails
    doubted = bool(shared.open_types or shared.proved.lemmas) and run.get_small_space().has_circuit
    if (doubted and _has_cti(run, None)) or (types in shared.open_types and not shared.proved.find(types)):
        return None
    proof = shared.proved.propose(problem)
    found = try_proof(proof, Depth.GLANCE)
    if proof.loses_types or CellKey(proof.types.name, INIT) in proof.graph.failures:
        shared.open_types.add(types)
    return found


def try_fewer_types(run: InferenceRun) -> Synthesised | None:
    """Prove the property without the types that are not inductive, and prepare the types for the learner."""
    problem, shared = run.problem, run.shared
    types = problem.typing.formula
    is_open_type = types in shared.open_types and not shared.proved.find(types)
    if is_open_type and (own := _try_own_types(run)) is not None:
        return own
    pause(Cost.WRITTEN)
    escaping = []
    if shared.typing is not None:  # a related goal may have proved it in the meantime
        run.problem = replace(problem, typing=shared.typing)
    elif types in shared.open_types:
        escaping = [v for v, type_ in problem.typing.types.items() if _has_cti(run, TypeLemma(v, type_))]
        run.problem = replace(problem, typing=replace(problem.typing, open=True))
    # For several goals, a failed attempt delays the others, and the search shares its preparation with them.
    at_once = len(problem.related) < 2
    if at_once and not escaping and _has_cti(run, None) is False:  # no lemma seems missing
        return _try_weaker_types(run, problem.typing)
    wider = widen_types(run.problem)
    if any(wider.typing.types[v] != problem.typing.types[v] for v in escaping):
        run.problem, run.widened = wider, True
    return None


def try_as_consequence(run: InferenceRun) -> Synthesised | None:
    """Prove that the proved conjuncts imply the goal.  This needs no action, so it is the cheapest proof."""
    if run.problem.steps:
        return None
    proof = _derive_from_parts(run) or _derive_from_related(run)
    found = try_proof(proof, Depth.BRIEF) if proof else None
    return found and replace(found, lemmas={})  # the other goals have reported them


def _derive_from_parts(run: InferenceRun) -> InvariantProof | None:
    """For a goal whose conjuncts were lemmas in the proofs of related goals."""
    problem, model = run.problem, run.shared.proved
    if whole := model.find(problem.searched):
        return _derive(run, [whole.name])
    parts = [model.find(part) for part in all_conjuncts(problem.searched, problem.system.definitions)]
    if not parts or None in parts:
        return None
    return _derive(run, [part.name for part in parts if part])


def _derive_from_related(run: InferenceRun) -> InvariantProof | None:
    """Use the conjuncts about the goal's variables, and only one of them if that suffices."""
    definitions = run.problem.system.definitions
    own = set(variables_in(run.problem.searched, definitions))
    read = {}
    for name, row in run.shared.proved.rows.items():
        common = own.intersection(variables_in(row.formula, definitions))
        if common and not row.consecution.is_consequence:
            read[name] = common
    if len(read) == run.implied_by or own != set().union(*read.values()):
        return None
    run.implied_by = len(read)
    if run.has_costly_goal:
        return None
    if (from_all := _derive(run, list(read))) is None:
        return None
    from_one = (_derive(run, [name]) for name in read if read[name] == own)
    return next(filter(None, from_one), from_all)


def _derive(run: InferenceRun, names: Sequence[str]) -> InvariantProof | None:
    model = run.shared.proved
    formulas = [model.rows[name].formula for name in names]
    return model.propose_consequence(model.use_proved_types(run.problem, names), formulas, Depth.GLANCE)


def _try_own_types(run: InferenceRun) -> Synthesised | None:
    """Prove the goal with the types of its variables and their sources, of its variables, or with none."""
    problem, failed = run.problem, run.shared.open_types
    if _has_cti(run, None):
        return None
    own = variables_in(problem.stated, problem.system.definitions)
    for variables in (get_dependencies(problem.system).reach(own), own, ()):
        typing = problem.typing.restrict(variables)
        if typing.types != problem.typing.types and typing.formula not in failed:
            proof = run.shared.proved.propose(replace(problem, typing=typing))
            if found := try_proof(proof, Depth.GLANCE):
                return found
            if not proof.loses_types:  # it would fail with fewer types, too
                return None
            failed.add(typing.formula)
    return None


def _try_weaker_types(run: InferenceRun, given: Typing) -> Synthesised | None:
    """Prove the property without lemmas, but with more effort or weaker types."""
    pause(Cost.PROOF)
    problem, model = replace(run.problem, typing=run.shared.typing or given), run.shared.proved
    proof = model.propose(problem)
    if (found := try_proof(proof, Depth.THOROUGH)) or not proof.loses_types:
        return found
    pause(Cost.FALLBACK)
    for typing in propose_weaker_types(model, proof):
        if found := try_proof(model.propose(replace(problem, typing=typing)), Depth.THOROUGH):
            return found
    return None


def _has_cti(run: InferenceRun, target: Lemma | None) -> bool | None:
    """Whether the goal or a type has a CTI in the smallest instance; None if there is no circuit."""
    problem = run.problem
    space = run.shared.get_space(problem, _STRATEGY)
    with suppress(NotExplored, *TOO_LARGE):
        if problem.typing.missing is None and (sample := space.get_instances(problem).sample_smallest()):
            return has_cti([space.get_oracle(problem, sample, _STRATEGY.sizes.ground_limits[0])], (), target)
    return None


def try_enumeration(run: InferenceRun) -> Synthesised | None:
    """If there are few reachable states, prove that their disjunction is inductive."""
    run.on_status("looking at each state")
    problem = run.small or run.problem
    if not (states := enumerate_states(problem)):
        return None
    pause(Cost.PROOF)
    model = GraphView(problem, run.checker)  # this proof neither uses nor yields lemmas
    every = model.whole.name_formula(disjunction([*states]), "States")
    proof = model.propose(replace(problem, typing=Typing({}, every.formula), plain=None), implied=True)
    plan = CellPlan((every.name,), assumptions=frozenset(problem.from_model), expanded=True)
    scope, steps = proof.scope, []
    by_next = scope.cite(plan, (), scope.list_definitions([problem.system.next]), is_action=True)
    for number, (state, successors) in enumerate(states.items(), 1):
        case = CellProof(
            scope.print_operand(successors),
            (scope.print_operand(state),),
            proof.outline.system.next,
            proof=by_next,
        )
        steps.append(case.as_step(str(number)))
    draft = join_steps(steps, [every.name], level=2)
    proof.graph.plans[CellKey(every.name, NEXT)] = replace(plan, draft=draft, effort=_STATES_EFFORT)
    found = try_proof(proof, Depth.FULL)
    return found and replace(found, states=len(states))


def try_own_predicates(run: InferenceRun) -> Synthesised | Inconclusive | None:
    """Select an invariant among the module's predicates."""
    pause(Cost.WRITTEN)
    run.on_status("trying the module's own predicates")
    problem, space = run.problem, run.get_small_space()
    if not (predicates := list_true_definitions(space.get_instances(problem))):
        return None
    own = next(filter(None, (extract_typing(problem.system, p, "") for p in predicates)), None)
    typed = 0 if own is None or own.formula in predicates else len(own.types)
    if own is not None and not problem.typing.name and 0 < typed < len(problem.system.variables):
        # The predicates state the other types in other words, so there is no circuit.
        pause(Cost.FALLBACK)
        return prove_with_predicates(run, replace(problem, typing=own), predicates, Depth.THOROUGH)
    if problem.typing.missing is None:
        with suppress(NotExplored, NotSearched):
            synthesis = Synthesis(problem, _STRATEGY, space=space, proved=run.shared.proved.lemmas)
            result = search_and_prove(run, synthesis)
            return None if result is None or is_open(result := complete(run, result)) else result
    return None
