r"""Slice a sequent about a step to the variables that it reads (cone of influence).

Before: ``x \in Nat, y \in S, x' = x + 1, y' = Hash(y) |- x' > 0``.
After:  ``x \in Nat, x' = x + 1 |- x' > 0``.

Dropping hypotheses is sound by weakening.  All guards stay.  A dropped type may have said that its set is not
empty, so the later passes have all hypotheses.
"""

from collections import Counter
from functools import lru_cache

from tlaverify.kernel.rewrite import children
from tlaverify.kernel.shapes import is_variable, without_prime
from tlaverify.kernel.term import Term, is_builtin, is_builtin_of


def without_unread_variables(hypotheses: tuple[Term, ...], goal: Term) -> tuple[Term, ...]:
    """Drop the value or the type of each variable that neither the goal nor another hypothesis reads."""
    if not any(is_builtin(variable, "'") for variable in _list_read(goal)):
        return hypotheses
    kept = hypotheses
    while True:
        readers = Counter(variable for formula in (*kept, goal) for variable in _list_read(formula))
        unread = {h for h in kept if _only_describes_variable(h) and readers[next(iter(children(h)))] == 1}
        if not unread:
            return kept
        kept = tuple(h for h in kept if h not in unread)


def _only_describes_variable(formula: Term) -> bool:
    r"""Whether it is ``v = e``, or ``v \in S`` for a constant set.  Other sets may be meant as guards."""
    if not is_builtin_of(formula, ("=", "\\in", "\\subseteq")):
        return False
    if not is_variable(without_prime(formula.args[0])):
        return False
    variable, read = formula.args[0], _list_read(formula.args[1])
    if is_builtin(formula, "\\in"):
        return not read and not is_builtin(variable, "'")
    return variable not in read


@lru_cache(16384)
def _list_read(term: Term) -> frozenset[Term]:
    """The variables in the term.  A primed one counts as another variable."""
    if is_variable(without_prime(term)):
        return frozenset([term])
    return frozenset[Term]().union(*map(_list_read, children(term)))
