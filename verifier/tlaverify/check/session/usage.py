"""Mistakes in the user's request."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError


class UsageProblem(DiagnosticError):
    """A wrong flag, selector, environment variable or configuration: exit code 2 of a command."""

    def __init__(self, message: str, *hints: str, code: str = "usage") -> None:
        super().__init__([Diagnostic(code, message, hints=tuple(filter(None, hints)))])


@contextmanager
def usage_problems() -> Iterator[None]:
    """Report a ValueError of the scheduler as a mistake of the user."""
    try:
        yield
    except ValueError as error:
        raise UsageProblem(str(error)) from None


@contextmanager
def writing(file: Path, hint: str = "") -> Iterator[None]:
    """Report an OSError as a file that cannot be written."""
    try:
        yield
    except OSError as problem:
        raise UsageProblem(f"cannot write {file}: {problem.strerror or problem}", hint) from None
