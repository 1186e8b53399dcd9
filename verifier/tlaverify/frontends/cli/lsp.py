"""``verify lsp``: the language server that editors start."""

import logging
from pathlib import Path
from typing import Annotated

import typer

from tlaverify.check.session.caching import user_cache_folder
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.lsp.checker import Setup
from tlaverify.frontends.lsp.serve import serve


def command(
    stdio: Annotated[
        bool, typer.Option("--stdio", help="Use standard input and output (the only mode).")
    ] = True,
    log_to: Annotated[Path | None, typer.Option(metavar="FILE", help="Write a log to this file.")] = None,
    log_io: Annotated[bool, typer.Option("--log-io", help="Write all messages to the log, too.")] = False,
) -> int:
    """Run the language server: verdicts, diagnostics and quick fixes in your editor (docs/editors.md)."""
    log = logging.getLogger()
    log.addHandler(logging.NullHandler() if log_to is None else logging.FileHandler(log_to, encoding="utf-8"))
    log.setLevel(logging.DEBUG if log_io else logging.WARNING)
    settings = read_settings({})
    cache = (settings.cache_dir or user_cache_folder()) if settings.cache else None
    serve(Setup(settings.make_options(parts=True), cache, settings.roots, settings.ledger_folder))
    return 0
