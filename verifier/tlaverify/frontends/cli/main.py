"""All commands, for typer.

Only typer and the flags are imported here, so that ``verify --help`` is fast.  Each command imports what it
needs when it runs.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from functools import cache, partial
from typing import Any

import typer

from tlaverify.check.session.exits import Exit
from tlaverify.frontends.cli import lsp, mcp, schema, translate
from tlaverify.frontends.cli import version as versions
from tlaverify.frontends.cli.check import listing, stability, watch
from tlaverify.frontends.cli.check.command import verify_all, verify_check
from tlaverify.frontends.cli.eval import EvalFlags, verify_eval
from tlaverify.frontends.cli.explain import audit, show
from tlaverify.frontends.cli.explain import command as explain
from tlaverify.frontends.cli.flags import RunFlags, with_flags
from tlaverify.frontends.cli.help import GroupedCommands, GroupedOptions
from tlaverify.frontends.cli.inductive.command import verify_inductive
from tlaverify.frontends.cli.inductive.flags import InductiveFlags
from tlaverify.frontends.cli.infer.command import verify_infer
from tlaverify.frontends.cli.infer.flags import InferFlags
from tlaverify.frontends.cli.init import command as init
from tlaverify.frontends.cli.init import new
from tlaverify.frontends.cli.ledger import command as ledger
from tlaverify.frontends.cli.modes import current_spelling
from tlaverify.frontends.cli.prove import minimise
from tlaverify.frontends.cli.prove.command import FindFlags, verify_find
from tlaverify.frontends.cli.repair.command import verify_repair
from tlaverify.frontends.cli.repair.flags import RepairFlags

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
_command = partial(app.command, cls=GroupedOptions)
_command("new", hidden=True)(new.command)
_command("init")(init.command)
_command("all")(
    with_flags(
        RunFlags,
        verify_all,
        "PATH",
        "Modules and folders (default: the configured paths, or the working directory).",
    )
)
_command("check")(
    with_flags(
        RunFlags,
        verify_check,
        "SELECTOR",
        "A module, a .cfg file, a folder, MODULE!THEOREM[!<1>2], FILE:LINE, or a pattern with *.",
    )
)
_command("eval")(
    with_flags(EvalFlags, verify_eval, "EXPRESSION [MODULE.tla]", "A constant expression, in quotes.")
)
_command("translate")(translate.command)
_command("list", hidden=True)(listing.command)
_command("show", hidden=True)(show.command)
_command("explain")(explain.command)
_command("prove")(
    with_flags(
        FindFlags, verify_find, "THEOREM", "MODULE!THEOREM, FILE:LINE, or a module for all its theorems."
    )
)
_command("infer")(with_flags(InferFlags, verify_infer, "PATH", "A module, a .cfg file or a folder."))
_command("inductive")(
    with_flags(InductiveFlags, verify_inductive, "MODULE.tla", "The module with the specification.")
)
_command("repair")(
    with_flags(
        RepairFlags,
        verify_repair,
        "PATH",
        "Modules and folders (default: the configured paths, or the working directory).",
    )
)
_command("minimise", hidden=True)(minimise.command)
_command("audit", hidden=True)(audit.command)
_command("stability", hidden=True)(stability.command)
_command("lsp")(lsp.command)
_command("mcp")(mcp.command)
_command("watch", hidden=True)(watch.command)
app.add_typer(ledger.app, name="ledger")
_command("schema", hidden=True)(schema.command)
_command("version", hidden=True)(versions.command)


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
    from tlaverify.check.session.usage import UsageProblem
    from tlaverify.frontends.cli.habits import instead

    context = getattr(error, "ctx", None)
    message = getattr(error, "format_message", error.__str__)()
    if not message or "\n" in message:  # without a command, the message is the help text
        print(message or (context.get_help() if context else ""), file=sys.stderr)
        return Exit.USAGE
    path = current_spelling(context.command_path) if context is not None else "verify"
    meant = instead(arguments, [c.name for c in app.registered_commands if c.name])
    hints = (*([f"type: {meant}"] if meant else []), f"{path} --help")
    raise UsageProblem(message.rstrip("."), *hints)
