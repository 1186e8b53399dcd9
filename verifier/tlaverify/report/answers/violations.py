"""A violation of a check, with its behaviour, as text for a terminal."""

import textwrap
from collections.abc import Iterator

from tlaverify.explain.layout import Layout
from tlaverify.explain.render.trace_text import fields_of, path_lines
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.results import CheckKind, Violation
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.trace import Trace

_MAX_CULPRIT_LINES = 8


def violation_lines(answer: ModelAnswer, width: int) -> Iterator[str]:
    """The violation that the exploration has found, with its behaviour."""
    finding, violation = answer.finding, answer.finding.violation
    if violation is None:
        yield from textwrap.wrap(f"{answer.check.name}: {finding.reason}", width)
        return
    trace = violation.trace
    yield from behaviour_lines(_headline(answer, violation), trace, width)
    yield from _cause(violation, width)
    if finding.coverage.model:
        yield ""
        cause = "a random walk found it, so " if finding.coverage.states else ""
        walked = f"; {cause}there may be a shorter one"
        how = "" if violation.shortest or trace.loop is not None else walked
        yield from textwrap.wrap(f"this is a behaviour of {finding.coverage.phrase}{how}", width)
        yield from textwrap.wrap(finding.hiding, width)


def behaviour_lines(headline: str, trace: Trace, width: int) -> list[str]:
    """The headline, after the conditions on which the trace depends, and then the states."""
    given = f"if {' and '.join(trace.given)}: " if trace.given else ""
    return [*textwrap.wrap(given + headline, width), *path_lines(trace, "initial state", width)]


def _headline(answer: ModelAnswer, violation: Violation) -> str:
    trace, name = violation.trace, answer.check.name
    steps = len(trace.actions)
    where = f"after {plural(steps, 'step')}" if steps else "before any step"
    if trace.loop is not None:
        return f"{name} is false in this fair behaviour"
    if answer.check.kind is CheckKind.DEADLOCK:
        return f"a deadlock: no step is possible in a reachable state, {where}"
    if trace.fault:
        return f"{trace.fault} in a reachable state, {where}"
    if answer.check.kind is CheckKind.PROPERTY:
        return f"{name} is false {where if steps else 'in an initial state'}"
    return f"{name} is false in a reachable state, {where}"


def _cause(violation: Violation, width: int) -> Iterator[str]:
    """The error in the last state, or the false part of the formula with the values of its variables."""
    trace, culprit = violation.trace, violation.culprit
    system = trace.instance.system
    if violation.cause:
        where = "" if violation.place is None else f" ({violation.place.path}:{violation.place.line})"
        yield ""
        yield from textwrap.wrap(
            f"{violation.cause}{where}", width, initial_indent="  ", subsequent_indent="  "
        )
    elif culprit is not None and (
        violation.bindings or culprit != unfold_head(trace.goal, system.definitions)
    ):
        layout = Layout(1_000_000, fields_of(trace))
        values = ", ".join(f"{name} = {layout.flat(value)}" for name, value in violation.bindings)
        lines = show(culprit, width, 5, names=NamesAt(system.module.scope)).split("\n")
        yield from ("", f"  false{f' for {values}' if values else ''}:", f"     {lines[0]}")
        yield from lines[1:_MAX_CULPRIT_LINES]
        if len(lines) > _MAX_CULPRIT_LINES:
            yield "     ..."
