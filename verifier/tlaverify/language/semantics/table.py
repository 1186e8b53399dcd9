"""A persistent mapping: extending it creates a new one, which shares most of its data.  No value is None."""

from collections.abc import ItemsView, Iterator, Mapping
from typing import Any


class Table[K, V](Mapping[K, V]):
    """Layers of dictionaries, the newest last.  From newest to oldest, their sizes at least double.

    A look-up needs at most log2(n) dictionary look-ups; an extension copies O(log n) entries on average.  So
    the thousand scopes of a proof with a thousand steps do not need a thousand copies of the module's names.
    """

    __slots__ = ("_layers",)

    def __init__(self, layers: tuple[dict[K, V], ...] = ()) -> None:
        self._layers = layers

    def with_(self, items: Mapping[K, V]) -> Table[K, V]:
        """This table and ``items``, which take precedence."""
        if not items:
            return self
        layers = self._layers
        top = dict(items)
        while layers and len(layers[-1]) < 2 * len(top):
            top = {**layers[-1], **top}
            layers = layers[:-1]
        return Table((*layers, top))

    def get(self, key: K, default: V | None = None) -> V | None:  # type: ignore[override]
        for layer in reversed(self._layers):
            if (value := layer.get(key)) is not None:
                return value
        return default

    def __getitem__(self, key: K) -> V:
        if (value := self.get(key)) is None:
            raise KeyError(key)
        return value

    def __contains__(self, key: Any) -> bool:
        return self.get(key) is not None

    def as_dict(self) -> dict[K, V]:
        """A copy with one layer."""
        return {**layer for layer in self._layers}

    def items(self) -> ItemsView[K, V]:
        """The items, without a look-up for each key."""
        return self.as_dict().items()

    def __iter__(self) -> Iterator[K]:
        return iter(self.as_dict())

    def __len__(self) -> int:
        return len(self.as_dict())
