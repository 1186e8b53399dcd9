"""Types and lemmas from ``infer``, as hints for the proof search of ``verify prove``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Kind, Term, conjunction, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import statement
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, has_cti
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import true_definitions
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.question import SafetyGoal, choose_typing, problem_of
from tlaverify.search.infer.samples.instances import Violated

_MAX_WORK_SHARE: Final = 0.2
"""Share of the work that ``verify infer`` would do."""


def types_of(system: TransitionSystem) -> tuple[Term, ...]:
    r"""``x \in S`` for each variable; with intervals also ``x \in Int``.  Empty if no types are found."""
    try:
        typing = choose_typing(system)
    except DiagnosticError:
        return ()
    wider = typing.wider(system.definitions)
    return tuple(dict.fromkeys((*conjuncts(typing.formula), *conjuncts(wider.formula))))


def lemmas_for(system: TransitionSystem, always: Sequence[Term]) -> Iterator[Term]:
    """Yield lemmas that make ``always`` inductive in small instances. It may contain actions."""
    try:
        problem = _problem(system, always)
        found = None if problem is None else Synthesis(problem, STRATEGIES["general"], _MAX_WORK_SHARE).run()
    except (DiagnosticError, Violated):
        return
    if isinstance(found, LemmaProposal):
        yield from (statement(lemma, system.module.scope.names) for lemma in found.lemmas)


def definitions_for(system: TransitionSystem, always: Sequence[Term]) -> tuple[Term, ...]:
    """Like ``lemmas_for``, with predicates that the module defines; the type invariant is the first."""
    try:
        if (problem := _problem(system, always)) is None:
            return ()
        strategy = STRATEGIES["own-predicates"]
        space = SynthesisSpace(problem, strategy)
        defined, synthesis = (
            true_definitions(space.instances(problem)),
            Synthesis(problem, strategy, space=space),
        )
        inductive = {_extract_formula(x): x for x in synthesis.state.lemmas}
        if not isinstance(found := synthesis.run(proved=lambda _: True), LemmaProposal):
            return ()
    except (DiagnosticError, Violated):
        return ()
    lost = {_extract_formula(x) for x in synthesis.state.written} - inductive.keys()
    parts = {d: {d, *all_conjuncts(d, system.definitions)} for d in defined}
    every = [d for d in defined if lost.isdisjoint(parts[d])]
    needed = [d for d in every if not parts[d].isdisjoint(map(_extract_formula, found.lemmas))]
    typing = problem.typing
    types = next((ref(s) for s in system.own if s.name == typing.name), typing.formula)
    for chosen in (needed, every):
        lemmas = [x for term, x in inductive.items() if any(term in parts[d] for d in chosen)]
        if not any(has_cti(synthesis.oracles, lemmas, x) for x in (None, *lemmas)):
            return types, *chosen
    return ()


def _extract_formula(written: Lemma) -> Term:
    return written.literals[0].atom.term


def _problem(system: TransitionSystem, always: Sequence[Term]) -> Problem | None:
    """Returns None if a formula mentions a symbol declared in a proof. Raises DiagnosticError."""
    mentioned = {s for s in symbols_in(conjunction(always)) if s.kind not in (Kind.BOUND, Kind.BUILTIN)}
    if mentioned - {*system.constants, *system.variables, *system.definitions}:
        return None
    actions = [a for a in always if mentions_next(a, system.definitions)]
    goal = SafetyGoal(conjunction([p for p in always if p not in actions]), "")
    return replace(problem_of(system, goal, choose_typing(system)), steps=tuple(actions))
