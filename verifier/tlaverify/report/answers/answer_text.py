"""Proofs and failed searches as text for a terminal."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, MutableSet

from tlaverify.kernel.term import Term
from tlaverify.search.answers.answer import CheckAnswer, OpenAttempt, RefusedAttempt


def attempt_lines(
    answer: CheckAnswer, command: str, width: int, quiet: bool = False, shown: MutableSet[Term] | None = None
) -> Iterator[str]:
    """The result of the search for a proof, then what the states have shown if it is not a proof.

    ``command`` repeats the search.  For ``quiet`` and ``shown`` see ``outcome_lines``.
    """
    from tlaverify.report.answers.property_text import missing_lines, property_lines
    from tlaverify.report.answers.retries import retry_lines, suggest_retries
    from tlaverify.report.answers.text import outcome_lines

    name, finding, attempt = answer.check.name, answer.finding, answer.attempt
    assert attempt is not None
    if answer.is_settled_by_exploration:
        yield from textwrap.wrap(f"{name} is settled by exploration: it is {finding.phrase}", width)
        return
    if finding.violation is not None and not attempt.proved:
        yield from missing_lines(name, attempt, width)
        yield from retry_lines(suggest_retries(answer), command)
        return
    if attempt.violation is not None and finding.coverage.states and finding.coverage.model:
        said = f"{name} is {finding.phrase}; {finding.coverage.locate(attempt.violation)} it is not:"
        yield from textwrap.wrap(said, width)
        yield ""
    if isinstance(attempt, OpenAttempt) and attempt.objection:
        yield from textwrap.wrap(f"{name} is not proved: {attempt.objection}", width)
    elif attempt.temporal is not None:
        yield from property_lines(name, attempt, width, quiet, shown=shown)
    elif attempt.problem is not None and attempt.outcome is not None:
        yield from outcome_lines(attempt.problem, attempt.outcome, width, quiet, shown=shown)
    elif attempt.interrupted:
        yield f"interrupted; {name} is neither proved nor refuted"
    yield from retry_lines(suggest_retries(answer), command)
    if attempt.proved and finding.violation is not None:
        yield from textwrap.wrap(f"but {name} is {finding.phrase}", width)
    if attempt.proved or attempt.violation is not None:
        return
    if finding.coverage.states:
        yield from textwrap.wrap(f"{name} is {finding.phrase}", width)
    if not isinstance(attempt, RefusedAttempt):
        return
    for refusal in attempt.reasons:
        place = refusal.annotations[0].place if refusal.annotations else None
        where = f" ({place.path}:{place.line})" if place else ""
        yield from textwrap.wrap(f"no proof: {refusal.message}{where}", width)
        yield from (f"hint: {hint}" for hint in refusal.hints)
