"""What a question about a TLC model asks for, even if its module cannot be read."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.models.states.tlc.find import configurations_of, load_configuration


def configured_checks(file: Path, configuration: Path | None, *sections: str) -> list[str]:
    """The invariants of the module's configuration, and the names in more ``sections``; else the file."""
    with suppress(DiagnosticError, OSError):
        if found := configuration or next(configurations_of(file), None):
            read = load_configuration(found)[0]
            return [name for part in ("invariants", *sections) for name in read.named(part)] or [str(file)]
    return [str(file)]
