"""The document of ``api.check``.  The command line makes the same one from its own transcript."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tlaverify.api.checking import CheckResult
from tlaverify.api.documents.project import goals, list_unread
from tlaverify.check.session.exits import exit_code
from tlaverify.check.session.internal import version
from tlaverify.check.session.transcribe import transcribe
from tlaverify.check.session.transcript import Circumstances
from tlaverify.report.document import Document
from tlaverify.report.json_report import OpenStepJson, RunJson, run_document


def check_document(result: CheckResult, with_proved: bool = True) -> Document:
    """For ``with_proved`` see ``run_document``."""
    project, run = result.project, result.run
    made = Circumstances(version(), exit=exit_code(run, project))
    transcript = replace(transcribe(run, made, goals(project.modules)), unread=list_unread(project))
    obligations = {o.id: o for o in project.obligations}
    return run_document(replace(transcript, advice=result.advice), lambda: obligations, with_proved)


def open_steps(checked: Document) -> Sequence[OpenStepJson]:
    """The open steps in a result of ``check_document``."""
    assert isinstance(checked.body, RunJson)
    return checked.body.open_steps
