"""Recurrences for integer powers.

Before: ``2 ^ (n + 1)`` occurs in the sequent.
After:  ``2 ^ (n + 1) = 2 * 2 ^ n`` is added, for natural numbers n.

The encoding of a power with a non-literal exponent only says that it is an integer.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

from tlaverify.kernel.compute import computed
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Apply, Num, Term, builtin, is_builtin

_MAX_POWER_TERMS: Final = 6


def power_facts(hypotheses: Sequence[Term], goal: Term) -> Iterator[Term]:
    """Valid formulas about the closed powers in the sequent."""
    parts = (t for whole in (goal, *hypotheses) for t in subterms(whole))
    found = dict.fromkeys(t for t in parts if is_builtin(t, "^") and not t.free)
    chosen = list(islice(found, _MAX_POWER_TERMS))
    for power in dict.fromkeys((*chosen, *map(_previous_power, chosen))):
        base, exponent = power.args
        zero, one, integer = Num(0), Num(1), builtin("Int")
        known = (builtin("\\in", base, integer), builtin("\\in", exponent, integer))
        before = _previous_power(power)
        product = builtin("=", power, builtin("*", base, before))
        first = builtin("=", builtin("^", base, zero), one)
        positive = builtin("/\\", builtin("\\in", power, builtin("Nat")), builtin("<", zero, power))
        yield _given((*known, builtin("<", one, exponent)), product)
        yield _given((*known, builtin("=", exponent, one)), builtin("=", power, base))
        yield _given((*known, builtin("~", builtin("=", base, zero))), first)
        yield _given((*known, builtin("<", zero, base), builtin("<=", zero, exponent)), positive)


def _previous_power(power: Apply) -> Apply:
    """The previous power: ``x ^ (n - 1)`` for ``x ^ n``."""
    base, exponent = power.args
    return builtin("^", base, computed(builtin("-", exponent, Num(1))))


def _given(premises: tuple[Term, ...], conclusion: Term) -> Term:
    return builtin("=>", builtin("/\\", *premises), conclusion)
