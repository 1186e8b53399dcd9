"""The answer about a property as text for a terminal."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator

from tlaverify.infer.ask import Answer
from tlaverify.infer.outcome import Falsified, Inconclusive, Synthesised
from tlaverify.infer.output.text import false_lines, goal_name, outcome_lines


def answer_lines(answer: Answer, command: str, width: int, quiet: bool = False) -> Iterator[str]:
    """The lines of the answer: the result, then what prevents a proof.  For ``command`` and ``quiet`` see
    ``outcome_lines``."""
    name, listed = goal_name(answer.goal), answer.listed
    if isinstance(answer.outcome, Falsified):
        if answer.problem and listed and listed.states and listed.model and not listed.trace:
            yield from textwrap.wrap(f"{name} is {listed.seen}; with other constants it is not:", width)
            yield ""
        yield from false_lines(name, answer.outcome, command, width)
        if answer.problem is None and listed is not None and listed.model:
            yield ""
            yield from textwrap.wrap(f"this is a behaviour of {listed.what}", width)
        return
    if isinstance(answer.outcome, Inconclusive) and answer.problem is None:
        yield f"interrupted; {name} is neither proved nor refuted"
    elif answer.outcome is not None and answer.problem is not None:
        yield from outcome_lines(answer.problem, answer.outcome, command, width, quiet)
        if isinstance(answer.outcome, Synthesised) and not answer.outcome.checked.unproved:
            if listed is not None and listed.trace is not None:
                yield from textwrap.wrap(f"but {name} is {listed.seen}", width)
            return
    if listed is not None and listed.states:
        yield from textwrap.wrap(f"{name} is {listed.seen}", width)
        if listed.refused:
            why = f"the states of the TLC model could not be listed: {listed.refused}"
            yield from textwrap.wrap(why, width)
    elif listed is not None:
        what = f"the states of {listed.what}" if listed.model else "the states of a small instance"
        yield from textwrap.wrap(f"{what} could not be listed: {listed.refused}", width)
    for told in answer.refused:
        place = told.annotations[0].place if told.annotations else None
        where = f" ({place.path}:{place.line})" if place else ""
        yield from textwrap.wrap(f"no proof: {told.message}{where}", width)
        yield from (f"hint: {hint}" for hint in told.hints)
