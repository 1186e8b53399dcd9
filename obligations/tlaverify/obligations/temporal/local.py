"""Convert ASSUME/PROVE statements to formulas."""

from tlaverify.kernel.binders import forall, fresh
from tlaverify.kernel.rewrite import with_symbols
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import Bound, Kind, Level, Term, builtin


def local_formula(sequent: Sequent) -> Term | None:
    """Convert ``ASSUME NEW x \\in S, A PROVE B`` to ``\\A x \\in S : A => B``.

    A proof of the statement proves this formula at a single instant.  None if there is no such formula: for
    NEW operators, variables, states or actions, and for boxed assumptions.
    """
    if sequent.boxed:
        return None
    out: Term = sequent.goal
    for element in reversed(sequent.context):
        if isinstance(element, New):
            symbol = element.symbol
            if symbol.kind is not Kind.CONSTANT or symbol.arity or symbol.level is not Level.CONSTANT:
                return None
            variable = fresh(symbol.name)
            out = forall((Bound(variable, element.domain),), with_symbols(out, {symbol: variable}))
        elif isinstance(element, Sequent):
            inner = local_formula(element)
            if inner is None:
                return None
            out = builtin("=>", inner, out)
        else:
            out = builtin("=>", element, out)
    return out
