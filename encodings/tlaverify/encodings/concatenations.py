r"""Guess witnesses by matching modulo the associativity of ``\o``.

Before: ``s = a \o t``, ``t = b \o u`` |- ``\E x : s = x \o u``.
After:  the value ``a \o b`` for x.  No trigger finds it, because no formula has that term.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial, reduce
from itertools import islice
from typing import Final

from tlaverify.kernel.term import Apply, Symbol, Term, builtin, is_builtin

_MAX_FACTORS: Final = 8
"""The number of ways to split a concatenation grows exponentially, and equations may be cyclic."""
_MAX_WITNESSES: Final = 3
"""Each witness costs the solver an equation between sequences."""


def split_concatenations(
    parts: Sequence[Term], variables: frozenset[Symbol], known: Sequence[Term]
) -> list[dict[Symbol, Term]]:
    """Values of all ``variables`` for which an equation in ``parts`` follows from those in ``known``."""
    wanted = [(whole, pattern) for whole, pattern in _equations(parts) if whole.free.isdisjoint(variables)]
    equations = dict(_equations(known)) if wanted else {}
    found = (
        values
        for whole, pattern in wanted
        for values in _match(_expand(pattern, equations), _expand(whole, equations), variables)
        if values.keys() == variables
    )
    return list(islice(found, _MAX_WITNESSES))


def _equations(formulas: Sequence[Term]) -> Iterator[tuple[Term, Term]]:
    """The sides of each equation, so that the second is a concatenation."""
    for formula in formulas:
        if is_builtin(formula, "="):
            yield from ((a, b) for a, b in (formula.args, formula.args[::-1]) if len(_factors(b)) > 1)


def _factors(term: Term) -> list[Term]:
    if is_builtin(term, "Append"):
        return [*_factors(term.args[0]), builtin("<<>>", term.args[1])]
    return [f for part in term.args for f in _factors(part)] if is_builtin(term, "\\o") else [term]


def _expand(term: Term, equations: Mapping[Term, Term]) -> list[Term]:
    """The factors of the term, after rewriting with the equations."""
    factors = _factors(term)
    while len(factors) <= _MAX_FACTORS and any(factor in equations for factor in factors):
        factors = [f for factor in factors for f in _factors(equations.get(factor, factor))]
    return factors


def _match(
    pattern: Sequence[Term], factors: Sequence[Term], variables: frozenset[Symbol]
) -> Iterator[dict[Symbol, Term]]:
    """Each variable takes one or more neighbouring factors."""
    if not pattern and not factors:
        yield {}
    if not pattern or not 0 < len(factors) <= _MAX_FACTORS:
        return
    first = pattern[0]
    if isinstance(first, Apply) and first.op in variables:
        for end in range(1, len(factors) + 1):
            value = reduce(partial(builtin, "\\o"), factors[:end])
            yield from ({**rest, first.op: value} for rest in _match(pattern[1:], factors[end:], variables))
    elif first == factors[0]:
        yield from _match(pattern[1:], factors[1:], variables)
