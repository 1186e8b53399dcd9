"""The obligations for the inductiveness of a state predicate.

Source: L. Lamport, "The Temporal Logic of Actions", rule INV1: ``Init => I`` and ``I /\\ [Next]_v => I'``
imply ``Init /\\ [][Next]_v => []I``.
"""

from collections.abc import Iterable, Sequence

from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.term import Kind, Symbol, Term, builtin, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.system import Action, TransitionSystem


def initiation(system: TransitionSystem, invariant: Term) -> Obligation:
    """``Init => I``."""
    return _obligation(system, step="Init", place=system.place, facts=(system.init,), goal=invariant)


def implication(system: TransitionSystem, premise: Term, conclusion: Term) -> Obligation:
    """``P => Q`` for two state predicates."""
    return _obligation(system, step="implication", place=system.place, facts=(premise,), goal=conclusion)


def consecution(
    system: TransitionSystem, action: Action, invariant: Term, given: Sequence[Term] = ()
) -> Obligation:
    """``I /\\ A(b) => I'`` for a new constant b: the action's parameters are declared, with their domains.

    given  known invariants; they may be assumed in the first state of the step.
    """
    scope = f"{system.module.name}!{system.name}!{action.name}"
    declared: dict[Symbol, Term] = {}
    domains: list[Term] = []
    new = tuple(Symbol(b.symbol.name, Kind.CONSTANT, scope=scope) for b in action.parameters)
    for bound, constant in zip(action.parameters, map(ref, new), strict=True):
        if bound.domain is not None:
            domains.append(builtin("\\in", constant, substitute(bound.domain, declared)))
        declared[bound.symbol] = constant
    formula = substitute(action.formula, declared)
    facts = (*domains, invariant, *given, formula)
    goal = builtin("'", invariant)
    return _obligation(system, step=action.name, place=action.place, new=new, facts=facts, goal=goal)


def stuttering_consecution(
    system: TransitionSystem, invariant: Term, given: Sequence[Term] = ()
) -> Obligation:
    """``I /\\ UNCHANGED v => I'``.  It fails if the subscript v lacks a variable that I mentions."""
    facts = (invariant, *given, builtin("UNCHANGED", system.subscript))
    goal = builtin("'", invariant)
    return _obligation(system, step="stuttering", place=system.place, facts=facts, goal=goal)


def _obligation(
    system: TransitionSystem,
    step: str,
    place: Place,
    facts: Iterable[Term],
    goal: Term,
    new: tuple[Symbol, ...] = (),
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
        visible=frozenset(definitions),
        rests_on=tuple(dict.fromkeys(r for f in system.assumptions for r in f.rests)),
        level=max(level_of(t, definitions) for t in (goal, *own)),
    )
