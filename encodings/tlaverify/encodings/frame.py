r"""The frame rule: a step preserves each formula whose variables it leaves unchanged.

Before: ``P(x) /\ Q(y), x' = x, y' = e |- P(x') /\ Q(y')``.  After: the same hypotheses, and ``Q(y')``.

Most actions change few variables, so this settles many cases of a proof of invariance.
"""

from collections.abc import Container
from functools import lru_cache

from tlaverify.kernel.rewrite import replace_terms, subterms
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Apply, Term, builtin, is_builtin


def is_preserved(formula: Term, known: Container[Term]) -> bool:
    """Whether the formula is ``P'``, and ``known`` has P and ``x' = x`` for each variable x of P."""
    equations = _unchanged(formula)
    return bool(equations) and all(e in known for e in equations) and _unprimed(formula) in known


@lru_cache(1024)
def _unchanged(formula: Term) -> tuple[Apply, ...]:
    """``x' = x`` for each primed variable in the formula."""
    primed = dict.fromkeys(t for t in subterms(formula) if is_builtin(t, "'") and is_variable(t.args[0]))
    return tuple(builtin("=", t, t.args[0]) for t in primed)


@lru_cache(1024)
def _unprimed(formula: Term) -> Term:
    return replace_terms(formula, {e.args[0]: e.args[1] for e in _unchanged(formula)})
