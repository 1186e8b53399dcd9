"""Classify the stability of an obligation by the number of its mutants that were solved.

Source: Zhou et al., "Mariposa" (FMCAD 2023).  The paper calls a query *stable*, *unstable* or *unsolvable*
according to hypothesis tests on the success rate of its mutants, and *inconclusive* if there are too few.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from enum import Enum
from statistics import NormalDist
from typing import Final

SOLVABLE: Final = 0.05
"""A query with a success rate below this is unsolvable."""

STABLE: Final = 0.95
"""A query with a success rate above this is stable."""

SIGNIFICANCE: Final = 0.05
"""The customary level of a statistical test."""

MIN_MUTANTS: Final = 52
"""With fewer mutants, not even a success rate of 100 % is significantly above STABLE.  The paper uses 60."""


class Category(Enum):
    """The categories of the paper."""

    STABLE = "stable"
    UNSTABLE = "unstable"
    UNSOLVABLE = "unsolvable"
    INCONCLUSIVE = "inconclusive"


def categorise_by_count(solved: int, tried: int) -> Category:
    """The category of exactly these variants: a single failure makes the obligation UNSTABLE.

    This is stricter than ``inferred``, which estimates the success rate among all possible mutants.

    >>> categorise_by_count(19, 20)
    <Category.UNSTABLE: 'unstable'>
    """
    if not tried:
        return Category.INCONCLUSIVE
    if solved == tried:
        return Category.STABLE
    return Category.UNSTABLE if solved else Category.UNSOLVABLE


def infer_category(counts: Iterable[tuple[int, int]]) -> Category:
    """The paper's category, from (solved, tried) for each kind of mutation, at a significance level of 5 %.

    A kind is unsolvable if its rate is significantly below 5 %, unstable if significantly below 95 %, and
    stable if significantly above 95 %.  If the kinds disagree, the query is unstable.  Kinds with fewer than
    ENOUGH mutants are ignored.

    >>> infer_category([(60, 60), (60, 60)]), infer_category([(60, 60), (40, 60)]), infer_category([(10, 10)])
    (<Category.STABLE: 'stable'>, <Category.UNSTABLE: 'unstable'>, <Category.INCONCLUSIVE: 'inconclusive'>)
    """
    each = {_one(solved, tried) for solved, tried in counts if tried >= MIN_MUTANTS}
    categories = each - {Category.INCONCLUSIVE}
    if not categories:
        return Category.INCONCLUSIVE
    return categories.pop() if len(categories) == 1 else Category.UNSTABLE


def _one(solved: int, tried: int) -> Category:
    if _below(solved, tried, SOLVABLE) <= SIGNIFICANCE:
        return Category.UNSOLVABLE
    below = _below(solved, tried, STABLE)
    if below <= SIGNIFICANCE:
        return Category.UNSTABLE
    return Category.STABLE if 1 - below <= SIGNIFICANCE else Category.INCONCLUSIVE


def _below(solved: int, tried: int, rate: float) -> float:
    """The probability of so few successes if each has the probability ``rate`` (one-proportion Z-test)."""
    deviation = math.sqrt(rate * (1 - rate) / tried)
    return NormalDist().cdf((solved / tried - rate) / deviation)
