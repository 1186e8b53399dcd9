"""``verify mcp [FOLDER...]``: serve the tools of the Model Context Protocol on the standard streams."""

from importlib.util import find_spec
from pathlib import Path
from typing import Annotated

import typer

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.mcp.request import ServedFolder
lazy from tlaverify.frontends.mcp.tools import make_server


def command(
    folders: Annotated[
        list[Path] | None,
        typer.Argument(
            metavar="[FOLDER]...",
            show_default=False,
            help="The folders that the tools may read (default: the working directory).",
        ),
    ] = None,
    jobs: Annotated[
        int | None, typer.Option("--jobs", "-j", metavar="N", min=1, help="Worker processes for each call.")
    ] = None,
) -> int:
    """Offer tools to a coding assistant, by the Model Context Protocol.  They write no file."""
    served = [_configure_folder(folder) for folder in folders or [Path()]]
    if find_spec("mcp") is None or find_spec("mcp.server.mcpserver") is None:
        raise UsageProblem("verify mcp needs version 2 of the mcp package", "pip install 'tlaverify[mcp]'")
    make_server(served, jobs).run("stdio")
    return 0


def _configure_folder(folder: Path) -> ServedFolder:
    """The folder with its own settings.  No setting that names a program or an address is passed on."""
    if not folder.is_dir():
        raise UsageProblem(f"{folder} is not a folder", "name the folders with the specifications")
    found = read_settings({}, folder=folder, confined=True)
    return ServedFolder(
        path=folder.resolve(),
        roots=found.roots,
        paths=found.paths,
        ledgers=found.ledger_folder,
        budget=found.budget,
        seed=found.seed,
        max_states=found.max_states,
        skip_models=found.skip_models,
    )
