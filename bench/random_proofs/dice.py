"""Random choices whose odds differ from module to module.

A fault needs several rare features at once.  So each module favours a few features and avoids others.
Source: A. Groce et al., "Swarm testing", ISSTA 2012.
"""

from collections.abc import Hashable, Mapping, Sequence
from random import Random
from typing import Final

_FACTORS: Final = (0.1, 0.1, 1, 1, 1, 10)


class Dice(Random):
    """The source of all choices for one module."""

    def __init__(self, seed: str) -> None:
        super().__init__(seed)
        self._factors: dict[Hashable, float] = {}

    def _factor(self, feature: Hashable) -> float:
        if feature not in self._factors:
            self._factors[feature] = self.choice(_FACTORS)
        return self._factors[feature]

    def chance(self, probability: float) -> bool:
        """True with this probability, in every module."""
        return self.random() < probability

    def uses(self, feature: str, probability: float) -> bool:
        """Whether to use a feature.  The odds are multiplied by the module's factor for it."""
        weight = probability * self._factor(feature)
        return self.chance(weight / (weight + 1 - probability))

    def pick_weighted[T](self, weights: Mapping[T, float]) -> T:
        """One of the keys.  Each weight is multiplied by the module's factor for its key."""
        return self.choices(list(weights), [w * self._factor(key) for key, w in weights.items()])[0]

    def pick_recent[T](self, items: Sequence[T]) -> T:
        """One of the items; later ones are more likely."""
        return items[-1 - int(self.expovariate(0.4)) % len(items)]
