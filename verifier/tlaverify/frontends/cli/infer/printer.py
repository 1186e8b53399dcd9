"""What ``verify infer`` prints about one model: each verdict as it is found, and the table at the end."""

from collections.abc import Iterable, Iterator
from functools import cached_property, partial
from typing import Final

from tlaverify.api.configurations import configured_checks
from tlaverify.api.documents.infer import infer_command
from tlaverify.frontends.cli.output.console import MAX_REMARKS, Console
from tlaverify.induction.engine.turns import get_share_left
from tlaverify.induction.question.subject import Question
from tlaverify.kernel.meter import METER, SECOND
from tlaverify.kernel.term import Term
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.report.answers.coverage import action_rows, coverage_lines
from tlaverify.report.answers.rows import row_lines
from tlaverify.report.answers.table import success_line, summary, table_lines
from tlaverify.report.answers.violations import violation_lines
from tlaverify.search.answers.answer import CheckAnswer, Conclusion, InferReport
from tlaverify.search.answers.options import Listener
lazy from tlaverify.report.answers.open_checks import open_lines
lazy from tlaverify.report.answers.property_text import attempt_lines, proved_line

_NO_WRAPPING: Final = 1_000
_NOTICE_DELAY: Final = SECOND
"""A proof that will be written is announced if the run goes on for this much work.  Short runs stay brief."""


class Printer:
    """Prints violations and proofs as they are found.  On a terminal, a live table stands below them.

    verbose  whether to print the stages of the searches, the lemmas, and the states that block a proof.
    writes   whether the proofs will be written.  That changes their lemmas, so they are printed at the end.
             Until then, each only gets a notice on standard error.
    """

    def __init__(self, question: Question, verbose: bool, console: Console, writes: bool = False) -> None:
        self._writes = writes
        self._postponed: list[Check] = []
        self._notices: list[tuple[int, str]] = []
        """Each with the reading of the meter from which it is due."""
        self._question, self._verbose, self._console = question, verbose, console
        self._lemmas: set[Term] = set()
        self._activities: dict[str, str] = {}
        self._printed = self._after_verdict = False
        console.limit_remarks(None if verbose else MAX_REMARKS)

    def listener(self) -> Listener:
        return Listener(
            progress=self._on_progress,
            status=self._on_status,
            warned=lambda warning: self._console.diagnostics([warning]),
            violated=self._on_violation,
            answered=self._on_answer,
        )

    def on_writing(self, line: str) -> None:
        """Show the status while the module with the proofs is generated."""
        self._print_due_notices()
        self._console.status(line)

    def conclude(self, report: InferReport, alone: bool = True) -> None:
        """Print the table, and what to do about the open checks.  ``alone``: there is no other model."""
        console = self._console
        console.status()
        for answer in report.answers:
            if answer.check in self._postponed:
                self._print_answer(answer)
        if console.quiet and report.conclusion is Conclusion.HOLDS:
            is_guessed = any(judgement.guesses or judgement.switches for judgement in report.judgements)
            if alone or is_guessed or any(warning.severity == "warning" for warning in report.warnings):
                console.conclude([success_line(report)])
            return
        self._section(table_lines(report, console.text_width))
        if self._verbose and (rows := action_rows(answer.finding for answer in report.answers)):
            self._section(coverage_lines(rows))
        if report.unfinished:
            self._section(f"{name} was interrupted: {reason}" for name, reason in report.unfinished)
        if not self._verbose and any(a.attempt and not a.attempt.proved for a in report.answers):
            self._section(open_lines(report, partial(infer_command, self._question)))
        console.conclude([], "--verbose")

    def _on_progress(self, message: str) -> None:
        name, _, activity = message.partition(": ")
        self._activities[name] = activity
        if self._verbose:
            self._console.progress(message)

    def _print_due_notices(self) -> None:
        while self._notices and self._notices[0][0] <= METER.spent:
            self._console.progress(self._notices.pop(0)[1])

    def _on_status(self, line: str) -> None:
        self._print_due_notices()
        self._console.activity(line, self._live_table())

    def _on_violation(self, answer: CheckAnswer) -> None:
        self._activities[answer.check.name] = summary(answer)
        self._section(violation_lines(answer, self._console.text_width))

    def _on_answer(self, answer: CheckAnswer) -> None:
        self._activities[answer.check.name] = answer.status.value
        if self._writes and answer.attempt is not None and answer.attempt.proved:
            self._postponed.append(answer.check)
            notice = f"found a proof of {answer.check.name}; its lemmas and assumptions follow at the end"
            self._notices.append((METER.spent + _NOTICE_DELAY, notice))
        else:
            self._print_answer(answer)

    def _print_answer(self, answer: CheckAnswer) -> None:
        name, attempt, console = answer.check.name, answer.attempt, self._console
        if attempt is None or answer.check.kind not in (CheckKind.INVARIANT, CheckKind.PROPERTY):
            return
        if self._verbose or (answer.violation is not None and not attempt.proved):
            command = infer_command(self._question, name)
            self._section(attempt_lines(answer, command, console.text_width, console.quiet, self._lemmas))
        elif attempt.proved and not console.quiet:
            but = "" if answer.finding.violation is None else f", but it is {answer.finding.phrase}"
            self._section([proved_line(name, attempt) + but], is_verdict=True)

    def _section(self, lines: Iterable[str], is_verdict: bool = False) -> None:
        """Print lines, after an empty one unless they are the first, or one verdict follows another."""
        if not (text := list(lines)):
            return
        self._console.status()
        needs_blank_line = self._printed and text[0] and not (is_verdict and self._after_verdict)
        self._console.lines(["", *text] if needs_blank_line else text)
        self._printed, self._after_verdict = True, is_verdict

    @cached_property
    def _names(self) -> list[str]:
        question = self._question
        return [*question.properties] or configured_checks(
            question.file, question.configuration, "properties"
        )

    def _live_table(self) -> Iterator[str]:
        yield from row_lines([(n, self._activities.get(n) or "open") for n in self._names], _NO_WRAPPING)
        if (left := get_share_left()) < 1:
            yield f"  {1 - left:.0%} of the budget used"
