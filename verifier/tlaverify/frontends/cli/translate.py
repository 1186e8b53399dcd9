"""``verify translate``: write the translations of PlusCal algorithms into their modules."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from tlaverify.api.documents.short import FileJson, FilesJson
from tlaverify.api.translating import translate_path
from tlaverify.check.session.exits import first_of
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.flags import Flags, switch
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.report.document import Document


@dataclass(frozen=True, slots=True)
class TranslateFlags(Flags):
    UNLISTED = ("keywords", "roots", "quiet", "no_color")

    json: bool = switch("Print a JSON document.")


def verify_translate(paths: Sequence[str], flags: TranslateFlags) -> int:
    """Translate PlusCal to TLA+, between the lines BEGIN TRANSLATION and END TRANSLATION.

    A translation that is up to date stays as it is. If the old one may have been edited by hand, the file is
    first copied to MODULE.old.
    """
    if not paths:
        raise UsageProblem("name a module, or a folder with modules", "verify translate Spec.tla")
    console = make_console(flags.json)
    files: list[FileJson] = []
    results = [result for path in paths for result in translate_path(Path(path))]
    for result in results:
        console.diagnostics(result.diagnostics)
        kept = f"; the old text is in {result.backup}" if result.backup else ""
        console.text(f"{result.file}: {result.action}{kept}")
        action = {"translated": "written", "not translated": "not written"}.get(result.action, "unchanged")
        files += [FileJson(str(file), action) for file in (result.file, result.backup) if file]
    code = first_of(result.exit for result in results)
    if flags.json:
        problems = tuple(problem for result in results for problem in result.diagnostics)
        failed = tuple((str(r.file), r.diagnostics[0].message) for r in results if r.exit)
        reply(Document("translate", code, FilesJson(files), problems, not_checked=failed))
    return code
