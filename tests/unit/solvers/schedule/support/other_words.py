"""The stub encoder, and a worker in which every reason and every note has the same, meaningless words."""

from collections.abc import Callable
from typing import Any

from stub_encoder import decide, encode  # type: ignore[import-not-found]

from tlaverify.kernel.verdict import Outcome
from tlaverify.solvers.schedule.result import Attempt

__all__ = ["decide", "encode"]


def _meaningless(cls: type, field: str) -> None:
    made: Callable[..., None] = cls.__init__  # type: ignore[misc]

    def __init__(self: object, *args: Any, **named: Any) -> None:
        made(self, *args, **named)
        if getattr(self, field):
            object.__setattr__(self, field, "?")

    cls.__init__ = __init__  # type: ignore[misc]


_meaningless(Outcome, "reason")
_meaningless(Attempt, "note")
