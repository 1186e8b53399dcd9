"""Propose other types if the type invariant is not inductive.

Types that are read off the states of small instances may be too narrow.  One such type makes the proof of the
whole type invariant fail, although the property may not need it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial

from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, build_typing, extract_typing
from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Binder, Bound, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.invariance.candidates import CandidateChains, propose_types, select_inductive
from tlaverify.search.invariance.proof import InvariantProof
from tlaverify.search.invariance.proposal import Aim, Feedback, Proposal, Proposals


def propose_weaker_types(failure: Feedback) -> Proposals[list[Feedback]]:
    """Repeat a proposal whose types have failed: with no types, the needed ones, and the inductive ones.

    Returns the feedback for each.  Only the last one may hold.
    """
    proof, problem = failure.proof, failure.proof.problem
    states_types = extract_typing(problem.system, problem.goal, "") is not None
    without_types = (
        problem.typing.restrict(()) if states_types and problem.typing.name != problem.name else None
    )
    answers: list[Feedback] = []
    for typing in filter(None, (without_types, keep_needed_types(proof))):
        answers.append((yield replace_types(failure.proposal, typing)))
        if answers[-1].holds:
            return answers

    # What fails with these types would fail with weaker ones, too.
    others = (key for key in proof.graph.list_open_cells() if key.conjunct != proof.types.name)
    if proof.types == proof.target or any(key in proof.graph.failures for key in others):
        return answers
    rest = yield replace(failure.again, depth=Depth.THOROUGH, aim=Aim.TRIAL_WITHOUT_TYPES, exhaustive=False)
    if rest.holds:
        inductive = yield from _select_inductive_types(problem)
        answers.append((yield replace_types(failure.proposal, inductive)))
    return answers


def replace_types(proposal: Proposal, typing: Typing) -> Proposal:
    return replace(proposal, problem=replace(proposal.problem, typing=typing), continues=None)


def keep_needed_types(proof: InvariantProof) -> Typing | None:
    """The types of the variables that the goal and the lemmas mention; None if those are all or none."""
    problem = proof.problem
    stated = conjunction([c.formula for c in (proof.target, *proof.lemmas.values(), *proof.step_goals)])
    typing = problem.typing.restrict(variables_in(stated, problem.system.definitions))
    return typing if 0 < len(typing.types) < len(problem.typing.types) else None


def _select_inductive_types(problem: Problem) -> Proposals[Typing]:
    """Nat becomes Int, and of a type that still fails, only the domain of a function stays."""
    typing = problem.typing
    wider = typing.widen(problem.system.definitions, below=True).types
    chains = [[fact] for fact in typing.frozen]
    for variable, type_ in typing.types.items():
        memberships = [builtin("\\in", ref(variable), own) for own in (type_, wider[variable])]
        chains.append([*memberships, *_state_domains(problem, {variable: type_})])
    candidates = CandidateChains(chains)
    yield from select_inductive(candidates, partial(propose_types, problem))
    return build_typing(problem.system, conjunction(candidates.choose() or ()))


def _state_domains(problem: Problem, types: Mapping[Symbol, Term]) -> Iterator[Term]:
    r"""``f = [x \in S |-> f[x]]`` for ``f \in [S -> T]``."""
    for variable, type_ in types.items():
        found = unfold_head(type_, problem.system.definitions)
        if is_builtin(found, "[->]"):
            argument = fresh(pick_unused_name("x", problem.system.module.scope.names))
            value = builtin("APPLY", ref(variable), ref(argument))
            yield builtin("=", ref(variable), bind(Binder.FUNCTION, (Bound(argument, found.args[0]),), value))
