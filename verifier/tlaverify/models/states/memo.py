"""A cache whose hits need no call of a Python function."""

from collections.abc import Callable


class Memo[K, V](dict[K, V]):
    """The results of a function.  It starts anew when it has ``size`` of them."""

    __slots__ = ("_find", "_size")

    def __init__(self, find: Callable[[K], V], size: int | None = None) -> None:
        self._find, self._size = find, size

    def __missing__(self, key: K) -> V:
        if len(self) == self._size:
            self.clear()
        found = self[key] = self._find(key)
        return found
