r"""State that sets of numbers have a least and a greatest element, where a CHOOSE asks for one.

Before: ``CHOOSE x \in S : \A y \in S : x <= y`` occurs in the sequent.
After:  ``S # {} /\ (\A x \in S : x \in Nat) => \E x \in S : \A y \in S : x <= y`` is added.

The CHOOSE may also compare a part of each element, as in ``\A n \in S : n.bal <= m.bal``.

Each formula is valid: Nat is well ordered, and a finite or bounded set of integers has a greatest element.  A
solver for first-order logic cannot derive these facts, because they need induction.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tlaverify.encodings.cardinality import finite
from tlaverify.encodings.choices import closed_choices
from tlaverify.kernel.binders import exists, forall, fresh, open_bind
from tlaverify.kernel.rewrite import children, substitute, subterms
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Term, builtin, conjunction, is_builtin, ref


def extremum_facts(hypotheses: Sequence[Term], goal: Term) -> Iterator[Term]:
    """Valid formulas that give conditions under which the sequent's least and greatest elements exist."""
    choices = closed_choices(hypotheses, goal)
    if not choices:
        return
    parts = (t for whole in (goal, *hypotheses) for t in subterms(whole))
    counts = any(isinstance(t, Apply) and t.op.scope == "FiniteSets" for t in parts)
    for choice in choices:
        yield from _facts(choice, counts)


def _facts(choice: Bind, counts: bool) -> Iterator[Term]:
    """The formulas for one CHOOSE.

    counts  whether the sequent mentions finite sets; otherwise no set can be shown to be finite.
    """
    (bound,), every = open_bind(choice)
    if bound.domain is None or not isinstance(every, Bind) or every.binder is not Binder.FORALL:
        return
    if len(every.bounds) != 1 or every.bounds[0].domain != bound.domain or not is_builtin(every.body, "<="):
        return
    (other,), comparison = open_bind(every)
    x, y = bound.symbol, other.symbol
    less, more = children(comparison)
    least, greatest = more == substitute(less, {x: ref(y)}), less == substitute(more, {x: ref(y)})
    if least == greatest or y in (less if least else more).free:
        return
    value = less if least else more
    there_is = exists((bound,), every)
    some = exists((bound,), builtin("TRUE"))
    if least:
        yield builtin("=>", conjunction([some, _all(bound, value, "Nat")]), there_is)
    else:
        limit = fresh(f"{x.name}$limit")
        below = forall((bound,), builtin("<=", value, ref(limit)))
        bounded = exists((Bound(limit, builtin("Int")),), below)
        yield builtin("=>", conjunction([some, _all(bound, value, "Int"), bounded]), there_is)
    if counts:
        yield builtin("=>", conjunction([some, _all(bound, value, "Int"), finite(bound.domain)]), there_is)


def _all(bound: Bound, value: Term, kind: str) -> Term:
    """``\\A x \\in S : value \\in kind``."""
    return forall((bound,), builtin("\\in", value, builtin(kind)))
