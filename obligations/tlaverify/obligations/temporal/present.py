"""Explain a failed temporal proof by facts that only hold at the present instant."""

from tlaverify.kernel.hypotheses import theorem
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.obligations.ptl.decide import DEFAULT_BUDGET
from tlaverify.obligations.temporal.leaf import is_temporal_tautology


def facts_of_the_present(obligation: Obligation, budget: int = DEFAULT_BUDGET) -> tuple[Hypothesis, ...]:
    """The facts that would have to hold at all instants for the obligation to be proved.

    These facts are only usable at the present instant, because they are assumptions about the present state,
    or were proved from those assumptions.  The set is minimal.  It is empty if the obligation is not proved
    even when all facts are boxed.

    budget  the number of steps for each attempt.
    """
    now = [i for i, h in enumerate(obligation.hypotheses) if not h.necessitable]
    if not now or not _follows(obligation, now, budget):
        return ()
    for i in list(now):
        rest = [j for j in now if j != i]
        if _follows(obligation, rest, budget):
            now = rest
    return tuple(obligation.hypotheses[i] for i in now)


def _follows(obligation: Obligation, boxed: list[int], budget: int) -> bool:
    facts = tuple(theorem(h.statement) if i in boxed else h for i, h in enumerate(obligation.hypotheses))
    return is_temporal_tautology(replace(obligation, hypotheses=facts), budget)
