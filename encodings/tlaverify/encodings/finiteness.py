r"""Say why the indices of a sum are finitely many.

Before: ``DOMAIN net \subseteq [to : Node]`` and ``IsFiniteSet(Node)`` are hypotheses.
After:  ``IsFiniteSet([to : Node])`` follows, and so does the finiteness of each subset that is summed over.

The solver does not choose the superset.  It would try an element of each set as an index of the outer sum.
"""

from collections.abc import Container, Iterator, Sequence
from functools import cached_property, partial, reduce
from itertools import islice
from typing import Final

from tlaverify.encodings.cardinality import FINITE, derive_own_size, derive_size, simplify_domains
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.kernel.binders import fresh, lambda_
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_filter
from tlaverify.kernel.term import Apply, Num, Term, builtin, is_builtin, is_builtin_of, ref

_MAX_SUPERSETS: Final = 3


class Finiteness:
    """Chooses these facts for one sequent."""

    def __init__(self, known: Sequence[Term], lemmas: Lemmas) -> None:
        self._known = known
        self._lemmas = lemmas

    @cached_property
    def _supersets(self) -> list[Term]:
        r"""The finite sets T in ``x \subseteq T`` and ``SUBSET T``.  An initial state has only empty sets."""
        inclusions = (t for t in all_subterms(self._known) if is_builtin_of(t, ("\\subseteq", "SUBSET")))
        sets = dict.fromkeys(t.args[-1] for t in inclusions if not t.args[-1].free)
        finite = (s for s in sets if _is_finite_by_form(s, self._known))
        return [*islice(finite, _MAX_SUPERSETS)] or [builtin("{}")]

    def derive(self, indices: Term, *, is_sequence: bool) -> Iterator[Fact]:
        """is_sequence: whether they are positions in a sequence, which need no superset."""
        whole = _remove_filters(indices)
        if _is_finite_by_form(whole, self._known):
            yield from () if self._is_evident(whole) else _derive_by_form(whole, self._lemmas)
        elif not is_sequence:
            for superset in self._supersets:
                yield from _derive_by_form(superset, self._lemmas)
                yield self._lemmas.instance("FiniteSubset", whole, superset)
        yield from derive_size(simplify_domains(indices), self._lemmas)

    def extend(self, before: Term, after: Term, places: Sequence[Term]) -> Iterator[Fact]:
        """The indices ``after`` are finitely many if they have only the three places in addition."""
        old, new = map(_remove_filters, (before, after))
        if old != new and not self._is_evident(new):
            yield self._lemmas.instance("FiniteIfExtended", old, new, *places)

    def _is_evident(self, s: Term) -> bool:
        return is_builtin_of(s, ("..", "{}")) or Apply(FINITE, (s,)) in self._known


def _remove_filters(indices: Term) -> Term:
    whole = simplify_domains(indices)
    return _remove_filters(whole.domains[0]) if is_filter(whole) and whole.domains else whole


def _is_finite_by_form(s: Term, known: Container[Term]) -> bool:
    if is_builtin_of(s, ("..", "{}")) or Apply(FINITE, (s,)) in known:
        return True
    operands = _list_operands(s)
    return bool(operands) and all(_is_finite_by_form(operand, known) for operand in operands)


def _list_operands(s: Term) -> Sequence[Term]:
    if is_builtin(s, "RECSET"):
        return s.args[1::2]
    return s.args if is_builtin_of(s, ("\\X", "\\cup", "SUBSET")) else ()


def _derive_by_form(s: Term, lemmas: Lemmas) -> Iterator[Fact]:
    """Facts for a set that is finite by its form.  Unlike its size, they need no products of numbers."""
    operands = _list_operands(s)
    for operand in operands:
        yield from _derive_by_form(operand, lemmas)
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
