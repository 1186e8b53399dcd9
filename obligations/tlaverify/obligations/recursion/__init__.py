"""Recursive definitions: when they satisfy their equation, and what follows from it.

A recursive definition ``F(x) == e`` need not satisfy its equation: ``F(x) == F(x) + 1`` does not.  It does
for each x from which no infinite chain of calls starts.  Source: G. Gonthier and L. Lamport, "Recursive
Operator Definitions", Inria, 2008.
"""

from tlaverify.obligations.recursion.definition import Axiom, Unfolding
from tlaverify.obligations.recursion.obligation import recursive_facts
from tlaverify.obligations.recursion.order import IS_SEQUENCE
from tlaverify.obligations.recursion.specialise import Specialiser, for_given_operators, with_known_forms

__all__ = [
    "IS_SEQUENCE",
    "Axiom",
    "Specialiser",
    "Unfolding",
    "for_given_operators",
    "recursive_facts",
    "with_known_forms",
]
