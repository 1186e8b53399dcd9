"""All commands, for typer.

Only typer and the flags are imported here, so that ``verify --help`` is fast.  Each command imports what it
needs when it runs.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

import typer

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli import init, lsp, mcp, schema, translate
from tlaverify.frontends.cli import version as versions
from tlaverify.frontends.cli.check import listing, stability, watch
from tlaverify.frontends.cli.check.command import verify_all, verify_check
from tlaverify.frontends.cli.eval import verify_eval
from tlaverify.frontends.cli.explain import audit, show
from tlaverify.frontends.cli.explain import command as explain
from tlaverify.frontends.cli.flags import with_flags
from tlaverify.frontends.cli.help import GroupedCommands, GroupedOptions
from tlaverify.frontends.cli.inductive.command import verify_inductive
from tlaverify.frontends.cli.infer.command import verify_infer
from tlaverify.frontends.cli.ledger.check import ledger_check, ledger_diff
from tlaverify.frontends.cli.ledger.update import ledger_update
from tlaverify.frontends.cli.modes import MODES, current_spelling
from tlaverify.frontends.cli.prove import minimise
from tlaverify.frontends.cli.prove.command import verify_find
from tlaverify.frontends.cli.repair.command import verify_repair

app = typer.Typer(
    name="verify",
    add_completion=False,
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    no_args_is_help=True,
    context_settings={"help_option_names": ["-h", "--help"]},
    cls=GroupedCommands,
    epilog="Exit codes: 0 passed; 10 violated or refuted; 11 not settled; 12 nothing selected; "
    "13 differs from the ledger; 2 usage error; 3 internal error; 4 unreadable input; 130 Ctrl-C.",
)
_ledger = typer.Typer(
    help="Record what is proved, and check against that record in CI.",
    no_args_is_help=True,
    rich_markup_mode=None,
    add_completion=False,
)
app.add_typer(_ledger, name="ledger")

_PATHS = "Modules and folders (default: the configured paths, or the working directory)."
_LEDGER_PATHS = "Modules and folders (default: the configured paths and all modules in the ledgers)."
_STEPS = "MODULE!THEOREM!<1>2, one obligation's id, FILE:LINE ..."
_ANY = "A module, a .cfg file, a folder, MODULE!THEOREM[!<1>2], FILE:LINE, or a pattern with *."
_Commands = dict[str, Callable[..., int]]
_COMMANDS: _Commands = {
    "new": init.write_example,
    "init": init.command,
    "all": with_flags(verify_all, "PATH", _PATHS),
    "check": with_flags(verify_check, "SELECTOR", _ANY),
    "eval": with_flags(verify_eval, "EXPRESSION [MODULE.tla]", "A constant expression, in quotes."),
    "translate": translate.command,
    "list": with_flags(listing.verify_list, "SELECTOR", "What to list; without any, everything."),
    "show": with_flags(show.verify_show, "SELECTOR", _STEPS),
    "explain": with_flags(explain.verify_explain, "SELECTOR", _STEPS),
    "prove": with_flags(
        verify_find, "THEOREM", "MODULE!THEOREM, FILE:LINE, or a module for all its theorems."
    ),
    "infer": with_flags(verify_infer, "PATH", "A module, a .cfg file or a folder."),
    "inductive": with_flags(verify_inductive, "MODULE.tla", "The module with the specification."),
    "repair": with_flags(verify_repair, "PATH", _PATHS),
    "minimise": with_flags(minimise.verify_minimise, "SELECTOR", "MODULE, FILE, MODULE!THEOREM!<1>2 ..."),
    "audit": with_flags(audit.verify_audit, "THEOREM", "Theorems, modules, paths; without any, everything."),
    "stability": with_flags(
        stability.verify_stability, "SELECTOR", "Modules, theorems, steps, paths; without any, everything."
    ),
    "lsp": lsp.command,
    "mcp": mcp.command,
    "watch": with_flags(watch.verify_watch, "PATH", "Modules and folders (default: the configured paths)."),
    "schema": schema.command,
    "version": versions.command,
}
_LEDGER_COMMANDS: _Commands = {"check": ledger_check, "diff": ledger_diff, "update": ledger_update}
for _name, _command in _COMMANDS.items():
    app.command(_name, cls=GroupedOptions, hidden=_name in MODES)(_command)
for _name, _verb in _LEDGER_COMMANDS.items():
    _ledger.command(_name, cls=GroupedOptions)(with_flags(_verb, "PATH", _LEDGER_PATHS))


@app.callback()
def _verify() -> None:
    """Find bugs in TLA+ specifications, prove them correct for systems of every size, and keep the proofs
    working as they change.

    Start with `verify Spec.tla` to check a model, or `verify infer Spec.tla` to prove it.
    """


@cache
def _build_parser() -> Any:
    return typer.main.get_command(app)


def dispatch(arguments: Sequence[str]) -> int:
    """Parse the arguments with typer and run the command; returns its exit code.  Raises UsageProblem."""
    usage_error: Any = typer.BadParameter.__bases__[0]  # typer exports its UsageError only as this base class
    try:
        code = _build_parser().main([*arguments], prog_name="verify", standalone_mode=False)
    except usage_error as error:
        return _usage(error, arguments)
    except typer.Exit as leave:
        return int(leave.exit_code)
    except typer.Abort:
        raise KeyboardInterrupt from None
    return int(code or 0)


def _usage(error: Exception, arguments: Sequence[str]) -> int:
    from tlaverify.frontends.cli.habits import instead

    context = getattr(error, "ctx", None)
    message = getattr(error, "format_message", error.__str__)()
    if not message or "\n" in message:  # without a command, the message is the help text
        print(message or (context.get_help() if context else ""), file=sys.stderr)
        return Exit.USAGE
    path = current_spelling(context.command_path) if context is not None else "verify"
    meant = instead(arguments, [*_COMMANDS])
    hints = (*([f"type: {meant}"] if meant else []), f"{path} --help")
    raise UsageProblem(message.rstrip("."), *hints)
