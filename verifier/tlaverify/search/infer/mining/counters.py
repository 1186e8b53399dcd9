"""Sums of the variables that count, as terms for clauses."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, islice
from typing import Final

from tlaverify.kernel.term import Term, builtin
from tlaverify.search.infer.mining.paths import Paths

_MAX_SUMS: Final = 15
"""All pairs of six counters.  Each sum is compared with every other number."""


def _list_counters(paths: Paths) -> Iterator[Term]:
    """The variables that are numbers, and the lengths of those that are sequences."""
    for path in paths.roots.values():
        if all(isinstance(value, int) for _, value in path.values):
            yield path.term
        elif len({len(v) if isinstance(v, tuple) else -1 for _, v in path.values} - {-1}) > 1:
            yield builtin("Len", path.term)


def sum_counters(paths: Paths) -> list[Term]:
    """``a + b`` for pairs of counters, for lemmas such as ``busy + Len(idle) <= Capacity``."""
    return [builtin("+", *pair) for pair in islice(combinations(_list_counters(paths), 2), _MAX_SUMS)]
