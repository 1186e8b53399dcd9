"""The value of a term in an interpretation, according to the semantics of TLA+.

Sources: L. Lamport, "Specifying Systems", chapters 16 (constant operators) and 17.2 (priming, levels); the
standard modules, chapter 18.  Where these do not determine a value, it is ``Undefined``.  The evaluator also
returns Undefined if it cannot find the value, because of an infinite set or the budget.  The answers TRUE and
FALSE are always correct.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Lambda, Num, Symbol, Term
from tlaverify.models.evaluate.frames import Frame
from tlaverify.models.evaluate.machine import Implementation, Machine, as_truth
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, Model, Order, Undefined, Value, pairs
from tlaverify.models.evaluate.work import OutOfFuel, Work

Operator = Callable[[tuple[Value, ...]], Value | Undefined]


class Interpretation(Struct, frozen=True):
    """The interpretation of the symbols in a term.

    constants    the values of declared constants; for an operator, a closed Lambda or a function of values.
    state        the values of variables and NEW STATE symbols in the first state.
    next_state   their values in the second state, for primed variables; None if there is none.
    definitions  the definitions of DEFINED symbols.
    descending   whether CHOOSE takes the last value of a finite set, not the first.  Comparing both shows
                 whether a result depends on the choice.
    steps        the limit on elementary steps; it does not depend on time.
    witnesses    values to try for quantifiers over sets that cannot be enumerated.  They can only decide
                 results that would otherwise be Undefined.
    bound        the values of the term's free variables.
    order        the order of values in which CHOOSE tries them.
    apart        whether values of different kinds are different.  TLA+ does not determine this, but it is
                 consistent.
    overrides    the operators that a model computes as TLC does.  Where one has no result, its definition
                 applies if it is given.
    first_arm    whether CASE takes the first arm that applies, as in TLC.
    fills_gaps   whether a function has the value ``NO_VALUE`` outside its domain.  That, too, is consistent.
    """

    constants: Mapping[Symbol, Value | Lambda | Operator] = field(default_factory=dict)
    state: Mapping[Symbol, Value] = field(default_factory=dict)
    next_state: Mapping[Symbol, Value] | None = None
    definitions: Definitions = field(default_factory=dict)
    descending: bool = False
    steps: int = 2_000_000
    witnesses: tuple[Value, ...] = ()
    bound: Mapping[Symbol, Value] = field(default_factory=dict)
    order: Order = ORDER
    apart: bool = False
    overrides: Mapping[Symbol, Implementation] = field(default_factory=dict)
    first_arm: bool = False
    fills_gaps: bool = False


_SMALL_INTEGERS: Final = (0, 1, -1, 2, -2, 3, 4, 5)
OUT_OF_STEPS: Final = Undefined("the evaluation's step budget")
"""The value of a term whose evaluation takes too many steps."""


def evaluate(term: Term, interpretation: Interpretation) -> Value | Undefined:
    """The value of ``term`` in ``interpretation``; its level must be constant, state or action.

    Undefined if TLA+ does not determine the value, if a symbol has no interpretation, or if the budget is
    used up.
    """
    machine, frame = set_up_machine(term, interpretation)
    try:
        value = machine.value(term, dict(interpretation.bound), frame)
    except OutOfFuel:
        value = OUT_OF_STEPS
    except RecursionError:
        value = Undefined("nested too deeply to be evaluated")
    charge(Operation.EVALUATION, interpretation.steps - max(machine.work.steps, 0) + len(machine.work.models))
    return value


def set_up_machine(term: Term, interpretation: Interpretation) -> tuple[Machine, Frame]:
    """The evaluator for the term and its parts, and the first state."""
    values = _candidate_values(interpretation)
    work = Work(
        steps=interpretation.steps,
        ints=_integers(term, values),
        models=values,
        witnesses=interpretation.witnesses,
        apart=interpretation.apart,
        order=interpretation.order,
    )
    following = None if interpretation.next_state is None else Frame(dict(interpretation.next_state), None)
    return Machine(interpretation, work), Frame(dict(interpretation.state), following)


def truth(term: Term, interpretation: Interpretation) -> bool | Undefined:
    """The truth value of a formula; Undefined if the value is not Boolean."""
    return as_truth(evaluate(term, interpretation))


def _atoms(value: Value, out: dict[Value, None]) -> None:
    """Collect the value and all values inside it."""
    if len(out) > 400:
        return
    out[value] = None
    if isinstance(value, frozenset):
        for e in ORDER.sorted(value):
            _atoms(e, out)
    elif isinstance(value, FiniteFunction):
        for k, v in pairs(value).items():
            _atoms(k, out)
            _atoms(v, out)


def _candidate_values(interpretation: Interpretation) -> tuple[Value, ...]:
    """Candidate values: those in the interpretation, a few small numbers, and one fresh value."""
    out: dict[Value, None] = {}
    state, following = interpretation.state, interpretation.next_state or {}
    for group in (interpretation.constants, state, following, interpretation.bound):
        for value in group.values():
            if isinstance(value, Value):
                _atoms(value, out)
    for n in _SMALL_INTEGERS:
        out[n] = None
    out[Model("choice!0")] = None
    return tuple(out)


def _integers(term: Term, values: Iterable[Value]) -> tuple[int, ...]:
    found = set(_SMALL_INTEGERS)
    for t in subterms(term):
        if isinstance(t, Num):
            found |= {t.value - 1, t.value, t.value + 1}
    for v in values:
        if isinstance(v, int):
            found |= {v - 1, v, v + 1}
    return tuple(sorted(found, key=lambda n: (abs(n), n < 0))[:60])
