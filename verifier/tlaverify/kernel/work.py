"""Count steps of work, so that endless work stops, and at the same step on every machine.

Terms share their parts.  So a few definitions, each of which uses the next one twice, can represent a huge
term.
"""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final


class OutOfWork(Exception):
    """The work took more steps than ``at_most`` allows; the text says which work."""


class _Meter(threading.local):
    """left  the number of steps that remain for this thread; None if there is no limit."""

    left: int | None = None
    task: tuple[int, str] = (0, "")


_METER: Final = _Meter()


@contextmanager
def at_most(steps: int, doing: str) -> Iterator[None]:
    """Allow at most ``steps`` steps inside the ``with`` block; the next one raises OutOfWork.

    A nested block has its own limit, and its steps do not count for the outer block.  So its result can be
    cached: the outer block stops at the same step, whether the result was cached or not.

    doing  the purpose of the steps, as a continuation of "it takes more than N steps to".
    """
    before = _METER.left, _METER.task
    _METER.left, _METER.task = steps, (steps, doing)
    try:
        yield
    finally:
        _METER.left, _METER.task = before


def spend(steps: int = 1) -> None:
    """Count steps.  Raises OutOfWork."""
    left = _METER.left
    if left is None:
        return
    if left < steps:
        raise OutOfWork("it takes more than {:,} steps to {}".format(*_METER.task))
    _METER.left = left - steps
