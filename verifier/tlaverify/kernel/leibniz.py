"""Decide whether a term depends only on the present values of some variables.

An operator is Leibniz if equal arguments give equal results.  ``Same(a) == a' = a`` is not: it also reads its
argument in the next state.  Source: L. Lamport, "TLA+2: A Preliminary Guide", section 5.
"""

from collections.abc import Sequence, Set

from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Kind, Lambda, Let, Level, Symbol, Term


def is_leibniz(term: Term, variables: Set[Symbol], definitions: Definitions) -> bool:
    """Whether ``term`` is known to evaluate these free variables in the present state only."""
    if term.free.isdisjoint(variables):
        return True
    if isinstance(term, Let):
        # A definition can carry a variable to any place in the LET, so no place may read another state.
        places = (t for t in subterms(term) if not _is_bound_inside(t, term))
        return not any(_read_elsewhere(t, definitions) for t in places)
    if any(not part.free.isdisjoint(variables) for part in _read_elsewhere(term, definitions)):
        return False
    return all(is_leibniz(part, variables, definitions) for part in children(term))


def is_leibniz_operator(operator: Lambda, definitions: Definitions) -> bool:
    """Whether the operator is known to be Leibniz in all its parameters."""
    return is_leibniz(operator.body, frozenset(operator.params), definitions)


def _is_bound_inside(part: Term, whole: Let) -> bool:
    return isinstance(part, Apply) and part.op.kind is Kind.BOUND and part.op not in whole.free


def _read_elsewhere(term: Term, definitions: Definitions) -> Sequence[Term]:
    """The immediate subterms that the outermost construct may evaluate in another state."""
    if isinstance(term, Bind):
        return (term.body,) if term.binder.temporal else ()
    if not isinstance(term, Apply):
        return ()
    op, args = term.op, term.args
    if op.kind is Kind.BUILTIN:
        return args if op.name in OPERATOR_LEVEL else ()
    if op.kind is not Kind.BOUND and op.level is Level.CONSTANT:
        # It has no prime of its own, but it may pass its arguments to an operator that it is given.
        operators = (a for a in args if isinstance(a, Lambda))
        return () if all(is_leibniz_operator(a, definitions) for a in operators) else args
    definition = definitions.get(op)
    if definition is None or len(definition.leibniz) != len(args):
        return args  # an operator parameter or ``NEW STATE P(_)`` may stand for ``P(e) == e' = 0``
    return [a for a, leibniz in zip(args, definition.leibniz, strict=True) if not leibniz]
