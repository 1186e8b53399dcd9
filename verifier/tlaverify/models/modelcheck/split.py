"""Split a property into the parts that single states and steps decide, and the rest."""

from collections.abc import Iterable, Iterator
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.term import Term, is_builtin
from tlaverify.models.modelcheck.machine_closure import is_fair_only_to_actions_of_next
from tlaverify.models.modelcheck.temporal import (
    Ltl,
    StepAtom,
    count_strong_fairness,
    normal_form,
    operands,
    under,
)
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import CONSTANT_PROPERTY, MUCH_FAIRNESS, NESTED_ACTION, NotExplored
from tlaverify.models.systems.unfold import unfold_head

_MAX_STRONG_FAIRNESS_IN_TLC: Final = 30
"""Each SF doubles the cases of TLC's normal form, which it counts in a signed integer of 32 bits."""


class SplitProperty(Struct):
    """The conjuncts of a property.

    initial  the predicates about the initial states.
    always   the predicates and actions that all states or steps must satisfy.
    rest     the formulas that only a whole fair behaviour can violate.
    tentative  the safety parts of ``rest``.  A trace violates them only if it has a fair continuation.
    """

    initial: list[StepAtom] = field(default_factory=list)
    always: list[StepAtom] = field(default_factory=list)
    rest: list[Ltl] = field(default_factory=list)
    tentative: SplitProperty | None = None

    def add(self, formula: Ltl) -> None:
        for part in operands(formula, "and"):
            if isinstance(part, StepAtom):
                self.initial.append(part)
            elif isinstance(body := under(part, "always"), StepAtom):
                self.always.append(body)
            else:
                self.rest.append(part)


def split_property(instance: Instance, formula: Term) -> SplitProperty:
    """Sort the conjuncts.  Raises NotExplored.

    A finite behaviour may have no fair continuation.  TLC reports it anyway if a conjunct is written as a
    safety property; otherwise, as for ``~<>P``, only a whole fair behaviour counts.
    """
    parts = SplitProperty()
    for conjunct in _conjuncts(instance, formula):
        whole = normal_form(instance, conjunct)
        if _has_bare_action(instance, whole):
            raise NotExplored("it has an action outside [][A]_v and <><<A>>_v")
        written_as_safety = isinstance(whole, StepAtom) or is_builtin(conjunct, "[]")
        if written_as_safety or is_fair_only_to_actions_of_next(instance):
            parts.add(whole)
        else:
            parts.rest.append(whole)
            parts.tentative = parts.tentative or SplitProperty()
            parts.tentative.add(whole)
    if any(_has_action_outside_limits(instance, part) for part in parts.rest):
        instance.note_departure(NESTED_ACTION)
    if parts.rest and not instance.reads(formula).now:
        instance.note_departure(CONSTANT_PROPERTY)
    if parts.rest and count_strong_fairness(instance, instance.system.fairness) > _MAX_STRONG_FAIRNESS_IN_TLC:
        instance.note_departure(MUCH_FAIRNESS)
    return parts


def _conjuncts(instance: Instance, formula: Term) -> Iterator[Term]:
    """The conjuncts as TLC finds them, through definitions; the temporal ones are unfolded."""
    inner = unfold_head(formula, instance.own_definitions)
    if not instance.facts.temporal(formula):
        yield formula
    elif is_builtin(inner, "/\\"):
        for part in inner.args:
            yield from _conjuncts(instance, part)
    else:
        yield inner


def _has_bare_action(instance: Instance, formula: Ltl) -> bool:
    """Whether an action stands outside ``[]`` and ``<>``.  It would be about the first step only."""
    if isinstance(formula, StepAtom):
        return bool(instance.reads(formula.term).after)
    return formula.op in ("and", "or") and any(_has_bare_action(instance, part) for part in formula.args)


def _has_action_outside_limits(instance: Instance, formula: Ltl) -> bool:
    """Whether an action stands elsewhere than under ``[]<>`` or ``<>[]``."""
    if isinstance(formula, StepAtom):
        return bool(instance.reads(formula.term).after)
    if formula.op in ("always", "eventually"):
        # The normal form distributes: the negation of WF becomes <>([]ENABLED A /\ []~A).
        inner, junction = ("eventually", "or") if formula.op == "always" else ("always", "and")
        if all(under(part, inner) for part in operands(formula.args[0], junction)):
            return False
    return any(_has_action_outside_limits(instance, part) for part in formula.args)


def state_predicates(instance: Instance, formulas: Iterable[Ltl]) -> Iterator[StepAtom]:
    """The state predicates in the formulas, except the costly ENABLED of fairness conditions."""
    for formula in formulas:
        if not isinstance(formula, StepAtom):
            yield from state_predicates(instance, formula.args)
        elif not instance.reads(formula.term).after and not is_builtin(formula.term, "ENABLED"):
            yield formula
