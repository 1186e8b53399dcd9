"""``verify --version``: print the versions of this program, Python and the solvers."""

import platform
from importlib import metadata
from typing import Annotated

import typer

from tlaverify.api.documents.short import VersionJson
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.internal import version
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.report.document import Document


def command(json: Annotated[bool, typer.Option("--json", help="Print a JSON document.")] = False) -> int:
    """Print the versions of verify, Python and the solvers."""
    solvers = {"Z3": _find_version("z3-solver"), "cvc5": _find_version("cvc5")}
    if json:
        body = VersionJson(version(), platform.python_version(), solvers)
        return reply(Document("version", Exit.PROVED, body))
    console = make_console()
    console.text(f"verify {version()}")
    console.text(f"Python {platform.python_version()}")
    for name, found in solvers.items():
        console.text(f"{name} {found or 'is not installed'}")
    return 0


def _find_version(package: str) -> str | None:
    try:
        return metadata.version(package)
    except metadata.PackageNotFoundError:
        return None
