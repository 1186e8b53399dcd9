"""The flags that turn a command into a related one with options of its own, such as ``check --watch``.

Each was once a command.  It is still parsed under that name, so old scripts keep working.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple


class Mode(NamedTuple):
    """``command`` is empty for a flag of ``verify`` itself."""

    command: str
    flag: str
    help: str


MODES: Final = {
    "watch": Mode("check", "--watch", "Check the proofs of a module whenever it is saved."),
    "list": Mode("check", "--list", "List theorems, steps and obligations."),
    "stability": Mode("check", "--stability", "Find brittle proofs."),
    "show": Mode("explain", "--show", "Print what a step must prove."),
    "audit": Mode("explain", "--audit", "Show what theorems depend on."),
    "minimise": Mode("prove", "--minimise", "Remove the citations that a proof does not need."),
    "new": Mode("init", "--new", "Create an example module with the given name."),
    "schema": Mode("", "--schema", "Print the schema of a command's JSON output."),
    "version": Mode("", "--version", "Print the versions of tlaverify and its solvers."),
}
"""By the old name."""


def modes_of(command: str) -> dict[str, Mode]:
    command = "check" if command == "all" else command
    return {name: mode for name, mode in MODES.items() if mode.command == command}


def resolve_mode(arguments: Sequence[str]) -> Sequence[str]:
    """Turn ``check A.tla --watch`` into ``watch A.tla``.  A second mode stays, as an unknown flag."""
    if not arguments:
        return arguments
    first, *rest = arguments
    first = "--version" if first == "-V" else first
    for name, mode in modes_of("").items():
        if first == mode.flag:
            return [name, *rest]
    for name, mode in modes_of(first).items():
        if mode.flag in rest:
            return [name, *(word for word in rest if word != mode.flag)]
    return arguments


def current_spelling(path: str) -> str:
    """``verify check --watch`` for ``verify watch``; any other command stays."""
    mode = MODES.get(path.removeprefix("verify "))
    return path if mode is None else " ".join(filter(None, ("verify", mode.command, mode.flag)))
