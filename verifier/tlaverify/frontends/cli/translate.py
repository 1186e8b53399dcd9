"""``verify translate``: write the translations of PlusCal algorithms into their modules."""

from pathlib import Path
from typing import Annotated

import typer

from tlaverify.api.documents.short import FileJson, FilesJson
from tlaverify.api.translating import translate_path
from tlaverify.check.session.exits import first_of
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.report.document import Document


def command(
    paths: Annotated[list[Path], typer.Argument(metavar="PATH", help="Modules, or folders with modules.")],
    json: Annotated[bool, typer.Option("--json", help="Print a JSON document.")] = False,
) -> int:
    """Translate PlusCal to TLA+, between the lines BEGIN TRANSLATION and END TRANSLATION.

    A translation that is up to date stays as it is. If the old one may have been edited by hand, the file is
    first copied to MODULE.old.
    """
    console, files = make_console(json), []
    results = [result for path in paths for result in translate_path(path)]
    for result in results:
        console.diagnostics(result.diagnostics)
        kept = f"; the old text is in {result.backup}" if result.backup else ""
        console.text(f"{result.file}: {result.action}{kept}")
        action = {"translated": "written", "not translated": "not written"}.get(result.action, "unchanged")
        files += [FileJson(str(file), action) for file in (result.file, result.backup) if file]
    code = first_of(result.exit for result in results)
    if json:
        problems = tuple(problem for result in results for problem in result.diagnostics)
        failed = tuple((str(r.file), r.diagnostics[0].message) for r in results if r.exit)
        reply(Document("translate", code, FilesJson(files), problems, not_checked=failed))
    return code
