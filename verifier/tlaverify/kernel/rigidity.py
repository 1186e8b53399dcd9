"""Which terms have the same value in all states, and which subterms are evaluated in other states.

Source: L. Lamport, "Specifying Systems", section 17.2.
"""

from collections.abc import Set

from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Bind, Kind, Lambda, Let, Level, Symbol, Term


def is_modal(term: Term) -> bool:
    """Whether the term's outermost construct may evaluate its parts in other states.

    These constructs are the prime, ENABLED, the other operators of actions and temporal logic, and the
    temporal quantifiers.  LAMBDA and LET count too, because the caller of an operator may prime its value.
    """
    if isinstance(term, Apply):
        return term.op.name in OPERATOR_LEVEL and term.op.kind is Kind.BUILTIN
    return isinstance(term, Lambda | Let) or (isinstance(term, Bind) and term.binder.temporal)


def is_rigid(term: Term) -> bool:
    """Whether the syntax of ``term`` shows that it has the same value in all states."""
    if is_modal(term):
        return False
    if isinstance(term, Apply):
        op = term.op
        if op.level is not Level.CONSTANT or op.kind is Kind.VARIABLE or not op.rigid:
            return False
        if len(term.args) < op.arity:
            return False
    return all(map(is_rigid, children(term)))


def occurs_under_modality(variables: Set[Symbol], term: Term) -> bool:
    """Whether one of the free ``variables`` may be evaluated in another state.

    That is the case inside a construct that ``is_modal``, and in an argument of an operator that takes
    operators.
    """
    if term.free.isdisjoint(variables):
        return False
    parts = tuple(children(term))
    if is_modal(term) or any(isinstance(part, Lambda) for part in parts):
        return True
    return any(occurs_under_modality(variables, part) for part in parts)
