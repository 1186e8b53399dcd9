"""The file of ``--trace``."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Final

from tlaverify.check.session.usage import UsageProblem
from tlaverify.induction.engine.trace import tracing
from tlaverify.kernel.writing import append_whole, write_atomically
lazy from tlaverify.search.invariance.search import list_traced_names

_SUFFIX: Final = ".jsonl"


@contextmanager
def record_trace(file: Path | None, without: Collection[str]) -> Iterator[None]:
    """Each line is written at once, so that a run that is killed leaves them all.  Raises UsageProblem."""
    for name in without:
        if name not in list_traced_names():
            raise UsageProblem(f"--without {name}: no such tactic", "--trace FILE records their names")
    if file is not None:
        if file.suffix.lower() != _SUFFIX:  # so a slip cannot overwrite a module
            raise UsageProblem(f"--trace {file}: unknown format", f"the name must end with {_SUFFIX}")
        with _explain_failure(file):
            write_atomically(file, b"")
    with tracing(partial(_append_line, file) if file else None, without):
        yield


def _append_line(file: Path, line: str) -> None:
    with _explain_failure(file):
        append_whole(file, f"{line}\n".encode())


@contextmanager
def _explain_failure(file: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise UsageProblem(f"--trace {file}: {error.strerror}", "name a file that can be written") from error
