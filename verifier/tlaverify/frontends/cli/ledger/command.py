"""``verify ledger update|diff|check``: the committed record of what is proved."""

from __future__ import annotations

import typer

from tlaverify.frontends.cli.flags import with_flags
from tlaverify.frontends.cli.help import GroupedOptions
from tlaverify.frontends.cli.ledger import check, diff, update
from tlaverify.frontends.cli.ledger.flags import PATHS, CheckFlags

app = typer.Typer(
    help="Record what is proved, and check against that record in CI.",
    no_args_is_help=True,
    rich_markup_mode=None,
    add_completion=False,
)
app.command("check", cls=GroupedOptions)(with_flags(CheckFlags, check.ledger_check, *PATHS))
app.command("diff", cls=GroupedOptions)(diff.command)
app.command("update", cls=GroupedOptions)(update.command)
