r"""The set ``UNION {[D -> T] : D \in Domains}``, which is the type of a bag or of a partial function."""

from dataclasses import dataclass
from typing import Final

from tlaverify.kernel.shapes import is_image
from tlaverify.kernel.term import Term, is_builtin, ref
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.kleene import both
from tlaverify.models.evaluate.lazy import FunctionSet
from tlaverify.models.evaluate.parts import BigUnion, Image
from tlaverify.models.evaluate.values import FiniteFunction, LazyFunction, Result, Truth, Value, domain
from tlaverify.models.evaluate.work import Work

_MAX_LISTED_DOMAINS: Final = 1_024
"""A union of so few sets is listed, so that its size is known."""


def match_partial_functions(family: Term) -> tuple[Term, Term] | None:
    r"""Domains and T, if the term is ``{[D -> T] : D \in Domains}`` and T is the same for each D."""
    if not is_image(family) or len(family.bounds) != 1 or not is_builtin(family.body, "[->]"):
        return None
    (bound,) = family.bounds
    arguments, values = family.body.args
    if bound.domain is None or arguments != ref(bound.symbol) or bound.symbol in values.free:
        return None
    return bound.domain, values


@dataclass(frozen=True, slots=True)
class PartialFunctions(BigUnion):
    """A function can only be in the member of the family that has its own domain."""

    domains: Value
    codomain: Value

    def contains(self, value: Value, work: Work) -> Truth:
        if not isinstance(value, FiniteFunction | LazyFunction):
            return compare.outside(value, self, work)
        own = value.domain if isinstance(value, LazyFunction) else domain(value)
        if (is_allowed := compare.member(own, self.domains, work)) is False:
            return False
        return both(is_allowed, FunctionSet(own, self.codomain).contains(value, work))


def make_partial_functions(domains: Result, codomain: Result) -> PartialFunctions | None:
    """None if the domains are few, or if an operand is no set.  The definition of UNION then applies."""
    if not (isinstance(domains, Value) and isinstance(codomain, Value)):
        return None
    size = compare.size_of(domains)
    is_few = size is not None and size <= _MAX_LISTED_DOMAINS
    if is_few or not (compare.is_set(domains) and compare.is_set(codomain)):
        return None
    return PartialFunctions(Image(domains, lambda own: FunctionSet(own, codomain)), domains, codomain)
