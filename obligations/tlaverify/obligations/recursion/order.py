"""The well-founded orders along which a recursion can descend: numbers, lengths, and finite sets.

All axioms have the premise that each call descends (``Order.descends``), which the solver has to prove.  So
it does not matter how the order was chosen (``guess``).
"""

from collections.abc import Iterator, Mapping
from typing import Final

from msgspec import Struct

from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Kind, Num, Symbol, Term, builtin, is_builtin_of, ref

IS_SEQUENCE: Final = Symbol("is a sequence", Kind.BUILTIN, 1)
"""The formula ``\\E S : s \\in Seq(S)``, only used in encodings."""

type Values = Mapping[Symbol, Term]

_INTEGERS: Final = ("Nat", "Int", "..")
"""Operators that build sets of integers."""


def _ranges_over(term: Term, domains: Mapping[Symbol, Term], sets: tuple[str, ...]) -> bool:
    """Whether the term is a parameter whose domain is built by one of the operators ``sets``."""
    domain = domains.get(term.op) if isinstance(term, Apply) else None
    return is_builtin_of(domain, sets)


class ByNumber(Struct, frozen=True):
    """Each call decreases the integer ``measure``, which is natural where there is a call.

    from_zero  whether termination is only expected for a measure in Nat, for example because the calls
               are guarded by ``n # 0`` and not by an inequality.
    """

    measure: Term
    from_zero: bool

    @property
    def parts(self) -> tuple[Term, ...]:
        """The terms that the measure is a sum of: it is an integer if they are."""
        return tuple(dict.fromkeys(_parts(self.measure)))

    def within(self) -> tuple[Term, ...]:
        """The arguments for which the recursion is assumed to end."""
        return (*self.type_premises({}), *((self.natural(),) if self.from_zero else ()))

    def type_premises(self, domains: Mapping[Symbol, Term]) -> tuple[Term, ...]:
        """The condition that the measure is an integer: ``<=`` and ``-`` are unspecified for other values.

        domains  the domains of the parameters; conditions that follow from them are left out.
        """
        open_ = (p for p in self.parts if not _ranges_over(p, domains, _INTEGERS))
        return tuple(builtin("\\in", p, builtin("Int")) for p in open_)

    def natural(self) -> Term:
        """The condition that the measure is not negative."""
        return builtin("<=", Num(0), self.measure)

    def descends(self, values: Values) -> tuple[Term, ...]:
        """The formulas that say that a call with these values for the parameters has a smaller measure."""
        inner = tuple(builtin("\\in", substitute(p, values), builtin("Int")) for p in self.parts)
        integers = tuple(builtin("\\in", p, builtin("Int")) for p in self.parts)
        after = substitute(self.measure, values)
        again = (builtin("<=", Num(0), after),) if self.from_zero else ()
        return (*integers, *inner, self.natural(), builtin("<", after, self.measure), *again)


class ByLength(Struct, frozen=True):
    """Each call is for a shorter sequence."""

    parameter: Symbol

    def within(self) -> tuple[Term, ...]:
        """The arguments for which the recursion is assumed to end."""
        return self.type_premises({})

    def type_premises(self, domains: Mapping[Symbol, Term]) -> tuple[Term, ...]:
        """The condition that the parameter is a sequence: ``Append`` and ``\\o`` are unspecified otherwise.

        domains  the domains of the parameters; a condition that follows from them is left out.
        """
        own = ref(self.parameter)
        return () if _ranges_over(own, domains, ("Seq",)) else (Apply(IS_SEQUENCE, (own,)),)

    def descends(self, values: Values) -> tuple[Term, ...]:
        """The formulas that say that a call with these values for the parameters has a shorter sequence."""
        own, value = ref(self.parameter), values[self.parameter]
        shorter = builtin("<", builtin("Len", value), builtin("Len", own))
        return (Apply(IS_SEQUENCE, (own,)), Apply(IS_SEQUENCE, (value,)), shorter)


class ByInclusion(Struct, frozen=True):
    """Each call is for a proper subset of a finite set; ``finite`` is IsFiniteSet."""

    parameter: Symbol
    finite: Symbol

    def within(self) -> tuple[Term, ...]:
        """The arguments for which the recursion is assumed to end."""
        return (Apply(self.finite, (ref(self.parameter),)),)

    def descends(self, values: Values) -> tuple[Term, ...]:
        """The formulas that say that a call is for a proper subset, which is finite, too."""
        own, value = ref(self.parameter), values[self.parameter]
        return (builtin("\\subseteq", value, own), builtin("~", builtin("=", value, own)))


type Order = ByNumber | ByLength | ByInclusion


def _parts(term: Term) -> Iterator[Term]:
    """The terms of a sum, without numbers."""
    if is_builtin_of(term, ("+", "-", "-.")):
        for a in term.args:
            yield from _parts(a)
    elif not isinstance(term, Num):
        yield term
