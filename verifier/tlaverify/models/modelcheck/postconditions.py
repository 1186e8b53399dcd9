"""Evaluate a POSTCONDITION after a complete exploration.

It may read how often each ``_POSSIBLE`` predicate was witnessed: ``TLCGet("all:named")["s:_possible"][1]``.
"""

from collections.abc import Collection, Sequence

from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.values import function
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.results import Check
from tlaverify.models.modelcheck.step_tests import StepTest
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.states.problems import COUNTED, COUNTER, GENERATED, NotExplored


def postcondition_holds(
    space: StateSpace, formula: Term, possible: Sequence[Check], keys: Collection[int] | None
) -> bool:
    """Whether the formula is true.  Raises NotExplored if that is not known.

    keys  all reachable states; None if a reduction or an action constraint may hide steps.
    """
    instance = space.instance
    asks_tlc = any(symbol.name == "TLCGet" for symbol in symbols_under([formula], instance.definitions))
    counted = asks_tlc and bool(possible) and keys is not None
    if counted and keys is not None:
        with instance.run.without_effects():
            counts = function({check.name: _count_witnesses(space, check, keys) for check in possible})
        instance.run.registers["s:_possible"] = counts
    holds = instance.holds(formula)
    if counted:
        instance.note_departure(COUNTED)
    for doubt in (COUNTED, COUNTER, GENERATED):
        if doubt in instance.departures and not holds:
            raise NotExplored(doubt)
    return holds


def _count_witnesses(space: StateSpace, check: Check, keys: Collection[int]) -> int:
    """TLC tests a predicate on each state or step that it generates, also on those that it has seen."""
    assert check.formula is not None
    holds: StepTest = CachedTerm(space, check.formula).value
    steps = ((key, after) for key in keys for after in space.successors(key) if after in keys)
    if space.instance.reads(check.formula).after:
        return sum(holds(key, after) for key, after in steps)
    initial = (key for key in map(space.key, space.instance.all_initial()) if key in keys)
    return sum(holds(key, key) for key in initial) + sum(holds(after, after) for _, after in steps)
