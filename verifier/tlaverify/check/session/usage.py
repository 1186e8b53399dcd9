"""Mistakes in the user's request."""

import errno
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError

_OUT_OF_SPACE: Final[dict[int | None, str]] = {
    errno.ENOSPC: "the disk is full",
    errno.EDQUOT: "your quota of the disk is used up",
    errno.EFBIG: "the file is larger than the disk or ulimit -f allows",
}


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
        raise UsageProblem(
            f"cannot write {file}: {describe_failure(problem)}", "" if is_out_of_space(problem) else hint
        ) from None


def is_out_of_space(error: OSError) -> bool:
    return error.errno in _OUT_OF_SPACE


def describe_failure(error: OSError) -> str:
    """Why something could not be written."""
    return _OUT_OF_SPACE.get(error.errno) or error.strerror or str(error)
