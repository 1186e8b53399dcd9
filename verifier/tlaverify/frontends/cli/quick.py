"""Parse the command lines of the commands that read modules without typer.

On a small module, these commands take less time than typer needs to parse their flags.
Typer still handles everything else: other commands, help and errors.
"""

import typing
from collections.abc import Callable, Sequence
from dataclasses import fields
from types import NoneType
from typing import Any

from tlaverify.frontends.cli.commands import COMMANDS
from tlaverify.frontends.cli.flags import Flags, list_names, run_command
from tlaverify.kernel.garbage import uncollected


def run_quickly(arguments: Sequence[str]) -> int | None:
    """Run the command and return its exit code; None if typer must parse the arguments."""
    length = 2 if "ledger" in arguments[:1] else 1
    command = COMMANDS.get(" ".join(arguments[:length]))
    if command is None or not command.metavar or arguments[0].startswith("ledger "):
        return None
    with uncollected():  # imports leave no garbage, and take half of a short run
        function = command.load()
    parsed = read_flags(arguments[length:], typing.get_type_hints(function)["flags"])
    return None if parsed is None else run_command(function, *parsed)


def read_flags[F: Flags](words: Sequence[str], kind: type[F]) -> tuple[tuple[str, ...], F] | None:
    """The selectors and flags in ``words``; None if typer must parse them."""
    names = {name: f for f in fields(kind) for name in list_names(f)}
    selectors: list[str] = []
    given: dict[str, Any] = {}
    todo = list(words)[::-1]
    while todo:
        word = todo.pop()
        if not word.startswith("-"):
            selectors.append(word)
            continue
        name, equals, value = word.partition("=") if word.startswith("--") else (word, "", "")
        if word[:2] in names and word[2:].isdecimal():  # as in -j1
            name, equals, value = word[:2], "=", word[2:]
        field = names.get(name)
        if field is None:
            return None
        several, read = _kind(field.type)
        if read is bool:
            if equals:
                return None
            given[field.name] = True
            continue
        if not equals:
            if not todo or todo[-1].startswith("-"):
                return None
            value = todo.pop()
        try:
            found = read(value)
        except ValueError:
            return None
        if not several and given.get(field.name, found) != found:
            return None
        given[field.name] = [*given.get(field.name, ()), found] if several else found
    return tuple(selectors), kind(**given)


def _kind(kind: Any) -> tuple[bool, Callable[[str], Any]]:
    """Whether the flag may be repeated, and the function that parses its value."""
    if typing.get_origin(kind) is list:
        return True, typing.get_args(kind)[0]
    parts = [p for p in typing.get_args(kind) if p is not NoneType]
    return _kind(parts[0]) if parts else (False, kind)
