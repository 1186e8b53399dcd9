"""The instances of a specification in which the check of vacuity looks for examples."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Final

from tlaverify.check.session.vacuity.axioms import without_axioms
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.meter import METER
from tlaverify.kernel.term import Apply, Kind, Num, Symbol, Term, builtin, ref
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Value, is_lazy
from tlaverify.models.states.constants import SIZES, small_instances
from tlaverify.models.states.constants.choose import MAX_EXAMPLE_WORK
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.verification_conditions import initiation

UNEXPLORED: Final = (NotExplored, OutOfSteps, DiagnosticError, RecursionError)
_LARGE_SIZES: Final = (4, 7)
"""``N > 3 * F`` needs four processes if one is faulty, and seven if two are."""
EVALUATION_STEPS: Final = 200_000
"""The evaluator's steps for a formula.  That suffices for the pairs of quorums among seven processes."""
_MAX_INITIAL_ITERATIONS: Final = 100_000


def list_modelled(system: TransitionSystem) -> Iterator[Instance]:
    """The instance with the constants of the TLC model and of ``--set``, if there is one.

    The model's replacements of definitions are left out, as the proof is about the module.
    """
    if isinstance(system, SystemWithExamples) and system.examples:
        yield from list_completed(system, system.examples)


def list_completed(system: TransitionSystem, given: Mapping[Symbol, Value]) -> Iterator[Instance]:
    """The instance with these constants, and small values for the others, if there is one."""
    with suppress(*UNEXPLORED):
        if not any(map(is_lazy, given.values())):  # no instance has an infinite constant
            yield from small_instances(system, SIZES[0], given, explores=False)


def list_small(system: TransitionSystem) -> Iterator[Instance]:
    """Instances of several sizes, in which no ASSUME is false."""
    has_some = False
    for size in (*SIZES, 1, *_LARGE_SIZES):
        began = METER.spent
        try:
            yield from small_instances(system, size, explores=False)
            has_some = True
        except UNEXPLORED:
            # A search that has reached its limit would take even longer for the next size.
            if METER.spent - began > MAX_EXAMPLE_WORK or (has_some and size in _LARGE_SIZES):
                break


def interpret_constants(instance: Instance) -> Interpretation:
    """The meanings of the instance's constants, for the evaluator."""
    given = {symbol: own for symbol, own in instance.replaced.items() if symbol.kind is Kind.CONSTANT}
    definitions = {**instance.system.definitions, **given}
    return Interpretation(instance.constants, definitions=definitions, steps=EVALUATION_STEPS, apart=True)


def satisfies_assumptions(instance: Instance) -> bool:
    """Whether all assumptions are known to be true, apart from the AXIOMs without constants."""
    system = instance.system
    needed = without_axioms(initiation(system, builtin("FALSE"))).hypotheses
    facts = (fact.hypothesis.statement for fact in system.assumptions if fact.hypothesis in needed)
    meaning = interpret_constants(instance)
    return all(truth(fact, meaning) is True for fact in facts if isinstance(fact, Term))


def has_initial_state(instance: Instance) -> bool | None:
    """None if the candidates for a state cannot all be tried."""
    with suppress(*UNEXPLORED), instance.allowing(_MAX_INITIAL_ITERATIONS):
        if next(instance.initial(), None) is not None:
            return True
        return None if instance.reach.cut else False
    return None


def may_need_large_constants(system: TransitionSystem, formulas: Iterable[Term]) -> bool:
    """Whether the formulas name a number that no small instance has.  Then these are no evidence."""
    parts = reached_subterms(formulas, system.own) if system.constants else ()
    return any(isinstance(part, Num) and part.value > max(SIZES) for part in parts)


def lacks_initial_state(system: TransitionSystem) -> bool:
    """Whether some small instance satisfies the assumptions, and all candidates for a state fail in each."""
    if may_need_large_constants(system, [system.init]):
        return False
    parts = [*reached_subterms([system.init], system.own)] if system.constants else []
    instances = [*filter(satisfies_assumptions, (*list_small(system), *list_modelled(system)))]
    # A threshold such as ``Cardinality(S) > 3 * F`` may need more than any small instance has.
    numbers = {ref(c) for i in instances for c, value in i.constants.items() if isinstance(value, int)}
    counts = any(isinstance(part, Apply) and part.op.name in ("Cardinality", "*", "^") for part in parts)
    if counts and not numbers.isdisjoint(parts):
        return False
    return bool(instances) and all(has_initial_state(instance) is False for instance in instances)
