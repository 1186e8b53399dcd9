"""Explain a failed refinement proof: fairness in an instance differs from fairness of the substituted action.

``INSTANCE M WITH x <- e`` substitutes e for x in ``WF_v(A)`` of M after its ENABLED has been expanded, which
quantifies over the next value of x.  So the result is not ``WF_v(A)`` with e for x.  Source: "Specifying
Systems", section 17.6.
"""

from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.temporal.fairness import written_out_fairness
from tlaverify.obligations.temporal.leaf import is_temporal_tautology


def mistaken_fairness(obligation: Obligation) -> tuple[Term, ...]:
    """The conditions ``WF_v(A)`` that the proof seems to confuse with the fairness of an INSTANCE.

    Empty if the obligation stays unproved even when the two are identified.
    """
    expander = Expander(obligation.definitions, obligation.visible)
    found: dict[Term, None] = {}
    facts = tuple(
        restate(h, _as_written(expander.expand(h.statement), found)) if isinstance(h.statement, Term) else h
        for h in obligation.hypotheses
    )
    goal = _as_written(expander.expand(obligation.goal), found)
    if not found:
        return ()
    other = replace(obligation, hypotheses=facts, goal=goal)
    return tuple(found) if is_temporal_tautology(other) else ()


def _as_written(term: Term, found: dict[Term, None]) -> Term:
    """Replace ``[]<>~E \\/ []<><<A>>_v`` by ``WF_v(A)``, if E is the expanded ENABLED of an instance."""
    if (fairness := written_out_fairness(term)) is not None:
        found[fairness[1]] = None
        return fairness[1]
    return map_children(term, lambda t: _as_written(t, found))
