"""The document of ``api.check``."""

from tlaverify.api.checking import CheckResult
from tlaverify.check.session.internal import version
from tlaverify.check.session.outcome.transcript import Circumstances
from tlaverify.report.document import Document
from tlaverify.report.json_report import run_document


def check_document(result: CheckResult, with_proved: bool = True) -> Document:
    """For ``with_proved`` see ``run_document``."""
    transcript = result.transcribe(Circumstances(version(), exit=result.exit_code), {})
    obligations = {o.id: o for o in (*result.project.cited_obligations, *result.project.obligations)}
    return run_document(transcript, lambda: obligations, with_proved)
