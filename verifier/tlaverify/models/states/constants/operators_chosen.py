"""Choose definitions for constant operators that have none."""

from __future__ import annotations

from typing import Final

from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Num, Term, builtin, ref
from tlaverify.models.states.constants.modelled import SystemWithExamples, with_examples
from tlaverify.models.states.constants.sorts import sorts_of
from tlaverify.models.systems.system import TransitionSystem

_DEFAULT_BODIES: Final[dict[str, Term]] = {
    "Boolean": builtin("TRUE"),
    "integer": Num(1),
    "set": builtin("{}"),
}


def with_operators(system: TransitionSystem) -> TransitionSystem:
    """Add a simple definition for each constant operator without one.

    The value is TRUE for a predicate, 1 for a number, the empty set for a set, and else the first argument.
    """
    known = system if isinstance(system, SystemWithExamples) else with_examples(system)
    missing = [c for c in system.constants if c.arity and c not in known.operators]
    if not missing:
        return system
    sorts = sorts_of(system)
    made = {}
    for symbol in missing:
        params = tuple(placeholder(f"p{i}") for i in range(1, symbol.arity + 1))
        made[symbol] = Definition(symbol, params, _DEFAULT_BODIES.get(sorts.of(symbol).shape, ref(params[0])))
    return with_examples(known, operators={**known.operators, **made})
