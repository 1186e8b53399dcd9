"""Choose the pairs of sets and functions that a solver should compare element by element.

``extensionality`` marks these pairs.  A mark is true for every pair, so no choice can change a formula.
"""

from collections.abc import Iterable, Iterator
from itertools import combinations

from tlaverify.encodings import smt
from tlaverify.encodings.smt import Expr, U

_MAX_COMPARED_TERMS = 6


def arguments_to_compare(
    arguments: Iterable[tuple[str, int, Expr, bool]], with_last: bool
) -> Iterator[tuple[Expr, Expr]]:
    """Pairs of arguments at the same place of one operator; ``arguments`` are those of the Encoder.

    ``Cardinality(S) = Cardinality(T)`` follows if S and T have the same elements; without the mark the solver
    does not compare their elements.

    with_last  whether many arguments are still compared with the last one, which is usually the goal's.
    """
    places: dict[tuple[str, int], dict[Expr, bool]] = {}
    for name, i, argument, by_form in arguments:
        found = places.setdefault((name, i), {})
        found[argument] = by_form or found.get(argument, False)
    for found in places.values():
        *others, last = found.items()
        few = [(other, last) for other in others if with_last]
        for (a, by_form), (b, also) in (
            few if len(found) > _MAX_COMPARED_TERMS else combinations(found.items(), 2)
        ):
            if by_form or also:
                yield a, b


def sides_to_compare(a: Expr, b: Expr) -> Iterator[tuple[Expr, Expr]]:
    """The pair ``a, b`` itself; if both apply the same operator, also the pairs of their arguments."""
    if _is_scalar(a) or _is_scalar(b):
        return
    yield a, b
    if a.op is b.op is smt.APPLY and a.name == b.name:
        for pair in zip(a.args, b.args, strict=True):
            if pair[0] != pair[1] and pair[0].sort == U and not any(map(_is_scalar, pair)):
                yield pair


def _is_scalar(e: Expr) -> bool:
    """Whether ``e`` is a number, a string or a Boolean.  Extensionality does not help with these."""
    return e.name in ("i2u!", "true!", "false!") or e.name.startswith('"')
