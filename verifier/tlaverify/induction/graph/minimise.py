"""Remove the citations that proofs do not need, such as the assumptions and definitions of a proved step.

Source: Junker, "QuickXplain: preferred explanations and relaxations for over-constrained problems" (2004).
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from math import inf
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.encodings.encode import STRATEGIES
from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, conjunction, is_builtin
from tlaverify.kernel.verdict import Cause
from tlaverify.language.semantics.printing import called
from tlaverify.solvers.minimal import bisect
from tlaverify.solvers.schedule.result import Result

_MAX_WORK_OF_ASSUMPTIONS: Final = 1.5
"""The nominal seconds for finding the assumptions of a cell.  This is one turn of a search."""
_QUERY_WORK: Final = 0.02
"""The nominal seconds for encoding a query.  A row of a large system has dozens."""


class ShrinkingLeaf[T](ABC):
    """A proved obligation with the citations ``kept``.  ``work`` has the nominal seconds of its trials."""

    def __init__(self, obligation: Obligation, effort: Effort) -> None:
        self.obligation, self.effort, self.work = obligation, effort, 0.0
        self.kept: list[T] = []

    @abstractmethod
    def propose_removals(self) -> Iterator[list[T]]:
        """The citations to try without.  Each trial ends before the next is proposed."""

    @abstractmethod
    def without(self, citations: Collection[T]) -> Obligation:
        """The obligation of a trial."""

    def accept(self, citations: Collection[T], result: Result) -> None:
        """Remove the citations, because the trial without them has succeeded."""
        self.obligation = self.without(citations)
        self.kept = [citation for citation in self.kept if citation not in citations]


def minimise[T](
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


def find_needed_assumptions(
    obligation: Obligation,
    assumptions: Iterable[Term],
    effort: Effort,
    trials: CellTrials,
    likely: Collection[Term] = (),
) -> list[Term]:
    """Those of the assumptions without which this effort does not prove the obligation.

    likely  those that other steps have needed.  Of these, only the switches are tested again.
    """
    leaf = _Assumptions(obligation, effort, assumptions, likely)

    def check(obligations: Sequence[Obligation], effort: Effort) -> list[Result]:
        results = trials.check(obligations, effort)
        return [replace(result, work=result.work + _QUERY_WORK * len(result.attempts)) for result in results]

    minimise([leaf], check, _MAX_WORK_OF_ASSUMPTIONS * trials.prover.options.budget)
    return leaf.kept


def narrow_effort(effort: Effort, proof: Result) -> Effort:
    """Keep the encodings that have found the proof or run out of resources.

    One that has given up would do so with fewer assumptions, too.  Those after the proof are slow to fail.
    """
    hopeful = [a for a in proof.attempts if a.outcome and a.outcome.cause is Cause.BUDGET]
    hopeful += proof.attempts[-1:]
    names = {attempt.encoding.partition("/")[0] for attempt in hopeful}
    # An effort that names its encodings gets only Z3.
    if {attempt.solver for attempt in hopeful} != {"z3"} or not names <= {*STRATEGIES}:
        return effort
    return replace(effort, encodings=tuple(sorted(names)))


class _Assumptions(ShrinkingLeaf[Term]):
    def __init__(
        self, obligation: Obligation, effort: Effort, assumptions: Iterable[Term], likely: Collection[Term]
    ) -> None:
        super().__init__(obligation, effort)
        # A switch that one step needs must not displace a milder assumption in another.
        self._likely = [formula for formula in likely if not is_builtin(formula, "=")]
        # The work may not suffice to test all.  Switches and bounds exclude cases that the user cares about.
        self.kept = sorted(assumptions, key=lambda f: (not is_builtin(f, "="), not is_builtin(f, "<")))

    def propose_removals(self) -> Iterator[list[Term]]:
        if others := [formula for formula in self.kept if formula not in self._likely]:
            yield others
        yield from bisect([f for f in self.kept if f not in self._likely], lambda: self.kept)

    def without(self, citations: Collection[Term]) -> Obligation:
        hypotheses = tuple(h for h in self.obligation.hypotheses if h.statement not in citations)
        return replace(self.obligation, hypotheses=hypotheses)


def drop_citations(proof: ByProof, shorter: Obligation, names: Iterable[str]) -> ByProof:
    """The proof without these citations, and without the definitions that only they have led to."""
    gone, stated = set(names), [h.statement for h in shorter.hypotheses]
    if len(terms := [s for s in stated if isinstance(s, Term)]) == len(stated):
        reached = reach_symbols(shorter, shorter.goal, *terms)
        gone.update(called(symbol, shorter.names) for symbol in shorter.visible if symbol not in reached)
    return ByProof(
        tuple(name for name in proof.facts if name not in gone),
        tuple(name for name in proof.definitions if name not in gone),
    )


def reach_symbols(obligation: Obligation, *terms: Term) -> Collection[Symbol]:
    """The symbols in the terms, and in the definitions that the obligation expands for them."""
    known = obligation.definitions
    return symbols_in(conjunction(terms), {s: known[s] for s in obligation.visible if s in known})
