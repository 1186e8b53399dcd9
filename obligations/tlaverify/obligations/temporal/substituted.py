"""Explain a failed refinement proof: fairness in an instance differs from fairness of the substituted action.

``INSTANCE M WITH x <- e`` substitutes e for x in ``WF_v(A)`` of M after its ENABLED has been expanded, which
quantifies over the next value of x.  So the result is not ``WF_v(A)`` with e for x.  Source: "Specifying
Systems", section 17.6.
"""

from __future__ import annotations

from dataclasses import replace

from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Apply, Bind, Binder, Term, builtin, is_builtin
from tlaverify.obligations.expand import Expander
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
    if is_builtin(term, "\\/") and len(term.args) == 2:
        never, again = term.args
        step = _under(again, "[]", "<>")
        for name, outer, inner in (("WF_", "[]", "<>"), ("SF_", "<>", "[]")):
            idle = _under(never, outer, inner)
            if is_builtin(idle, "~") and is_builtin(step, "<<>>_") and _is_written_out(idle.args[0]):
                condition = builtin(name, step.args[1], step.args[0])
                found[condition] = None
                return condition
    return map_children(term, lambda t: _as_written(t, found))


def _under(term: Term, outer: str, inner: str) -> Apply:
    """The F in ``outer inner F``; TRUE if the term has another form."""
    if is_builtin(term, outer) and is_builtin(term.args[0], inner):
        part = term.args[0].args[0]
        if isinstance(part, Apply):
            return part
    return builtin("TRUE")


def _is_written_out(term: Term) -> bool:
    """Whether the term is an ENABLED that ``semantics.unfold`` expanded: a quantifier over next values."""
    return (
        isinstance(term, Bind)
        and term.binder is Binder.EXISTS
        and all("$next" in b.symbol.name for b in term.bounds)
    )
