"""The transcript of a command's run, with its command line and the texts of its modules."""

from __future__ import annotations

import shlex
import sys
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from tlaverify.api.checking import CheckResult
from tlaverify.api.settings import Settings
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.internal import version
from tlaverify.check.session.outcome.transcript import Circumstances, Transcript
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax.source import read_source


def transcript_of(result: CheckResult, settings: Settings, code: Exit) -> Transcript:
    return result.transcribe(circumstances(result.run.wall_s, settings, code), _texts(result.project))


def circumstances(seconds: float, settings: Settings, code: Exit) -> Circumstances:
    """The circumstances of this run, which took this many seconds and has the exit code ``code``."""
    began = datetime.now(UTC) - timedelta(seconds=seconds)
    return Circumstances(
        version=version(),
        command=shlex.join(["verify", *sys.argv[1:]]),
        began=began.isoformat(timespec="seconds"),
        seed=settings.seed,
        budget=settings.budget,
        solvers=settings.solver,
        exit=int(code),
    )


def _texts(project: Project) -> Mapping[str, str]:
    """The texts of the module files that were read, except those of the package library."""
    found: dict[str, str] = {}
    for module in project.modules:
        if module.program is not None:
            infos = (i for i in module.program.modules.values() if not i.library)
            found |= {i.source.path: i.source.text for i in infos}
            continue
        for path in module.record.files if module.record is not None else (str(module.path),):
            if path not in found:
                with suppress(DiagnosticError):
                    found[path] = read_source(Path(path)).text
    return found
