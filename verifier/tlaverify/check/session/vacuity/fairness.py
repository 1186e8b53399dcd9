"""Look for a behaviour that satisfies the temporal conjuncts of a specification."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import TypeGuard

from tlaverify.check.session.vacuity.consistency import UNDECIDED, VACUOUS
from tlaverify.check.session.vacuity.finding import EXAMPLE_HINT, Vacuity
from tlaverify.check.session.vacuity.instances import (
    UNEXPLORED,
    list_modelled,
    may_need_large_constants,
    satisfies_assumptions,
)
from tlaverify.kernel.binders import forall
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Term, conjunction, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.modelcheck.fairness import COMPARED_STATES, FAIRNESS_HINT, FairnessDoubt, check_fairness
from tlaverify.models.modelcheck.machine_closure import is_only_fairness, looks_machine_closed
from tlaverify.models.modelcheck.resources import Resources
from tlaverify.models.modelcheck.results import FAIRNESS
from tlaverify.models.states.constants import SIZES, small_instances
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import is_fairness, universal_conjuncts


def with_first_state_restricted(system: TransitionSystem) -> TransitionSystem:
    r"""Add to the initial predicate what the temporal conjuncts say about the first state.

    ``Init /\ [][Next]_v /\ []P``  becomes  ``Init /\ P /\ [][Next]_v``.  Each of its initial states can be
    repeated forever, so ``[]P`` stays only if other temporal conjuncts may forbid that.
    """
    parts = [pair for formula in system.fairness for pair in universal_conjuncts(formula, system.definitions)]
    always = [forall(around, part.args[0]) for part, around in parts if _is_invariance(part, system)]
    if not always:
        return system
    fairness = () if len(always) == len(parts) else system.fairness
    return replace(system, init=conjunction([system.init, *always]), fairness=fairness)


def _is_invariance(formula: Term, system: TransitionSystem) -> TypeGuard[Apply]:
    return is_builtin(formula, "[]") and level_of(formula.args[0], system.definitions) <= Level.STATE


def check_behaviours(system: TransitionSystem, is_needed: bool, resources: Resources) -> Vacuity | None:
    """None if there is an example.  A doubt is evidence only if all sizes show it.

    is_needed  whether the proved property is more than safety.  Safety needs only some fair behaviour.
    """
    unset = Instance(system, {})
    if not system.fairness or looks_machine_closed(unset):
        return None
    # WF and SF exclude no finite behaviour, unless one of their actions leaves Next.
    must_find = is_needed or not is_only_fairness(unset)

    def check_instances(instances: Iterable[Instance]) -> Iterator[FairnessDoubt | None]:
        for instance in instances:
            with suppress(*UNEXPLORED):
                # An instance that an undecided ASSUME may exclude is neither an example nor evidence.
                if satisfies_assumptions(instance):
                    states = partial(_list_states, instance)
                    doubt = check_fairness(
                        instance, states, resources, is_needed=must_find, has_liveness=is_needed
                    )
                    if doubt is None or doubt.has_behaviour:
                        yield None
                    else:
                        yield doubt if is_needed or doubt.is_certain else replace(doubt, is_fatal=False)

    doubts = [*check_instances(_list_instances(system, SIZES))]
    if not doubts or None not in doubts:
        doubts += check_instances(list_modelled(system))
    if not doubts and must_find:
        reason = "there is no small instance in which to check the fairness"
        return Vacuity(UNDECIDED, FAIRNESS, (), reason, EXAMPLE_HINT)
    first = next(filter(None, doubts), None)
    if first is None or (None in doubts and not first.is_dead_end):
        return None
    # One process may never reach the action that Next lacks, so it cannot excuse a dead end.
    alone = () if first.is_dead_end else check_instances(_list_instances(system, (1,)))
    demands = [formula for formula in system.fairness if not is_fairness(formula, system.definitions)]
    if may_need_large_constants(system, demands):
        return Vacuity(UNDECIDED, FAIRNESS, (), f"in small instances, {first.reason}", EXAMPLE_HINT)
    if all(doubt and doubt.is_fatal for doubt in (*doubts, *alone)):
        return Vacuity(VACUOUS, FAIRNESS, (), f"in small instances, {first.reason}", FAIRNESS_HINT)
    return Vacuity(UNDECIDED, FAIRNESS, (), f"in some small instances, {first.reason}", FAIRNESS_HINT)


def _list_instances(system: TransitionSystem, sizes: Iterable[int]) -> Iterator[Instance]:
    for size in sizes:
        with suppress(*UNEXPLORED):
            yield small_instances(system, size)[0]


def _list_states(instance: Instance) -> Sequence[State]:
    return instance.explore(COMPARED_STATES).states
