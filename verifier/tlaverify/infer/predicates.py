"""State predicates that help to prove that something always holds, found as ``verify infer`` finds them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.infer.finder import Finder
from tlaverify.infer.instances import Violated
from tlaverify.infer.question import Goal, problem_of, typed
from tlaverify.infer.statement import statement
from tlaverify.infer.support import Argument
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Kind, Term, conjunction
from tlaverify.systems.system import TransitionSystem

_BUDGET: Final = 0.2
"""Share of the work that ``verify infer`` would do."""


def types_of(system: TransitionSystem) -> tuple[Term, ...]:
    r"""``x \in S`` for each variable; with intervals also ``x \in Int``.  Empty if no types are found."""
    try:
        typing = typed(system)
    except DiagnosticError:
        return ()
    wider = typing.wider(system.definitions)
    return tuple(dict.fromkeys((*conjuncts(typing.formula), *conjuncts(wider.formula))))


def lemmas_for(system: TransitionSystem, always: Sequence[Term]) -> Iterator[Term]:
    """Lemmas with which small instances preserve these state predicates, and only take steps that satisfy
    these actions.  Nothing if the search fails."""
    mentioned = {s for s in symbols_in(conjunction(always)) if s.kind not in (Kind.BOUND, Kind.BUILTIN)}
    if mentioned - {*system.constants, *system.variables, *system.definitions}:
        return  # a proof has declared these
    actions = [a for a in always if mentions_next(a, system.definitions)]
    goal = Goal(conjunction([p for p in always if p not in actions]), "")
    try:
        problem = replace(problem_of(system, goal, typed(system)), steps=tuple(actions))
        found = Finder(problem, budget=_BUDGET).run()
    except (DiagnosticError, Violated):
        return
    if isinstance(found, Argument):
        yield from (statement(lemma, system.module.scope.names) for lemma in found.lemmas)
