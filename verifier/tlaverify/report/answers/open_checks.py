"""One reason and one next step for each check that has no proof."""

from collections.abc import Callable, Iterator, Mapping
from textwrap import shorten
from typing import Final

from tlaverify.kernel.term import Symbol
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.values import Value, to_text
from tlaverify.report.answers.retries import NAME_PREDICATE, suggest_handover, suggest_retries
from tlaverify.search.answers.answer import (
    CheckAnswer,
    FailedAttempt,
    InferReport,
    OpenAttempt,
    ProofAttempt,
    RefusedAttempt,
    UnstartedAttempt,
)
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised

_MAX_WIDTH: Final = 200
"""Two lines of a terminal.  ``--verbose`` shows longer values."""
_MAX_OPEN: Final = 8
"""The number of open checks that are described.  More would push the table off the screen."""


def open_lines(report: InferReport, command: Callable[[str], str]) -> Iterator[str]:
    """A few lines for each open check.  ``command`` gives the command line that repeats its search."""
    unsettled = [(a, a.attempt) for a in report.answers if a.attempt and not a.attempt.proved and is_open(a)]
    for answer, attempt in unsettled[:_MAX_OPEN]:
        name = answer.check.name
        yield f"{name} is not proved: {explain_failure(name, attempt)}"
        if isinstance(attempt.outcome, Inconclusive):
            yield from _describe_progress(attempt.outcome)
        elif isinstance(attempt.outcome, Synthesised):
            yield from _describe_refuted_step(attempt.outcome)
        yield f"  next: {_suggest_next_step(answer, attempt, command(name))}"
        if isinstance(attempt.outcome, Inconclusive) and attempt.outcome.spent and not attempt.proved_for:
            yield from (f"  or {r.advice}: {r.command(command(name))}" for r in suggest_retries(answer)[:1])
    if others := [answer.check.name for answer, _ in unsettled[_MAX_OPEN:]]:
        yield f"also not proved: {', '.join(others)}; select one with --property"
    if unsettled and (by_hand := suggest_handover(report, command(""))):
        yield f"to go on with lemmas of your own: {by_hand}"


def _describe_progress(outcome: Inconclusive) -> Iterator[str]:
    """What is proved, and the state in which the counterexample begins."""
    if outcome.proved:
        yield "  " + shorten(
            f"proved so far: {', '.join(lemma.name for lemma in outcome.proved)}", _MAX_WIDTH
        )
    if (step := outcome.open) is not None and step.apart.values:
        # The line may be cut, so it begins with the values that no known state has together.
        values = {**step.apart.values, **step.way.states[0]}
        is_certain = step.apart.complete or (step.way.actions and not step.broken)
        lead = "a lemma must exclude" if is_certain else "that step begins in"
        yield "  " + shorten(f"{lead}: {_write_values(values)}", _MAX_WIDTH)
        if constants := {c: v for c, v in step.way.instance.constants.items() if c.name != to_text(v)}:
            yield "  " + shorten(f"with the constants {_write_values(constants)}", _MAX_WIDTH)


def _describe_refuted_step(outcome: Synthesised) -> Iterator[str]:
    steps = [found.counterexample for found in outcome.checked.refutations if found.reading.inductive]
    for step in steps[:1]:
        yield "  " + shorten(f"a counterexample begins in: {_write_values(step.state)}", _MAX_WIDTH)


def _write_values(values: Mapping[Symbol, Value]) -> str:
    return " /\\ ".join(f"{symbol.name} = {to_text(value)}" for symbol, value in values.items())


def is_open(answer: CheckAnswer) -> bool:
    """Whether a search has ended by itself, with neither a proof nor a violation."""
    attempt = answer.attempt
    if attempt is None or answer.is_settled_by_exploration:
        return False
    return not (attempt.proved or attempt.interrupted) and answer.violation is None


def explain_failure(name: str, attempt: ProofAttempt) -> str:
    """Why the attempt is no proof, as a clause."""
    temporal, outcome = attempt.temporal, attempt.outcome
    if isinstance(attempt, UnstartedAttempt):
        return "its search did not begin, because the model's types and other checks took all the time"
    if isinstance(attempt, OpenAttempt) and attempt.objection:
        return attempt.objection
    if isinstance(attempt, RefusedAttempt):
        refusal = attempt.reasons[0]
        places = (f" ({a.place.path}:{a.place.line})" for a in refusal.annotations)
        return refusal.message + next(places, "")
    if temporal is not None and temporal.missing:
        return f"it {temporal.missing}" if temporal.fairness or temporal.finite else temporal.missing
    if isinstance(outcome, Inconclusive) and outcome.holds_for:
        lemmas = plural(len(outcome.lemmas), "lemma")
        return f"with {lemmas}, it is inductive for {outcome.holds_for}, but other sizes are open"
    if isinstance(outcome, Inconclusive):
        why = "the budget ran out" if outcome.spent else "no inductive invariant was found"
        if (step := outcome.open) is None:
            return f"{why}; {outcome.obstacle}" if outcome.obstacle else why
        if not step.way.actions:
            return f"{why}; {step.action} or {step.broken or name} evaluates an undefined expression"
        broken = "it" if step.broken in ("", name) else "one of its lemmas"
        return f"{why}; {step.action} is not known to preserve {broken}"
    checked = temporal.checked if temporal is not None else None
    if checked is None and isinstance(outcome, Synthesised):
        checked = outcome.checked
    if checked is not None and checked.unproved:
        first = shorten(checked.find_statement(checked.unproved[0]) or checked.unproved[0].step, _MAX_WIDTH)
        share = f"{len(checked.unproved)} of {len(checked.results)}"
        return f"{share} obligations of its proof are open, such as {first}"
    return "no proof was found"


def _suggest_next_step(answer: CheckAnswer, attempt: FailedAttempt, command: str) -> str:
    if isinstance(attempt, UnstartedAttempt):
        return f"give it a run of its own: {command}"
    if attempt.temporal is not None and attempt.temporal.fairness:
        conditions = " and ".join(show(fair.source, ONE_LINE) for fair in attempt.temporal.fairness)
        return f"add {conditions} to the specification, which fixes this in small models"
    refusals = attempt.reasons if isinstance(attempt, RefusedAttempt) else ()
    if hints := [hint for refusal in refusals for hint in refusal.hints]:
        return hints[0]
    retry = next(iter(suggest_retries(answer)), None)
    if isinstance(attempt.outcome, Inconclusive) and not attempt.proved_for:
        if attempt.outcome.open is not None or attempt.temporal is not None:
            retry = NAME_PREDICATE  # a lemma helps more often than a larger budget
        else:
            return f"save the proof with its open steps: {command} --write"
    # A predicate can only be chosen with the state at hand, which --verbose shows.
    if retry is None or retry.options == NAME_PREDICATE.options:
        return f"see where the search is stuck: {command} --verbose"
    return f"{retry.advice}: {retry.command(command)}"
