"""Mark the pairs of sets and functions to which the axiom of extensionality should apply."""

from tlaverify.encodings import smt
from tlaverify.encodings.comparisons import arguments_to_compare, sides_to_compare
from tlaverify.encodings.encoder import Encoder
from tlaverify.encodings.smt import BOOL, Expr, U


def compare_arguments(enc: Encoder) -> list[Expr]:
    """Marks for pairs of sets or functions that are arguments of one operator, or tested against one set."""
    pairs = arguments_to_compare(tuple(enc.arguments), enc.derives_types)
    return [smt.app("ext!", pair, BOOL) for pair in pairs]


def mark_extensionality(e: Expr, positive: bool = True) -> Expr:
    """Replace ``~(a = b)`` of sort U by ``~(a = b) /\\ ext!(a, b)``.

    ``ext!`` is true for all pairs in the intended model.  It only triggers the axiom of extensionality for
    this pair.
    """
    if e.bound:
        return e.with_args((mark_extensionality(e.args[0], positive),))
    if e.op is smt.NOT:
        return smt.not_(mark_extensionality(e.args[0], not positive))
    if e.op is smt.AND:
        return smt.conj(mark_extensionality(a, positive) for a in e.args)
    if e.op is smt.OR:
        return smt.disj(mark_extensionality(a, positive) for a in e.args)
    if e.op is smt.EQ and not positive and e.args[0].sort == U:
        return smt.disj((e, *(smt.not_(smt.app("ext!", pair, BOOL)) for pair in sides_to_compare(*e.args))))
    return e
