"""Compare the inductive invariants of a module with their ledger (ADR 100)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tlaverify.check.ledger.compare import ACCEPT, Change
from tlaverify.check.ledger.model import STRENGTHS, InductiveLine


def compare_inductive(
    module: str, old: Sequence[InductiveLine], new: Sequence[InductiveLine]
) -> Iterator[Change]:
    """A weaker answer is a regression.  A new check or a changed statement needs a review."""
    listed, found = ({line.check: line for line in lines} for lines in (old, new))
    for check in listed | found:
        before, now = listed.get(check), found.get(check)
        name, what = f"{module}:{check}", f"the inductive check `{check}` of {module}"
        if now is None:
            yield Change("ledger-weaker", name, f"{what} is gone")
        elif before is None:
            yield Change("ledger-model", name, f"{what} is new", hints=(ACCEPT,))
        elif losses := tuple(_list_losses(before, now)):
            yield Change("ledger-weaker", name, f"{what} is weaker than in the ledger", losses)
        elif before.statement != now.statement:
            yield Change("ledger-model", name, f"the statement of {what} has changed", hints=(ACCEPT,))
        elif before != now:
            yield Change("", name, f"{what} is stronger than in the ledger")


def _list_losses(before: InductiveLine, now: InductiveLine) -> Iterator[str]:
    """A result for larger constants does not imply one for smaller constants, so each choice must stay."""
    if STRENGTHS.index(now.strength) < STRENGTHS.index(before.strength):
        yield f"its strength is `{now.strength}`, was `{before.strength}`"
    elif before.strength != "failed":
        yield from (
            f"{name} is no longer checked" for name in before.invariants if name not in now.invariants
        )
        if now.strength != "proved":
            yield from (
                f"it is no longer checked for {c}" for c in before.constants if c not in now.constants
            )
        yield from (f"it now depends on {limit}" for limit in now.limits if limit not in before.limits)
