"""The list of all commands.  Only the module of the command that runs is imported."""

from collections.abc import Callable
from importlib import import_module
from typing import Final, NamedTuple


class Command(NamedTuple):
    """A function in a module of this package.

    With a ``metavar``, the function takes selectors and one ``Flags`` value, and ``help`` describes the
    selectors.  Its module must not import typer.  Other functions declare their parameters for typer.
    """

    module: str
    function: str
    metavar: str = ""
    help: str = ""

    def load(self) -> Callable[..., int]:
        module = import_module(f"tlaverify.frontends.cli.{self.module}")
        function: Callable[..., int] = getattr(module, self.function)
        return function


_PATHS: Final = "Modules and folders (default: the configured paths, or the working directory)."
_GATED: Final = "Modules and folders (default: the configured paths and all modules in the ledgers)."
_WATCHED: Final = "Modules and folders (default: the configured paths)."
_STEPS: Final = "MODULE!THEOREM!<1>2, one obligation's id, FILE:LINE ..."
_THEOREMS: Final = "MODULE!THEOREM, FILE:LINE, or a module for all its theorems."
_PROOFS: Final = "Modules, theorems, steps, paths; without any, everything."
_ANY: Final = "A module, a .cfg file, a folder, MODULE!THEOREM[!<1>2], FILE:LINE, or a pattern with *."
COMMANDS: Final = {
    "init --new": Command("init", "write_example"),
    "init": Command("init", "command"),
    "all": Command("check.command", "verify_all", "PATH", _PATHS),
    "check": Command("check.command", "verify_check", "SELECTOR", _ANY),
    "eval": Command("eval", "verify_eval", "EXPRESSION [MODULE.tla]", "A constant expression, in quotes."),
    "translate": Command("translate", "verify_translate", "PATH", "Modules, or folders with modules."),
    "check --list": Command("check.listing", "verify_list", "SELECTOR", _PROOFS),
    "explain --show": Command("explain.show", "verify_show", "SELECTOR", _STEPS),
    "explain": Command("explain.command", "verify_explain", "SELECTOR", _STEPS),
    "prove": Command("prove.command", "verify_find", "THEOREM", _THEOREMS),
    "infer": Command("infer.command", "verify_infer", "PATH", "A module, a .cfg file or a folder."),
    "inductive": Command("inductive", "verify_inductive", "MODULE.tla", "The module with the specification."),
    "repair": Command("repair", "verify_repair", "PATH", _PATHS),
    "prove --minimise": Command(
        "prove.minimise", "verify_minimise", "SELECTOR", "A module, a theorem or a step."
    ),
    "explain --audit": Command("explain.audit", "verify_audit", "THEOREM", _PROOFS),
    "check --stability": Command("check.stability", "verify_stability", "SELECTOR", _PROOFS),
    "lsp": Command("lsp", "command"),
    "mcp": Command("mcp", "command"),
    "check --watch": Command("check.watch", "verify_watch", "PATH", _WATCHED),
    "--schema": Command("schema", "command"),
    "--version": Command("version", "command"),
    "ledger check": Command("ledger.check", "ledger_check", "PATH", _GATED),
    "ledger diff": Command("ledger.check", "ledger_diff", "PATH", _GATED),
    "ledger update": Command("ledger.update", "ledger_update", "PATH", _GATED),
}
