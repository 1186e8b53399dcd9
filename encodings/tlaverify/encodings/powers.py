"""Recurrences for integer powers.

Before: ``2 ^ (n + 1)`` occurs in the sequent.
After:  ``2 ^ (n + 1) = 2 * 2 ^ n`` is added, for natural numbers n.

The encoding of a power with a non-literal exponent only says that it is an integer.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.encodings.instances import list_closed_calls
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.kernel.compute import fold_constants
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Num, Term, builtin, is_builtin

_MAX_POWER_TERMS: Final = 6


def power_facts(hypotheses: Sequence[Term], goal: Term, lemmas: Lemmas) -> Iterator[Fact]:
    """Instances of the lemmas about powers, for the closed powers in the sequent."""
    chosen = [t for t in list_closed_calls((goal, *hypotheses)) if is_builtin(t, "^")][:_MAX_POWER_TERMS]
    for power in dict.fromkeys((*chosen, *map(_previous_power, chosen))):
        for name in ("PowerStep", "PowerOfOne", "PowerOfZero", "PowerIsPositive"):
            yield lemmas.instance(name, *power.args)


def _previous_power(power: Apply) -> Apply:
    """The previous power: ``x ^ (n - 1)`` for ``x ^ n``."""
    base, exponent = power.args
    return builtin("^", base, fold_constants(builtin("-", exponent, Num(1))))
