"""Parse a command line with typer, which also prints the help and the usage errors."""

import sys
from collections.abc import Callable, Sequence
from typing import Any, Final

import typer

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.commands import COMMANDS, Command
from tlaverify.frontends.cli.flags import with_flags
from tlaverify.frontends.cli.habits import instead
from tlaverify.frontends.cli.help import GroupedCommands, GroupedOptions
from tlaverify.frontends.cli.modes import MODES
from tlaverify.frontends.cli.output.streams import give_up, write_line

_CONTEXT: Final = {"help_option_names": ["-h", "--help"]}


def build_app(only: str | None = None) -> typer.Typer:
    """The program with all its commands.

    only  the first word of the commands to load.  The others get only their names, so that help is fast.
    """
    app = typer.Typer(
        name="verify",
        add_completion=False,
        rich_markup_mode=None,
        pretty_exceptions_enable=False,
        no_args_is_help=True,
        context_settings=_CONTEXT,
        cls=GroupedCommands,
        callback=_verify,
        epilog="Exit codes: 0 passed; 10 violated or refuted; 11 not settled; 12 nothing selected; "
        "13 differs from the ledger; 2 usage error; 3 internal error; 4 unreadable input; 130 Ctrl-C.",
    )
    ledger = typer.Typer(
        help="Record what is proved, and check against that record in CI.", no_args_is_help=True
    )
    app.add_typer(ledger, name="ledger")
    for name, command in COMMANDS.items():
        first, _, verb = (name, "", "") if name in MODES else name.partition(" ")
        function = _load_for_typer(command) if only in (None, first) else _refuse
        group = ledger if verb else app
        group.command(verb or first, cls=GroupedOptions, context_settings=_CONTEXT)(function)
    return app


def _load_for_typer(command: Command) -> Callable[..., int]:
    return with_flags(command.load(), command.metavar, command.help) if command.metavar else command.load()


def _refuse() -> int:
    raise UsageProblem("the command must be the first word", "verify --help")


def _verify() -> None:
    """Find bugs in TLA+ specifications, prove them correct for systems of every size, and keep the proofs
    working as they change.

    Start with `verify Spec.tla` to check a model, or `verify infer Spec.tla` to prove it.
    """


def dispatch(arguments: Sequence[str]) -> int:
    """Parse the arguments with typer and run the command; returns its exit code.  Raises UsageProblem."""
    usage_error: Any = typer.BadParameter.__bases__[0]  # typer exports its UsageError only as this base class
    first = next((word for word in arguments if word != "--"), "")
    parser: Any = typer.main.get_command(build_app(first))
    words = [*arguments]
    program = "verify"
    if first in MODES:  # the group of commands would take --version for one of its options
        parser = parser.commands[first]
        words.remove(first)
        program = f"verify {first}"
    try:
        code = parser.main(words, prog_name=program, standalone_mode=False)
    except usage_error as error:
        return _usage(error, arguments)
    except typer.Abort:
        raise KeyboardInterrupt from None
    except SystemExit as ending:
        if not isinstance(ending.__context__, BrokenPipeError):  # that is how typer ends in a closed pipe
            raise
        give_up(sys.stdout, ending.__context__)
        return Exit.USAGE
    return int(code or 0)


def _usage(error: Any, arguments: Sequence[str]) -> int:
    context = error.ctx
    message = error.format_message()
    if "\n" in message:  # without a command, the message is the help text
        write_line(sys.stderr, message)
        return Exit.USAGE
    path = context.command_path if context is not None else "verify"
    meant = instead(arguments, [*COMMANDS])
    hints = (*([f"type: {meant}"] if meant else []), f"{path} --help")
    raise UsageProblem(message.rstrip("."), *hints)
