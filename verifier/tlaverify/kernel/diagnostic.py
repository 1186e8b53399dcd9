"""The diagnostic type: every message to the user, whatever its source."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from tlaverify.kernel.picture import Picture
from tlaverify.kernel.sequent import Place

Severity = Literal["error", "warning", "note"]


@dataclass(frozen=True, slots=True)
class Annotation:
    """A place, with a short text below its carets."""

    place: Place
    label: str = ""


@dataclass(frozen=True, slots=True)
class Illustration:
    """The whole behaviour of which ``note`` is a summary.  A report with enough room shows it instead."""

    note: str
    picture: Picture


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """``error[code]: message``, with its places (the first is the primary one), notes and hints.

    ``code`` is one of the codes in ``kernel/codes.py``.
    """

    code: str
    message: str
    annotations: tuple[Annotation, ...] = ()
    severity: Severity = "error"
    notes: tuple[str, ...] = ()
    hints: tuple[str, ...] = ()
    illustration: Illustration | None = None


class DiagnosticError(Exception):
    """Raised if reading a module cannot continue; it carries the diagnostics for the user."""

    def __init__(self, diagnostics: Sequence[Diagnostic]) -> None:
        super().__init__(diagnostics[0].message if diagnostics else "")
        self.diagnostics = tuple(diagnostics)


def error_at(
    code: str, message: str, place: Place | None = None, label: str = "", hints: tuple[str, ...] = ()
) -> DiagnosticError:
    """An error with at most one place; the caller raises it."""
    marks = () if place is None else (Annotation(place, label),)
    return DiagnosticError([Diagnostic(code, message, marks, hints=hints)])


def warn_of(
    code: str, message: str, place: Place | None = None, note: str = "", hint: str = ""
) -> Diagnostic:
    """A warning with at most one place, one note and one hint."""
    marks = () if place is None else (Annotation(place),)
    return Diagnostic(code, message, marks, "warning", (note,) if note else (), hints=(hint,) if hint else ())
