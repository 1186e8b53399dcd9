r"""Recognise the meaning of a recursive function definition ``f[x \in S] == e``."""

from tlaverify.kernel.shapes import is_choose, is_function
from tlaverify.kernel.term import Bind, Term, is_builtin, ref


def recursive_constructor(term: Term) -> Bind | None:
    r"""Return the function constructor of ``CHOOSE f : f = [x \in S |-> e]``; None for other terms."""
    if not is_choose(term) or not is_builtin(term.body, "="):
        return None
    left, right = term.body.args
    f = term.bounds[0].symbol
    if left != ref(f) or not is_function(right):
        return None
    return None if any(b.domain is None or f in b.domain.free for b in right.bounds) else right
