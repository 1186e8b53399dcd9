"""The obligations for the inductiveness of a state predicate.

Source: L. Lamport, "The Temporal Logic of Actions", rule INV1: ``Init => I`` and ``I /\\ [Next]_v => I'``
imply ``Init /\\ [][Next]_v => []I``.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence, Set
from dataclasses import replace

from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.term import Kind, Symbol, Term, builtin, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.system import Action, TransitionSystem


def induction(
    system: TransitionSystem, invariant: Term, given: Sequence[Term] = (), visible: Set[Symbol] | None = None
) -> tuple[Obligation, ...]:
    """The obligations for ``invariant`` to be inductive: Init implies it, and every step preserves it.

    given    known invariants; they may be assumed in the first state of a step.
    visible  the definitions that may be expanded; None for all.
    """
    steps = (consecution(system, a, invariant, given, visible) for a in system.actions)
    stutter = stuttering_consecution(system, invariant, given, visible)
    return _with_unique_ids((initiation(system, invariant, visible), *steps, stutter))


def initiation(system: TransitionSystem, invariant: Term, visible: Set[Symbol] | None = None) -> Obligation:
    """``Init => I``."""
    return _obligation(
        system, step="Init", place=system.place, new=(), facts=(system.init,), goal=invariant, visible=visible
    )


def implication(system: TransitionSystem, premise: Term, conclusion: Term) -> Obligation:
    """``P => Q`` for two state predicates."""
    return _obligation(
        system,
        step="implication",
        place=system.place,
        new=(),
        facts=(premise,),
        goal=conclusion,
        visible=None,
    )


def consecution(
    system: TransitionSystem,
    action: Action,
    invariant: Term,
    given: Sequence[Term] = (),
    visible: Set[Symbol] | None = None,
) -> Obligation:
    """``I /\\ A(b) => I'`` for a new constant b: the action's parameters are declared, with their domains."""
    scope = f"{system.module.name}!{system.name}!{action.name}"
    declared: dict[Symbol, Term] = {}
    domains: list[Term] = []
    for bound in action.parameters:
        constant = ref(Symbol(bound.symbol.name, Kind.CONSTANT, scope=scope))
        if bound.domain is not None:
            domains.append(builtin("\\in", constant, substitute(bound.domain, declared)))
        declared[bound.symbol] = constant
    formula = substitute(action.formula, declared)
    new = tuple(Symbol(b.symbol.name, Kind.CONSTANT, scope=scope) for b in action.parameters)
    facts = (*domains, invariant, *given, formula)
    goal = builtin("'", invariant)
    return _obligation(
        system, step=action.name, place=action.place, new=new, facts=facts, goal=goal, visible=visible
    )


def stuttering_consecution(
    system: TransitionSystem, invariant: Term, given: Sequence[Term] = (), visible: Set[Symbol] | None = None
) -> Obligation:
    """``I /\\ UNCHANGED v => I'``.  It fails if the subscript v lacks a variable that I mentions."""
    facts = (invariant, *given, builtin("UNCHANGED", system.subscript))
    goal = builtin("'", invariant)
    return _obligation(
        system, step="stuttering", place=system.place, new=(), facts=facts, goal=goal, visible=visible
    )


def _obligation(
    system: TransitionSystem,
    step: str,
    place: Place,
    new: tuple[Symbol, ...],
    facts: Iterable[Term],
    goal: Term,
    visible: Set[Symbol] | None,
) -> Obligation:
    definitions = system.definitions
    own = tuple(dict.fromkeys(facts))
    assumptions = (f.hypothesis for f in system.assumptions)
    hypotheses = (*assumptions, *(assume(f, definitions, "", place) for f in own))
    name = f"{system.module.name}!{system.name}!{step}"
    return Obligation(
        id=f"{name}/goal",
        step=name,
        kind="goal",
        place=place,
        declared=(*system.module.scope.declared, *new),
        hypotheses=hypotheses,
        goal=goal,
        definitions=definitions,
        visible=frozenset(definitions if visible is None else visible),
        rests_on=tuple(dict.fromkeys(r for f in system.assumptions for r in f.rests)),
        level=max(level_of(t, definitions) for t in (goal, *own)),
    )


def _with_unique_ids(obligations: Iterable[Obligation]) -> tuple[Obligation, ...]:
    """Number the ids of actions that have the same name."""
    seen: Counter[str] = Counter()
    out = []
    for o in obligations:
        seen[o.step] += 1
        step = o.step if seen[o.step] == 1 else f"{o.step}#{seen[o.step]}"
        out.append(replace(o, id=f"{step}/{o.kind}", step=step))
    return tuple(out)
