"""Restrict infinite sets to a small scope."""

from __future__ import annotations

from collections.abc import Iterable

from tlaverify.models.evaluate.reach import Reach, within
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Value

_MAX_SEQUENCE_LENGTH = 2
"""The number of sequences grows exponentially with their length, and two elements already have an order."""
_MAX_ELEMENTS = 6_000
"""Each possible element of a set is an input of the circuit."""


def restrict_to_scope(s: Value, integers: Iterable[int], strings: Iterable[str] = ()) -> Value:
    """The explicit set, restricted to a scope.

    Int is restricted to ``integers``, Nat to the natural numbers among them, STRING to ``strings``, and Seq
    to short sequences.
    """
    return tabulate(within(s, Reach(integers, _MAX_SEQUENCE_LENGTH, strings)), _MAX_ELEMENTS)
