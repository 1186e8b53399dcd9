"""End a run at a chosen moment.  Moments are counted, so no test depends on the words of a report."""

from collections.abc import Callable
from itertools import count


def call_at(number: int | None, action: Callable[[], object]) -> Callable[[object], None]:
    """A callback that calls ``action`` at its ``number``-th call, counted from 1; never for None."""
    calls = count(1)

    def callback(_: object) -> None:
        if next(calls) == number:
            action()

    return callback


def press_ctrl_c() -> None:
    raise KeyboardInterrupt
