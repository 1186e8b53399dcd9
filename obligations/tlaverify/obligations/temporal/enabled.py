"""Derive facts about ENABLED from facts about actions.

``ENABLED A`` is true in a state if A is true for some next state.  Suppose that A => B follows from facts
that hold for every possible next state.  Then ENABLED A => ENABLED B is true in this state; if the facts hold
at all instants, it is true at all instants.

A fact holds for every possible next state if it was proved from assumptions of level STATE at most
(``Hypothesis.under``).  An action or a temporal formula among the assumptions could restrict the next state.
"""

from collections.abc import Callable, Mapping, Sequence

from msgspec import Struct

from tlaverify.kernel.term import Term
from tlaverify.obligations.ptl.certificate import certificate_query
from tlaverify.obligations.ptl.decide import Closed, decide
from tlaverify.obligations.ptl.formula import FALSE, TRUE, Formula, always, conj, implies, not_

MAX_ACTIONS = 6  # with more actions, there are too many pairs to try
_MAX_TABLEAU_STEPS = 2_000


class TemporalFact(Struct, frozen=True):
    """The propositional formula of a fact, with ``[]`` if the fact holds at all instants.

    boxed     whether it holds at all instants.
    any_next  whether it holds for every possible next state.
    """

    formula: Formula
    boxed: bool
    any_next: bool


def enabled_facts(
    enabled: Mapping[Formula, Term],
    formula: Callable[[Term], Formula],
    facts: Sequence[TemporalFact],
    rigid: frozenset[str],
) -> dict[Formula, str]:
    """The implications between atoms ``ENABLED A`` that follow from the facts.

    Each comes with a query.  It may be used only if that query is unsatisfiable.

    enabled  maps the formula of each ENABLED to its action.
    formula  translates an action to a propositional formula.
    """
    if not enabled or len(enabled) > MAX_ACTIONS:
        return {}
    actions = [(holds, formula(action)) for holds, action in enabled.items()]
    now = [f.formula for f in facts if f.any_next]
    ever = [f.formula for f in facts if f.any_next and f.boxed]
    out: dict[Formula, str] = {}
    for left, a in [*actions, (TRUE, TRUE)]:
        for right, b in [*actions, (FALSE, FALSE)]:
            if left == right or (left, right) == (TRUE, FALSE):
                continue
            rule = implies(left, right)
            if query := _certify(conj((*ever, a, not_(b))), rigid):
                out[always(rule)] = query
            elif len(ever) < len(now) and (query := _certify(conj((*now, a, not_(b))), rigid)):
                out[rule] = query
    return out


def _certify(formula: Formula, rigid: frozenset[str]) -> str | None:
    """The query that checks that the formula has no model; None if no certificate is found."""
    result = decide(formula, rigid, _MAX_TABLEAU_STEPS)
    return certificate_query(formula, rigid, result.layers) if isinstance(result, Closed) else None
