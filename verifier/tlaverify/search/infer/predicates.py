"""Types and lemmas from ``infer``, as hints for the proof search of ``verify prove``."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from typing import Final

from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.question.goals import SafetyGoal, choose_typing, make_problem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Kind,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.models.traces.trace import Violated
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, has_cti
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.infer.mining.by_label import guess_types_by_label
from tlaverify.search.infer.mining.mine import WALK_SHARE, Mine
from tlaverify.search.infer.mining.oracles import SplicingOracle
from tlaverify.search.infer.mining.support import OutOfTime, Supply, SupportSearch

_MAX_WORK_SHARE: Final = 0.2
"""Share of the work that ``verify infer`` would do.  The other strategies need time, too."""
_MAX_LABELLED: Final = 12
"""Each guess costs a query in each round of the selection."""
_SELECTION_SECONDS: Final = 1.0
"""The nominal seconds for mining in one system.  One or two lemmas fit into that."""


def infer_types(system: TransitionSystem) -> tuple[Term, ...]:
    r"""``x \in S`` for each variable; with intervals also ``x \in Int``.  Empty if no types are found."""
    try:
        typing = choose_typing(system)
    except DiagnosticError:
        return ()
    wider = typing.widen(system.definitions)
    return tuple(dict.fromkeys((*conjuncts(typing.formula), *conjuncts(wider.formula))))


def guess_domains(system: TransitionSystem, variables: Collection[Symbol]) -> tuple[Term, ...]:
    """``DOMAIN v = S`` for those of the variables that Init makes functions.  This needs no states."""
    definitions, found = system.definitions, []
    for part in all_conjuncts(system.init, definitions):
        if is_builtin_of(part, ("=", "\\in")) and part.args[0] in [*map(ref, variables)]:
            value = unfold_head(part.args[1], definitions)
            domain = value.args[0] if is_builtin(value, "[->]") else None
            if isinstance(value, Bind) and value.binder is Binder.FUNCTION and len(value.bounds) == 1:
                domain = value.bounds[0].domain
            if domain is not None:
                found.append(builtin("=", builtin("DOMAIN", part.args[0]), domain))
    return tuple(found)


def guess_invariants(system: TransitionSystem, always: Sequence[Term]) -> Iterator[tuple[Term, ...]]:
    """Groups of predicates that may make the state predicates ``always`` inductive, the cheapest first."""
    domains, goal = guess_domains(system, system.variables), conjunction(always)
    yield domains
    with suppress(DiagnosticError):
        if (problem := _make_problem(system, always)) is None or not (
            walks := gather_evidence(problem, WALK_SHARE)
        ):
            return
        mine, typing = Mine(walks, [goal], ()), problem.typing.formula
        if not mine.is_true(goal):
            return
        yield (types := tuple(conjuncts(typing)))
        if labelled := tuple(islice(guess_types_by_label(mine, typing), _MAX_LABELLED)):
            yield *domains, *labelled
            yield *types, *labelled
        search = SupportSearch(mine, SplicingOracle(mine))
        search.deadline = get_seconds_spent() + _SELECTION_SECONDS
        with suppress(OutOfTime):
            if support := search.find_support([goal], types, Supply.CLAUSES):
                yield *types, *list(support)[1:]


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
