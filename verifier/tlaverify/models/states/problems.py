"""The errors for states that cannot be explored."""

from enum import Enum
from typing import Final

from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.models.evaluate.values import NoValue, Undecided, Unlisted

# What an exploration has done although TLC stops with an error there.  ``docs/from-tlc.md`` has the table.
UNBOUNDED: Final = "TLC cannot evaluate a quantifier or CHOOSE without a set"
INFINITE: Final = "TLC cannot enumerate an infinite set"
REORDERED: Final = "TLC cannot read a variable before a conjunct of the form x' = e gives it a value"
LEVEL_DOMAIN: Final = 'TLC may evaluate TLCGet("level") only once in a set that reads no variable'
MIXED: Final = "TLC cannot build a set of values of different kinds, such as numbers and strings"
OVERFLOW: Final = "TLC cannot handle numbers that need more than 32 bits"
NESTED_ACTION: Final = "TLC cannot check a liveness property with an action outside []<> and <>[]"
CONSTANT_PROPERTY: Final = "TLC may refuse a liveness property that mentions no variable"
MUCH_FAIRNESS: Final = "TLC cannot check liveness under more than 30 strong fairness conditions"
# Where TLC may have another value.
SAMPLED: Final = "a random choice has too many outcomes, so only some were tried"
COUNTED: Final = "TLC may count more witnesses of _POSSIBLE, because it generates some steps several times"
PRINTED: Final = "the text of a set or function may differ in TLC, which shows how it was built"
COUNTER: Final = "a register that accumulates may differ in TLC, which evaluates some terms more often"
GENERATED: Final = "TLC may count more generated states, because it generates some steps several times"
JSON_NUMBER: Final = "TLC changes a number in JSON that is no integer of 32 bits; this exploration does not"
CAUSAL: Final = "CausalOrder may put concurrent entries in another order than TLC"
DATA_ORDER: Final = "TLC may read the data files in another order, and CHOOSE may then take another string"
# TLC has the same value, and warns.  A field may follow this text.
OUTSIDE_DOMAIN: Final = "an EXCEPT changes nothing, because its argument is outside the domain"

_WRONG_VALUES: Final = (KeyError, IndexError, TypeError, ValueError, AttributeError, ArithmeticError)
"""What Python raises if an operator is applied to values outside its domain."""
FAILURES = (Unlisted, *_WRONG_VALUES, RecursionError, MemoryError, NameError)
"""Exceptions that generated code raises for an undefined value or an untranslatable definition."""


class OutOfSteps(Exception):
    """A search took more iterations than allowed."""


class Fault(Enum):
    """An error in the specification that would also stop TLC.  The values are the words for it."""

    ASSERTION = "an assertion fails"
    NO_VALUE = "an expression has no value"


class AssertionFailed(NoValue):
    """Generated code evaluated ``Assert(FALSE, message)``."""


class Disputed(Unlisted):
    """TLA+ gives the term a value, but TLC has another or none.  So a model may not ask the evaluator."""


class OnlyInTlc(Unlisted):
    """The term has a value that only a run of TLC knows, such as its trace."""


class Unspecified(NoValue, Undecided):
    """A term such as ``Head(<<>>)``.  The evaluator may still find the value of a formula around it."""


class NotExplored(DiagnosticError):
    """The states cannot be explored: ``reason`` names the construct at ``place``.

    fault  the error of the specification; None if the cause may be a limit of this program.
    """

    def __init__(
        self, reason: str, place: Place | None = None, hints: tuple[str, ...] = (), fault: Fault | None = None
    ) -> None:
        marks = () if place is None else (Annotation(place),)
        message = f"the states cannot be explored: {reason}"
        super().__init__([Diagnostic("not-listed", message, marks, hints=hints)])
        self.reason = reason
        self.place = place
        self.hints = hints
        self.fault = fault


UNDEFINED: Final = (Unlisted, *_WRONG_VALUES, RecursionError, NotImplementedError, NotExplored)
"""The exceptions for a formula without a value in a state."""
