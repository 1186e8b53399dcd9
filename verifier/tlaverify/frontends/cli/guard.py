"""Run a command such that errors become diagnostics and exit codes, never stack traces."""

import sys
from collections.abc import Callable, Sequence

from tlaverify.check.session.exits import Exit
from tlaverify.frontends.cli.output.reply import has_reply, take_reply
from tlaverify.frontends.cli.output.streams import report_lost_output, write_line
from tlaverify.frontends.cli.signals import final_exit, one_command, reporting, timed_out
from tlaverify.kernel.structs import replace
lazy from tlaverify.check.session.internal import internal_error
lazy from tlaverify.check.session.usage import UsageProblem, describe_failure, is_out_of_space
lazy from tlaverify.frontends.cli.output.console import make_console
lazy from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
lazy from tlaverify.report.document import Document, to_json, unanswered_document


def run_guarded(command: Callable[[], int], schema: Callable[[], str | None]) -> int:
    """Run ``command``, print its JSON document if it has one, and return its exit code.

    schema  returns the name of the schema if standard output must contain a document even after an error.
    """
    with one_command():
        code = _run(command, schema)
        is_output_lost = report_lost_output()
    return Exit.USAGE if is_output_lost and code == Exit.PROVED else code


def _run(command: Callable[[], int], schema: Callable[[], str | None]) -> int:
    try:
        code = command()
        if code == Exit.INTERRUPTED and not has_reply() and schema() is not None:
            raise KeyboardInterrupt  # typer turns Ctrl-C into this code
        with reporting():
            code = final_exit(code)
            _mention_time_limit()
            print_reply(code)
        return code
    except DiagnosticError as problem:
        found = problem.diagnostics
        ended = Exit.USAGE if isinstance(problem, UsageProblem) else Exit.UNREADABLE
    except KeyboardInterrupt:
        found = (Diagnostic("interrupted", "interrupted before there was a result"),)
        ended = Exit.INTERRUPTED
    except Exception as error:
        found, ended = _diagnose(error)
    with reporting():
        _mention_time_limit()
        return _report_failure(found, final_exit(ended), schema())


def _diagnose(error: Exception) -> tuple[tuple[Diagnostic, ...], Exit]:
    cluster = sys.modules.get("tlaverify.solvers.schedule.cluster")  # loaded only with --cluster
    if cluster is not None and isinstance(error, cluster.ClusterProblem):
        return UsageProblem(str(error)).diagnostics, Exit.USAGE
    if isinstance(error, PermissionError) and error.filename:
        return (
            Diagnostic("unreadable-file", f"cannot open {error.filename}: {error.strerror}"),
        ), Exit.UNREADABLE
    if isinstance(error, OSError) and is_out_of_space(error):
        message = (
            f"cannot write {error.filename or 'the output or a temporary file'}: {describe_failure(error)}"
        )
        return (Diagnostic("output", message),), Exit.USAGE
    return (internal_error(error, "while running verify"),), Exit.INTERNAL


def _mention_time_limit() -> None:
    if timed_out():
        write_line(sys.stderr, "stopped by --time-limit")


def print_reply(code: int) -> None:
    """Print the command's document, if it has one, with this exit code."""
    if (document := take_reply()[0]) is not None:
        _print(replace(document, exit=Exit(code)))


def _report_failure(diagnostics: Sequence[Diagnostic], code: Exit, schema: str | None) -> int:
    document, asked = take_reply()
    make_console(colour="--no-color" not in sys.argv).diagnostics(diagnostics)
    if document is not None:
        _print(replace(document, exit=code, diagnostics=(*document.diagnostics, *diagnostics)))
    elif schema is not None:
        if not asked and (code is Exit.INTERRUPTED or timed_out()):
            asked = (".",)
        _print(unanswered_document(schema, code, diagnostics, asked))
    return code


def _print(document: Document) -> None:
    make_console(machine=True).document(
        to_json(replace(document, timed_out=document.timed_out or timed_out()).as_object())
    )
