r"""Say why the indices of a sum are finitely many.

Before: ``DOMAIN net \subseteq [to : Node]`` and ``IsFiniteSet(Node)`` are hypotheses.
After:  ``IsFiniteSet([to : Node])`` follows, and so does the finiteness of each subset that is summed over.

The solver does not choose the superset.  It would try an element of each set as an index of the outer sum.
"""

from collections.abc import Container, Iterator, Sequence
from functools import partial, reduce
from itertools import islice
from typing import Final

from tlaverify.encodings.cardinality import FINITE, derive_own_size
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.kernel.binders import fresh, lambda_
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Num, Term, builtin, is_builtin, is_builtin_of, ref

_MAX_SUPERSETS: Final = 3


def list_finite_supersets(known: Sequence[Term]) -> list[Term]:
    r"""The sets T in ``x \subseteq T`` and ``SUBSET T`` that are finite by their form.

    An initial state has no types, but its sets are mostly empty.
    """
    inclusions = (t for t in all_subterms(known) if is_builtin_of(t, ("\\subseteq", "SUBSET")))
    sets = dict.fromkeys(t.args[-1] for t in inclusions if not t.args[-1].free)
    found = [*islice((s for s in sets if is_finite_by_form(s, known)), _MAX_SUPERSETS)]
    return found or [builtin("{}")]


def is_finite_by_form(s: Term, known: Container[Term]) -> bool:
    if is_builtin_of(s, ("..", "{}")) or Apply(FINITE, (s,)) in known:
        return True
    operands = _list_operands(s)
    return bool(operands) and all(is_finite_by_form(operand, known) for operand in operands)


def _list_operands(s: Term) -> Sequence[Term]:
    if is_builtin(s, "RECSET"):
        return s.args[1::2]
    return s.args if is_builtin_of(s, ("\\X", "\\cup", "SUBSET")) else ()


def derive_finiteness(s: Term, lemmas: Lemmas) -> Iterator[Fact]:
    """Facts for a set that is finite by its form.  Unlike its size, they need no products of numbers."""
    operands = _list_operands(s)
    for operand in operands:
        yield from derive_finiteness(operand, lemmas)
    if is_builtin_of(s, ("RECSET", "\\X")):
        yield from _derive_for_fields(s, operands, lemmas)
    else:
        yield from derive_own_size(s, lemmas)


def _derive_for_fields(s: Apply, operands: Sequence[Term], lemmas: Lemmas) -> Iterator[Fact]:
    """A record or a tuple is determined by the nested pairs of its fields."""
    element = fresh("r")
    fields = s.args[::2] if is_builtin(s, "RECSET") else [Num(n + 1) for n in range(len(operands))]
    key = reduce(partial(builtin, "<<>>"), (builtin("APPLY", ref(element), field) for field in fields))
    keys, *others = operands
    for operand in others:
        yield lemmas.instance("FinitePairs", keys, operand)
        keys = builtin("\\X", keys, operand)
    yield lemmas.instance("FiniteByKeys", lambda_([element], key), s, keys)
