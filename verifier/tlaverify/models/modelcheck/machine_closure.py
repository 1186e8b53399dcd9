"""Recognise fairness conditions whose actions are parts of Next.

Source: L. Lamport, "Specifying Systems", section 8.9.2.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from tlaverify.kernel.binders import exists, open_bind
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.rewrite import canonical, conjuncts
from tlaverify.kernel.shapes import is_call, is_existential, is_universal
from tlaverify.kernel.term import Bound, Level, Symbol, Term, builtin, is_builtin_of
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.actions import disjuncts
from tlaverify.models.systems.patterns import bound_patterns
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.models.systems.unfold import is_fairness, unfold_head, universal_conjuncts

type _GroundCall = tuple[Symbol, Value]
"""An action's definition, and the tuple of its arguments."""
_MAX_ARGUMENTS: Final = 100


def may_need_fairness(formulas: Iterable[Term | None], system: TransitionSystem) -> bool:
    """Whether a property is more than a conjunction of state predicates, ``[]P`` and ``[][A]_v``."""

    def is_safety(formula: Term) -> bool:
        if level_of(formula, system.definitions) is not Level.TEMPORAL:
            return True
        inner = unfold_head(formula, system.definitions)
        if is_universal(inner):
            return is_safety(open_bind(bound_patterns(inner))[1])
        return is_builtin_of(inner, ("/\\", "[]")) and all(map(is_safety, inner.args))

    return not all(is_safety(formula) for formula in formulas if formula is not None)


def looks_machine_closed(instance: Instance) -> bool:
    """Whether all temporal conjuncts are WF and SF of actions that Next lists with the same arguments."""
    fairness = instance.system.fairness
    return not fairness or not any(list_doubtful(instance, fairness))


def list_doubtful(instance: Instance, formulas: Iterable[Term]) -> Iterator[tuple[Term, tuple[Bound, ...]]]:
    """The ``universal_conjuncts`` of the formulas that do not look machine closed."""
    system, definitions = instance.system, instance.own_definitions
    listed = {_closed_form(action, ()) for action in disjuncts(system.next, definitions, system.place)}

    def is_listed(action: Term, around: tuple[Bound, ...]) -> bool:
        if _closed_form(Action("", (), action, system.place), around) in listed:
            return True  # ``disjuncts`` would open this call, although it stays closed inside Next
        return all(_closed_form(a, around) in listed for a in disjuncts(action, definitions, system.place))

    def is_closed(action: Term, around: tuple[Bound, ...]) -> bool:
        if any(bound.domain and variables_in(bound.domain, definitions) for bound in around):
            return False  # fairness ranges over the set's first value, but Next over its present one
        if is_existential(action) and not is_listed(action, around):
            bounds, body = open_bind(bound_patterns(action))
            return is_closed(body, (*around, *bounds))
        # PlusCal writes WF_vars(pc[self] # "ncs" /\ p(self)).  A guard adds no steps.
        steps = [part for part in conjuncts(action) if mentions_next(part, definitions)]
        return is_listed(action, around) or (len(steps) == 1 and is_listed(steps[0], around))

    for formula in formulas:
        for part, around in universal_conjuncts(formula, definitions):
            if not (is_builtin_of(part, ("WF_", "SF_")) and is_closed(part.args[1], around)):
                yield part, around


def is_only_fairness(instance: Instance) -> bool:
    """Whether all temporal conjuncts of the specification are WF or SF, of any actions."""
    return all(is_fairness(formula, instance.own_definitions) for formula in instance.system.fairness)


def is_fair_only_to_actions_of_next(instance: Instance) -> bool:
    r"""Like ``looks_machine_closed``, but it also finds ``Go(1)`` in ``\E k \in 0..3 : Go(k)``."""
    system, definitions = instance.system, instance.own_definitions
    if looks_machine_closed(instance):
        return True
    listed: set[_GroundCall] = set()
    for action in disjuncts(system.next, definitions, system.place):
        listed.update(_ground_calls(instance, action.formula, action.parameters, {}) or ())
    doubtful = (formula for formula in system.fairness if any(list_doubtful(instance, [formula])))
    for part, around in (pair for formula in doubtful for pair in universal_conjuncts(formula, definitions)):
        if not is_builtin_of(part, ("WF_", "SF_")):
            return False
        for action in disjuncts(part.args[1], definitions, system.place):
            calls = _ground_calls(instance, action.formula, (*around, *action.parameters), {})
            if calls is None or not listed.issuperset(calls):
                return False
    return True


def _ground_calls(
    instance: Instance, action: Term, bounds: Sequence[Bound], values: dict[Symbol, Value]
) -> list[_GroundCall] | None:
    """The calls for all values of the bounds; None unless the action is a call with constant arguments."""
    if not is_call(action):
        return None
    # At the end, the arguments are evaluated as the only element of a set.
    domain = bounds[0].domain if bounds else builtin("{}", builtin("<<>>", *action.args))
    try:
        elements = None if domain is None else instance.constant_elements(domain, values, _MAX_ARGUMENTS)
    except NotExplored:
        return None
    if elements is None:
        return None
    if not bounds:
        return [(action.op, elements[0])]
    calls = []
    for element in elements:
        found = _ground_calls(instance, action, bounds[1:], {**values, bounds[0].symbol: element})
        if found is None:
            return None
        calls += found
    return calls


def action_name(action: Term) -> Symbol | Term:
    """The definition that the action calls, or else the action itself."""
    return action.op if is_call(action) else action


def _closed_form(action: Action, around: tuple[Bound, ...]) -> Term:
    """The action for some value of its parameters, and of those variables around it that it uses."""
    term = action.closed
    for bound in reversed(around):
        if bound.symbol in term.free:
            term = exists([bound], term)
    return canonical(term)
