"""How often each action of a model was taken."""

from collections.abc import Iterable, Iterator, Sequence

from tlaverify.check.session.outcome.transcript import ActionRow
from tlaverify.models.modelcheck.results import Coverage, Finding


def action_rows(findings: Iterable[Finding]) -> tuple[ActionRow, ...]:
    """The counts of the model's exploration, as far as any of the findings has followed it."""
    own = (finding.coverage for finding in findings if finding.coverage.model and not finding.hidden_by)
    latest = max(own, key=lambda coverage: sum(a.taken for a in coverage.actions), default=Coverage())
    return tuple(ActionRow(a.name, a.place.line, a.taken, a.new_states) for a in latest.actions)


def coverage_lines(rows: Sequence[ActionRow]) -> Iterator[str]:
    """A table with a heading; nothing without rows."""
    table = [("action", "line", "taken", "new states")] if rows else []
    table += ((row.action, str(row.line), str(row.taken), str(row.new_states)) for row in rows)
    widths = [max(map(len, column)) for column in zip(*table, strict=True)]
    for name, *numbers in table:
        yield "  ".join(["", name.ljust(widths[0]), *map(str.rjust, numbers, widths[1:])])
