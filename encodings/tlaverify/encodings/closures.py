"""Symbols for sets, functions, sequences and choices that are used as values of the sort U.

``{x \\in S : x > n}`` becomes ``set!3(S, n)``: a symbol for the shape of the expression, applied to its
largest subterms without x.  So expressions with equal subterms are equal by congruence.  And a lemma about
``[f EXCEPT ![p] = s]`` for all f, p, s uses the same symbol as ``[pc EXCEPT ![i] = "L"]``.
"""

from collections.abc import Mapping

from msgspec import Struct

from tlaverify.encodings import smt
from tlaverify.encodings.smt import INT, Expr, U


class LiftedTerm(Struct, frozen=True):
    """An expression that has got a symbol.

    term    the symbol applied to the subterms.
    shape   the symbol applied to variables.
    x       the bound variable of ``bodies``.
    bodies  the expressions that define the value, with these variables in place of the subterms.
    fresh   whether the symbol is new, so that its axioms must still be stated.
    """

    term: Expr
    shape: Expr
    x: Expr
    bodies: tuple[Expr, ...]
    fresh: bool


def find_shape(x: Expr, bodies: tuple[Expr, ...]) -> tuple[tuple[Expr, ...], Mapping[Expr, Expr]]:
    """The bodies with standard variables, and the variable for each subterm that was taken out."""
    parts: dict[Expr, Expr] = {}
    keep, standard = frozenset((x,)), {x: smt.var("x", x.sort)}
    shapes = tuple(smt.canonical(smt.replace(_abstract(b, keep, parts), standard)) for b in bodies)
    return shapes, parts


def _abstract(e: Expr, keep: frozenset[Expr], parts: dict[Expr, Expr]) -> Expr:
    """``e`` with variables for its largest subterms that do not use ``keep``; adds these to ``parts``."""
    if e in keep:
        return e
    movable = e.op is smt.VARIABLE or (e.sort in (U, INT) and e.op is not smt.LITERAL)
    if movable and not e.free & keep:
        found = parts.get(e)
        if found is None:
            found = parts[e] = smt.var(f"p{len(parts)}", e.sort)
        return found
    if e.bound:
        inner = keep | frozenset(e.bound)
        pats = tuple(tuple(_abstract(t, inner, parts) for t in p) for p in e.pats)
        return smt.quantified(e.op, _abstract(e.args[0], inner, parts), e.bound, pats)
    if not e.args:
        return e
    return e.with_args(tuple(_abstract(a, keep, parts) for a in e.args))
