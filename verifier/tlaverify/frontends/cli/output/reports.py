"""Write report files in the format that their names determine."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from tlaverify.api.settings import Settings
from tlaverify.check.session.files import write_atomically
from tlaverify.check.session.selection.project import Project, open_project
from tlaverify.check.session.usage import UsageProblem, writing
from tlaverify.kernel.sequent import Obligation

ENDINGS = {
    ".html": "html",
    ".xml": "junit",
    ".sarif": "sarif",
    ".json": "json",
    ".jsonl": "jsonl",
    ".md": "markdown",
}
"""The format for each file extension."""


PICTURE = {".svg": "svg"}
"""The same for a behaviour."""


def formats_of(files: Sequence[Path], endings: Mapping[str, str] = ENDINGS) -> list[tuple[str, Path]]:
    """Each file with its format.  Raises UsageProblem for an unknown extension."""
    for file in files:
        if file.suffix.lower() not in endings:
            raise UsageProblem(
                f"--report {file}: unknown report format",
                f"use one of the extensions {', '.join(endings)}; .xml means JUnit",
            )
    return [(endings[file.suffix.lower()], file) for file in files]


def sequents_of(project: Project, settings: Settings) -> Mapping[str, Obligation]:
    """The obligations by id; modules with cached results are read for this."""
    cached = [str(m.path) for m in project.modules if m.record is not None or m.unchanged]
    read = open_project(cached, settings.folders).obligations if cached else []
    return {o.id: o for o in (*project.obligations, *read)}


def write_text(file: Path, text: str) -> None:
    """Write the text of a report.  Raises UsageProblem if the file cannot be written."""
    with writing(file):
        file.parent.mkdir(parents=True, exist_ok=True)
        write_atomically(file, (text.removesuffix("\n") + "\n").encode("utf-8", "replace"))
