"""Read and write a CHOOSE of a least or a greatest element."""

from __future__ import annotations

from collections.abc import Callable

from tlaverify.kernel.binders import bind, forall, fresh
from tlaverify.kernel.term import Bind, Binder, Bound, Term, builtin, ref


def choose_extremum(candidates: Term, measure: Callable[[Term], Term], least: bool) -> Bind:
    """The element with the least or greatest measure, in the spelling for which the encoder knows a witness."""
    best, other = fresh("best"), fresh("other")
    lower, upper = (best, other) if least else (other, best)
    order = builtin("<=", measure(ref(lower)), measure(ref(upper)))
    return bind(Binder.CHOOSE, [Bound(best, candidates)], forall([Bound(other, candidates)], order))
