"""``verify init --new NAME``: a module to begin with."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from tlaverify.check.session.usage import UsageProblem, writing
from tlaverify.frontends.cli.init.command import read_starter


def command(
    name: Annotated[str, typer.Argument(metavar="NAME", help="The module's name; specs/NAME for a folder.")],
    json: Annotated[bool, typer.Option("--json", help="Print a JSON document.")] = False,
) -> int:
    """Write a small example module, with a bug to find and fix."""
    import shlex

    from tlaverify.api.documents.short import FileJson, FilesJson
    from tlaverify.check.session.exits import Exit
    from tlaverify.check.session.files import shown_path, write_new
    from tlaverify.frontends.cli.output.console import make_console
    from tlaverify.frontends.cli.output.reply import reply
    from tlaverify.report.document import Document, Suggestion

    file = Path(f"{name.removesuffix('.tla')}.tla")
    _demand_module_name(file.stem)
    with writing(file, "name another folder"):
        written = write_new(file, read_starter("Tickets.tla").replace("Tickets", file.stem))
    if not written:
        raise UsageProblem(f"{file} already exists", "choose another name")
    console = make_console(json)
    shown = shown_path(file)
    console.text(f"wrote {shown}, a small system with a mistake")
    infer = f"verify infer {shlex.quote(shown)} --property SoldOnce"
    console.text(f"next: {infer}")
    if json:
        step = Suggestion(f"{infer} finds the mistake", infer)
        reply(Document("new", Exit.PROVED, FilesJson([FileJson(shown, "written")]), (), (step,)))
    return 0


def _demand_module_name(name: str) -> None:
    """Raise UsageProblem if a user's module cannot have this name."""
    from tlaverify.kernel.diagnostic import DiagnosticError
    from tlaverify.language.semantics.load import library_modules
    from tlaverify.language.syntax.parse import parse_module
    from tlaverify.language.syntax.source import Source

    try:
        fits = parse_module(Source(name, f"---- MODULE {name} ----\n====\n")).name == name
    except DiagnosticError:
        fits = False
    if not fits:
        raise UsageProblem(
            f"no module can be called {name!r}",
            "use letters, digits and _, and avoid TLA+ keywords; for example: verify init --new Tickets",
        )
    if name in library_modules():
        raise UsageProblem(f"{name} is a library module", f"choose another name: verify init --new My{name}")
