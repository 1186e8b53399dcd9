"""Propose other types if the type invariant is not inductive.

Types that are read off the states of small instances may be too narrow.  One such type makes the proof of the
whole type invariant fail, although the property may not need it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Binder, Bound, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.models.systems.houdini import houdini
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.graph.builder import CellBuilder
from tlaverify.search.graph.cells import INIT, CellKey, CellPlan
from tlaverify.search.graph.graph import ProofGraph, Role
from tlaverify.search.graph.prover import CellProver
from tlaverify.search.infer.problem.dependencies import get_dependencies
from tlaverify.search.infer.problem.fresh_names import pick_unused_name
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.problem.types import Typing, extract_typing
from tlaverify.search.invariance.proof import GraphView, InvariantProof


def find_unpreserved(model: GraphView, problem: Problem, facts: Sequence[Term]) -> list[Term]:
    """Some facts that keep the conjunction of all from being inductive; none if it is proved inductive."""
    whole, system = conjunction(facts), problem.system
    stated = extract_typing(system, whole, "")  # the facts about operators need the types
    related = problem.related or (problem.goal,)  # they determine the large helpers
    problem = replace(
        problem,
        goal=whole,
        typing=Typing(stated.types if stated else {}, whole),
        plain=None,
        steps=(),
        related=related,
    )
    failed = model.propose(problem).find_failure(Depth.BRIEF, locate=True)
    if failed is None:
        return []
    graph, types = ProofGraph(system), model.whole.name_formula(whole, "Types")
    parts = {fact: model.whole.name_formula(fact, "Types") for fact in facts}
    for conjunct in (types, *parts.values()):
        graph.propose(conjunct, Role.TYPES)
    builder = CellBuilder(problem, graph, model.prover.trials.path.stem, model.prover.operators)
    premises = () if failed.column == INIT else (types.name,)
    plan = CellPlan(premises, assumptions=frozenset(problem.from_model))
    likely = list(facts)
    if failed.column > INIT:
        assigned = get_dependencies(system).assigned[system.actions[failed.column - 1].closed]
        likely = [fact for fact in facts if assigned & {*variables_in(fact, system.definitions)}] or likely
    prover = CellProver(model.prover.trials)  # no proof should reuse these plans, which cite all assumptions
    for suspects in (likely, facts):
        keys = {fact: CellKey(parts[fact].name, failed.column) for fact in suspects}
        graph.plans.update(dict.fromkeys(keys.values(), plan))
        if prover.prove_cells(builder, Depth.GLANCE, exhaustive=True):
            return [fact for fact, key in keys.items() if key not in graph.proved]
    return likely[-1:]  # each is provable alone, so the conjunction is too large


def propose_weaker_types(model: GraphView, proof: InvariantProof) -> Iterator[Typing]:
    """Type invariants for a proof whose own has failed: none, the needed types, and the inductive ones."""
    problem = proof.problem
    if extract_typing(problem.system, problem.goal, "") is not None and problem.typing.name != problem.name:
        yield problem.typing.restrict(())  # the goal states the types that it needs
    if needed := keep_needed_types(proof):
        yield needed
    others = [key for key in proof.graph.list_open_cells() if key.conjunct != proof.types.name]
    # What fails with these types would fail with weaker ones, too.
    if any(key in proof.graph.failures for key in others):
        return
    if proof.types != proof.target and not model.prover.prove_cells(proof, Depth.THOROUGH, others):
        yield _keep_inductive_types(model, problem)


def keep_needed_types(proof: InvariantProof) -> Typing | None:
    """The types of the variables that the goal and the lemmas mention; None if those are all or none."""
    problem = proof.problem
    stated = conjunction([c.formula for c in (proof.target, *proof.lemmas.values(), *proof.step_goals)])
    typing = problem.typing.restrict(variables_in(stated, problem.system.definitions))
    return typing if 0 < len(typing.types) < len(problem.typing.types) else None


def _keep_inductive_types(model: GraphView, problem: Problem) -> Typing:
    """Nat becomes Int, and of a type that still fails, only the domain of a function stays."""
    typing = problem.typing
    wider = typing.widen(problem.system.definitions, below=True).types
    chains = [[fact] for fact in typing.frozen]
    for variable, type_ in typing.types.items():
        memberships = [builtin("\\in", ref(variable), own) for own in (type_, wider[variable])]
        chains.append([*memberships, *_state_domains(problem, {variable: type_})])

    def list_strongest(kept: list[Term]) -> list[Term]:
        remaining = ([fact for fact in chain if fact in kept] for chain in chains)
        return [chain[0] for chain in remaining if chain]

    facts = [fact for chain in chains for fact in chain]
    inductive = houdini(facts, lambda kept: find_unpreserved(model, problem, list_strongest(kept)))
    formula = conjunction(list_strongest(inductive))
    found = extract_typing(problem.system, formula, "")
    return Typing(found.types if found else {}, formula)


def _state_domains(problem: Problem, types: Mapping[Symbol, Term]) -> Iterator[Term]:
    r"""``f = [x \in S |-> f[x]]`` for ``f \in [S -> T]``."""
    for variable, type_ in types.items():
        found = unfold_head(type_, problem.system.definitions)
        if is_builtin(found, "[->]"):
            argument = fresh(pick_unused_name("x", problem.system.module.scope.names))
            value = builtin("APPLY", ref(variable), ref(argument))
            yield builtin("=", ref(variable), bind(Binder.FUNCTION, (Bound(argument, found.args[0]),), value))
