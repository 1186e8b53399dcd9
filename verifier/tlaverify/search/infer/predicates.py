"""Types and lemmas from ``infer``, as hints for the proof search of ``verify prove``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.question.goals import SafetyGoal, choose_typing, make_problem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Kind, Term, conjunction, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.models.traces.trace import Violated
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, has_cti
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_true_definitions

_MAX_WORK_SHARE: Final = 0.2
"""Share of the work that ``verify infer`` would do.  The other strategies need time, too."""


def infer_types(system: TransitionSystem) -> tuple[Term, ...]:
    r"""``x \in S`` for each variable; with intervals also ``x \in Int``.  Empty if no types are found."""
    try:
        typing = choose_typing(system)
    except DiagnosticError:
        return ()
    wider = typing.widen(system.definitions)
    return tuple(dict.fromkeys((*conjuncts(typing.formula), *conjuncts(wider.formula))))


def infer_lemmas(system: TransitionSystem, always: Sequence[Term]) -> Iterator[Term]:
    """Yield lemmas that make ``always`` inductive in small instances. It may contain actions."""
    try:
        problem = _make_problem(system, always)
        found = None if problem is None else Synthesis(problem, STRATEGIES["general"], _MAX_WORK_SHARE).run()
    except (DiagnosticError, Violated):
        return
    if isinstance(found, LemmaProposal):
        yield from (state_lemma(lemma, system.module.scope.names) for lemma in found.lemmas)


def select_definitions(system: TransitionSystem, always: Sequence[Term]) -> tuple[Term, ...]:
    """Like ``infer_lemmas``, with predicates that the module defines; the type invariant is the first."""
    try:
        if (problem := _make_problem(system, always)) is None:
            return ()
        strategy = STRATEGIES["own-predicates"]
        space = SynthesisSpace(problem, strategy)
        defined, synthesis = (
            list_true_definitions(space.get_instances(problem)),
            Synthesis(problem, strategy, space=space),
        )
        inductive = {_extract_formula(x): x for x in synthesis.state.lemmas}
        if not isinstance(found := synthesis.find_candidate(), LemmaProposal):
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


def _make_problem(system: TransitionSystem, always: Sequence[Term]) -> Problem | None:
    """Returns None if a formula mentions a symbol declared in a proof. Raises DiagnosticError."""
    mentioned = {s for s in symbols_in(conjunction(always)) if s.kind not in (Kind.BOUND, Kind.BUILTIN)}
    if mentioned - {*system.constants, *system.variables, *system.definitions}:
        return None
    actions = [a for a in always if mentions_next(a, system.definitions)]
    goal = SafetyGoal(conjunction([p for p in always if p not in actions]), "")
    return replace(make_problem(system, goal, choose_typing(system)), steps=tuple(actions))
