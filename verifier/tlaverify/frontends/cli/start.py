"""The entry point of the installed ``verify``."""

import os
import sys
from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise
from pathlib import Path

from tlaverify.kernel.deep import more_recursion
from tlaverify.kernel.garbage import rarely_collected
from tlaverify.kernel.imports import defer_imports
lazy from tlaverify.frontends.cli.config import read_settings
lazy from tlaverify.frontends.cli.guard import run_guarded
lazy from tlaverify.frontends.cli.main import dispatch
lazy from tlaverify.frontends.cli.modes import MODES, resolve_mode
lazy from tlaverify.frontends.cli.quick import run_quickly
lazy from tlaverify.kernel.diagnostic import DiagnosticError
lazy from tlaverify.report.schemas import schema_name


def main() -> None:
    """Run the command line, and end the process with the exit code."""
    defer_imports()
    more_recursion()
    _open_streams()
    with rarely_collected():
        sys.exit(run(sys.argv[1:]))


def run(arguments: Sequence[str]) -> int:
    """Run a command and return its exit code.  It prints errors instead of raising them."""
    arguments = resolve_mode(_with_default_command(arguments))
    return run_guarded(lambda: _dispatch(arguments), lambda: _wanted_schema(arguments))


def _dispatch(arguments: Sequence[str]) -> int:
    arguments = _with_default_file(_with_checker(arguments))
    code = run_quickly(arguments)
    if code is not None:
        return code
    return dispatch(arguments)


def _with_default_command(arguments: Sequence[str]) -> Sequence[str]:
    """``verify Spec.tla`` means ``verify check Spec.tla``.

    No command has a dot, a slash or a ``!`` in its name.  A bare word stays a command, even if a folder has
    that name.
    """
    first = arguments[0] if arguments else ""
    is_selector = not first.startswith("-") and any(c in first for c in "./\\!")
    return ["check", *arguments] if is_selector else arguments


def _with_checker(arguments: Sequence[str]) -> Sequence[str]:
    """``--confirm`` may have the value ``tlapm``, which typer cannot express."""
    words: list[str] = []
    for word in arguments:
        if word == "tlapm" and words[-1:] == ["--confirm"]:
            words[-1] = "--confirm-tlapm"
        else:
            words.append("--confirm-tlapm" if word == "--confirm=tlapm" else word)
    return words


def _with_default_file(arguments: Sequence[str]) -> Sequence[str]:
    """``--write`` may lack its value, which typer cannot express.  A folder stands for the default."""
    if [*arguments[:1]] not in (["infer"], ["inductive"]) or "--write" not in arguments:
        return arguments
    at = arguments.index("--write")
    value = arguments[at + 1] if at + 1 < len(arguments) else "-"
    others = (*arguments[1:at], *arguments[at + 2 :])
    bare = value.startswith("-") or not any(w.endswith((".tla", ".cfg")) or Path(w).is_dir() for w in others)
    return [*arguments[:at], "--write=.", *arguments[at + 1 :]] if bare else arguments


def _open_streams() -> None:
    """Open standard streams that are closed.  Otherwise the next opened file would take their place."""
    while (descriptor := os.open(os.devnull, os.O_RDWR)) <= 2:
        os.set_inheritable(descriptor, True)  # the workers' streams too
    os.close(descriptor)
    sys.stdout = sys.stdout or os.fdopen(1, "w", encoding="utf-8", closefd=False)
    sys.stderr = sys.stderr or os.fdopen(2, "w", encoding="utf-8", closefd=False)


def _wanted_schema(arguments: Sequence[str]) -> str | None:
    """The schema of the command's document; None unless a flag or a setting asks for JSON."""
    commands = [w for w in arguments if w in MODES or not w.startswith("-")]
    command = " ".join(commands[: 1 + (commands[:1] == ["ledger"])])
    name = schema_name(command)
    words = [part for w in arguments for part in (w.split("=", 1) if w.startswith("--") else (w,))]
    formats = [value for flag, value in pairwise(words) if flag == "--output-format"]
    if "--json" in words or formats[-1:] == ["json"]:
        return name or "error"
    has_document = command not in ("init", "init --new", "translate")
    with suppress(DiagnosticError):
        if has_document and not formats and read_settings({}).output_format == "json":
            return name
    return None
