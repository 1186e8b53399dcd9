"""Mistakes in the user's request."""

from __future__ import annotations

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError


class UsageProblem(DiagnosticError):
    """A wrong flag, selector, environment variable or configuration: exit code 2 of a command."""

    def __init__(self, message: str, *hints: str, code: str = "usage") -> None:
        super().__init__([Diagnostic(code, message, hints=tuple(filter(None, hints)))])
