"""The errors for states that cannot be explored."""

from __future__ import annotations

from enum import Enum

from tlaverify.evaluate.values import NoValue, Undecided
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Place


class OutOfSteps(Exception):
    """A search took more iterations than allowed."""


class Fault(Enum):
    """An error in the specification that would also stop TLC."""

    ASSERTION = "assertion"
    NO_VALUE = "no value"


class AssertionFailed(NoValue):
    """Generated code evaluated ``Assert(FALSE, message)``."""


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
