"""Prove an obligation by propositional temporal reasoning."""

from collections.abc import Iterator
from typing import Final

from tlaverify.kernel.exact import exact_queries
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Query
from tlaverify.obligations.ptl.certificate import certificate_query
from tlaverify.obligations.ptl.decide import DEFAULT_BUDGET, Closed, Exhausted, Satisfiable, decide
from tlaverify.obligations.temporal.abstraction import abstract_obligation
from tlaverify.obligations.temporal.arbitrary import for_arbitrary_constants, with_instances

ENCODING: Final = "temporal/2"
"""The name and version of the encoding of certificates."""


def decide_temporal(
    obligation: Obligation, budget: int = DEFAULT_BUDGET
) -> tuple[Query, ...] | Satisfiable | Exhausted:
    """Search for a model of the negated obligation by the temporal decision procedure.

    If there is none, returns queries that check the certificates: the obligation is valid if all are
    unsatisfiable.  Returns Satisfiable with a model if there is one; this is not a counterexample, because
    atoms are abstractions.  Returns Exhausted after ``budget`` steps.  If the goal is quantified, it is then
    tried for arbitrary constants.  A step that cites PTL is also tried with instances of its facts.

    Raises DiagnosticError for a prime around an action or a temporal formula.
    """
    found = _decide(obligation, budget)
    for variant in () if isinstance(found, list) else _variants(obligation):
        if isinstance(again := _decide(variant, budget), list):
            found = again
            break
    return exact_queries(obligation, found, ENCODING) if isinstance(found, list) else found


def is_temporal_tautology(obligation: Obligation, budget: int = DEFAULT_BUDGET) -> bool:
    """Whether the search finds certificates.  No solver checks them, so this serves for advice only."""
    return isinstance(decide_temporal(obligation, budget), tuple)


def _variants(obligation: Obligation) -> Iterator[Obligation]:
    """Obligations that imply the given one, and show more of it to propositional logic."""
    if (opened := for_arbitrary_constants(obligation)) is not None:
        yield opened
    if "ptl" in obligation.backends and (likely := with_instances(obligation, wide=False)):
        yield likely
        if (wide := with_instances(obligation, wide=True)) and wide.hypotheses != likely.hypotheses:
            yield wide


def _decide(obligation: Obligation, budget: int) -> list[str] | Satisfiable | Exhausted:
    abstraction = abstract_obligation(obligation)
    found = decide(abstraction.formula, abstraction.rigid, budget)
    if not isinstance(found, Closed):
        return found
    query = certificate_query(abstraction.formula, abstraction.rigid, found.layers)
    return [query, *abstraction.side_queries]
