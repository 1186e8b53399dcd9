"""Remove the citations that proofs do not need.

Source: Junker, "QuickXplain: preferred explanations and relaxations for over-constrained problems" (2004).
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterator, Sequence
from math import inf
from typing import Generic, TypeVar

from tlaverify.induction.engine.effort import Effort
from tlaverify.kernel.sequent import Obligation
from tlaverify.solvers.schedule.result import Result

T = TypeVar("T")


class ShrinkingLeaf(ABC, Generic[T]):
    """A proved obligation with citations of type T.  ``work`` has the nominal seconds of its trials."""

    def __init__(self, obligation: Obligation, effort: Effort) -> None:
        self.obligation, self.effort, self.work = obligation, effort, 0.0

    @abstractmethod
    def propose_removals(self) -> Iterator[list[T]]:
        """The citations to try without.  Each trial ends before the next is proposed."""

    @abstractmethod
    def without(self, citations: Collection[T]) -> Obligation:
        """The obligation of a trial."""

    @abstractmethod
    def accept(self, citations: Collection[T], result: Result) -> None:
        """Remove the citations, because the trial without them has succeeded."""


def minimise(
    leaves: Sequence[ShrinkingLeaf[T]],
    check: Callable[[Sequence[Obligation], Effort], Sequence[Result]],
    max_work: float,
    max_work_of_leaf: float = inf,
) -> bool:
    """Shorten the leaves in rounds, so that the workers share the trials and the leaves share the budget.

    The limits are in nominal seconds.  Returns False if ``max_work`` has ended the trials.
    """
    removals = {leaf: leaf.propose_removals() for leaf in leaves}
    while sum(leaf.work for leaf in leaves) < max_work:
        batches: dict[Effort, list[tuple[ShrinkingLeaf[T], list[T]]]] = {}
        for leaf in leaves:
            if leaf.work < max_work_of_leaf and (citations := next(removals[leaf], None)):
                batches.setdefault(leaf.effort, []).append((leaf, citations))
        if not batches:
            return True
        for effort, batch in batches.items():
            results = check([leaf.without(citations) for leaf, citations in batch], effort)
            for (leaf, citations), result in zip(batch, results, strict=True):
                leaf.work += result.work
                if result.proved:
                    leaf.accept(citations, result)
    return False
