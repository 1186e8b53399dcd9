"""The rows of a model's table: what the states have shown about each check."""

import re
import textwrap
from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.explain.render.trace_text import loop_phrase
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.results import ASSUMPTIONS, Coverage, Finding, Status
from tlaverify.models.states.tlc.find import TOOLBOX_NAME

_MAX_NAME_WIDTH: Final = 32


def model_rows(
    rows: Sequence[tuple[str, str]], findings: Sequence[Finding], module: ModuleInfo, width: int
) -> Iterator[str]:
    """The rows of a model.  If several have the same limits of the exploration, these are stated once."""
    limits = [_limits(f.coverage) for f in findings]
    repeated = [text for (_, row), text in zip(rows, limits, strict=True) if text and text in row]
    if len(repeated) > 1 and len(set(repeated)) == 1:
        shared = repeated[0]
        rows = [(name, row.replace(shared, "", 1)) for name, row in rows]
        rows.append(("(limits)", shared.lstrip(" ,;").removeprefix("and ").replace("of a small", "a small")))
    yield from row_lines([(spell_out(name, module), spell_out(row, module)) for name, row in rows], width)


def row_lines(rows: Sequence[tuple[str, str]], width: int) -> Iterator[str]:
    """The names of checks in one column, and their answers in another."""
    column = min(max((len(name) for name, _ in rows), default=0), _MAX_NAME_WIDTH)
    for name, text in rows:
        yield from textwrap.wrap(
            text,
            width,
            initial_indent=f"  {name:{column}}  ",
            subsequent_indent=" " * (column + 4),
            break_long_words=False,
            break_on_hyphens=False,
        )


def explored_summary(answer: ModelAnswer, no_proof: str = "", remark: str = "") -> str:
    """What the states have shown, in a few words.

    no_proof  is appended if the check is open.
    remark    is appended if it is violated.
    """
    return with_scope(answer, _summary(answer, no_proof, remark))


def with_scope(answer: ModelAnswer, text: str) -> str:
    if answer.initial_only and answer.status is not Status.VIOLATED:
        return f"initial states only: {text}"
    return text


def _summary(answer: ModelAnswer, no_proof: str, remark: str) -> str:
    finding, coverage = answer.finding, answer.finding.coverage
    where = "" if finding.place is None else f" ({finding.place.path}:{finding.place.line})"
    match answer.status:
        case Status.VIOLATED if answer.violation is None:
            return f"violated: {finding.reason}{where}"
        case Status.VIOLATED:
            return _summarise_violation(answer) + remark
        case Status.SAMPLED:
            return f"only sampled: no violation in {plural(coverage.walked, 'step')} through {coverage.count}"
        case Status.BOUNDED:
            return finding.reason + _limits(coverage)
        case Status.WITNESSED:
            return "witnessed in the model"
        case Status.NOT_CHECKED if answer.violation is not None:
            return f"not checked: violated if {' and '.join(answer.violation.trace.given)}"
        case Status.NOT_CHECKED:
            return f"not checked: {finding.reason}{where}{no_proof}"
        case Status.WITHIN_CONSTRAINT:
            return (
                f"no violation within the constraint {' and '.join(coverage.constraints)} ({coverage.count})"
                + no_proof
            )
    if answer.check == ASSUMPTIONS:
        return "true for the constants of the model"
    text = f"true in {coverage.extent}{_limits(coverage)}"
    text += f"; {coverage.stopped}{where}" if coverage.stopped else ""
    text += f"; the TLC model was not explored: {finding.model_refused}" if finding.model_refused else ""
    return text + no_proof


def _summarise_violation(answer: ModelAnswer) -> str:
    violation = answer.violation
    assert violation is not None
    trace = violation.trace
    steps = len(trace.actions)
    text = f"violated after {plural(steps, 'step')}" if steps else "violated in an initial state"
    if trace.loop is not None:
        text = f"violated by a behaviour that {loop_phrase(trace)}"
    elif not violation.shortest:
        text += " (possibly not the shortest trace)"
    if violation is not answer.finding.violation and answer.finding.coverage.states:
        coverage = answer.finding.coverage
        text += f" {coverage.locate(violation)}; true in {coverage.extent} of the model"
    text += f", if {' and '.join(trace.given)}" if trace.given else ""
    text += f"; {answer.finding.hiding}" if answer.finding.hidden_by else ""
    return text


def _limits(coverage: Coverage) -> str:
    text = "" if coverage.model else " of a small instance"
    text += f" within {' and '.join(coverage.constraints)}" if coverage.constraints else ""
    text += f" up to {' and '.join(coverage.reductions)}" if coverage.reductions else ""
    text += f", and in {coverage.walked} steps of random walks" if coverage.walked else ""
    return text + (f"; the model replaces {', '.join(coverage.replaced)}" if coverage.replaced else "")


def spell_out(text: str, module: ModuleInfo) -> str:
    """Replace each name that the TLA+ Toolbox has generated by the user's expression in the module.

    Before and after::

        within constr_170000000000006000        within `now <= 3`
    """

    def expression(found: re.Match[str]) -> str:
        entry = module.scope.lookup(found[0])
        if not isinstance(entry, Defined) or entry.definition.params:
            return found[0]
        return f"`{show(entry.definition.body, ONE_LINE)}`"

    return TOOLBOX_NAME.sub(expression, text)
