r"""Nest quantifiers so that tlapm can instantiate them.

Before: ``\A Q, R \in Quorum : Q \cap R # {}``
After:  ``\A Q \in Quorum : \A R \in Quorum : Q \cap R # {}``

tlapm leaves the triggers to Z3, which prefers a term with all variables of a quantifier. So it uses the first
formula only if the term ``Q \cap R`` occurs elsewhere, but the second for any two quorums.
"""

from __future__ import annotations

from typing import Final

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.rewrite import map_children, subterms
from tlaverify.kernel.term import Apply, Bind, Binder, Term, is_builtin, is_builtin_of

_NO_TRIGGERS: Final = ("=", "~", "/\\", "\\/", "=>", "<=>")


def nest_quantifiers(formula: Term) -> Term:
    """Split the leading universal quantifiers if a term joins several of their variables."""
    if is_builtin(formula, "/\\"):
        return map_children(formula, nest_quantifiers)
    if not isinstance(formula, Bind) or formula.binder is not Binder.FORALL:
        return formula
    bounds, body = open_bind(formula)
    own, groups = {bound.symbol for bound in bounds}, [bounds]
    terms = (t for t in subterms(body) if isinstance(t, Apply) and not is_builtin_of(t, _NO_TRIGGERS))
    if joining := [term for term in terms if len(term.free & own) > 1]:
        # A tuple is a good trigger.  Without it, the solver would build all tuples of the known values.
        together = next((term.free for term in joining if is_builtin(term, "<<>>")), frozenset())
        groups = [tuple(b for b in bounds if b.symbol in together)]
        groups += ((b,) for b in bounds if b.symbol not in together)
    body = nest_quantifiers(body)
    for group in filter(None, reversed(groups)):
        body = bind(Binder.FORALL, group, body)
    return body
