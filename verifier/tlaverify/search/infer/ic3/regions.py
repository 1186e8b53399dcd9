r"""Atoms for the stretches of a program: ``pc[p] \in {"read", "test", "write"}``.

A lemma mostly holds for several labels in a row.  With single labels, mutual exclusion of n labels would take
n(n+1)/2 lemmas.
"""

from collections.abc import Sequence
from itertools import product
from typing import Final

from tlaverify.kernel.rewrite import children, substitute
from tlaverify.kernel.term import Str, Term, builtin, is_builtin
from tlaverify.search.infer.ic3.cases import GuardedCase
from tlaverify.search.infer.ic3.layout import PartForm, PartLayout
from tlaverify.search.infer.ic3.sorts import RangeSorts
from tlaverify.search.infer.ic3.vocabulary import PLAIN_COST, PredicateRole, PredicateVocabulary

_LABELS: Final = range(4, 33)
"""With fewer, each region is a label or its negation.  The regions are quadratic in the labels."""


def add_regions(
    vocabulary: PredicateVocabulary, parts: Sequence[PartLayout], cases: Sequence[GuardedCase]
) -> None:
    """The labels of a path are in the order in which the actions wait for them."""
    sorts = vocabulary.sorts
    awaited: dict[Term, dict[Term, None]] = {}
    for case in cases:
        guards = [one for one in case.parts if is_builtin(one, "=") and isinstance(one.args[1], Str)]
        for values, guard in product(sorts.list_bindings(case.parameters), guards):
            path, label = children(guard)
            awaited.setdefault(_blur(sorts, substitute(path, values)), {})[label] = None
    for part in (part for part in parts if part.form is PartForm.SCALAR and not part.exists):
        labels = [one for one in awaited.get(_blur(sorts, part.path), ()) if one in part.patterns]
        if len(labels) in _LABELS:
            _add_stretches(vocabulary, part.path, labels)


def _blur(sorts: RangeSorts, path: Term) -> Term:
    """Each variable gives way to its sort, so that the paths of one kind of process are equal."""
    return substitute(path, {variable: sorts.of[variable] for variable in path.free if variable in sorts.of})


def _add_stretches(vocabulary: PredicateVocabulary, path: Term, labels: Sequence[Term]) -> None:
    """A program is mostly a loop, so the last label is followed by the first."""
    count = len(labels)
    numbers: dict[tuple[int, int], int] = {}
    for size in range(1, count):
        for start in range(count):
            places = sorted(place % count for place in range(start, start + size))
            test = builtin("\\in", path, builtin("{}", *(labels[place] for place in places)))
            test = builtin("=", path, labels[start]) if size == 1 else test
            if (number := vocabulary.add_atom(test, PLAIN_COST, PredicateRole.REGION)) is None:
                return
            numbers[start, size] = number
    for (start, size), number in numbers.items():
        if size + 1 < count:
            vocabulary.wider[number] = numbers[start, size + 1], numbers[(start - 1) % count, size + 1]
