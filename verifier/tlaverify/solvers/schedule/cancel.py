"""Cancelling work whose result is no longer needed."""


class Cancellation:
    """A cancellation token for one or more obligations.  Any thread may call ``cancel``; it cannot be undone.

    Work under a cancelled token stops within half a second.  Its verdict is ``Unknown``.
    """

    __slots__ = ("_cancelled", "_outer")

    def __init__(self, outer: Cancellation | None = None) -> None:
        """outer: a token; cancelling it cancels this one, too."""
        self._outer = outer
        self._cancelled = False

    def cancel(self) -> None:
        self._cancelled = True

    @property
    def cancelled(self) -> bool:
        """Whether this token, or one that encloses it, was cancelled."""
        return self._cancelled or (self._outer is not None and self._outer.cancelled)
