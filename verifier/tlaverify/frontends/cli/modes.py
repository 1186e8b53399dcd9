"""The flags that turn a command into a related one with options of its own, such as ``check --watch``."""

from collections.abc import Sequence
from typing import Final

MODES: Final = {
    "check --watch": "Check the proofs of a module whenever it is saved.",
    "check --list": "List theorems, steps and obligations.",
    "check --stability": "Find brittle proofs.",
    "explain --show": "Print what a step must prove.",
    "explain --audit": "Show what theorems depend on.",
    "prove --minimise": "Remove the citations that a proof does not need.",
    "init --new": "Create an example module with the given name.",
    "--schema": "Print the schema of a command's JSON output.",
    "--version": "Print the versions of tlaverify and its solvers.",
}
"""The help of each mode, by its name in ``COMMANDS``."""


def modes_of(command: str) -> dict[str, str]:
    """The names of a command's modes, by their flags.  ``command`` is empty for ``verify`` itself."""
    command = "check" if command == "all" else command
    return {mode.rpartition(" ")[2]: mode for mode in MODES if mode.rpartition(" ")[0] == command}


def resolve_mode(arguments: Sequence[str]) -> Sequence[str]:
    """Make a mode's name the first argument: ``check A.tla --watch`` gives ``["check --watch", "A.tla"]``.

    A second mode stays, as an unknown flag.
    """
    if not arguments:
        return arguments
    first, *rest = arguments
    if first == "-V":
        return ["--version", *rest]
    for flag, mode in modes_of(first).items():
        if flag in rest:
            return [mode, *(word for word in rest if word != flag)]
    return arguments
