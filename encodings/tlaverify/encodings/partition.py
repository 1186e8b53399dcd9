"""Disjoint sets (union-find)."""

from collections.abc import Hashable


class Partition:
    """At first, each item is alone in its class."""

    def __init__(self) -> None:
        self._parents: dict[Hashable, Hashable] = {}

    def find(self, item: Hashable) -> Hashable:
        """The representative of the item's class."""
        root = item
        while root in self._parents:
            root = self._parents[root]
        if root != item:
            self._parents[item] = root
        return root

    def join(self, one: Hashable, other: Hashable) -> None:
        if (first := self.find(one)) != (second := self.find(other)):
            self._parents[second] = first
