"""Guess the order along which a recursion descends: a natural number, a sequence's length, or a finite set.

The guess is based on the form of the calls.  It needs no justification: all axioms have the premise that each
call descends (``Order.descends``), which the solver has to prove.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final, TypeAlias

from tlaverify.kernel.dataclass import dataclass
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.obligations.recursion.calls import Call, NotWellFounded

IS_SEQUENCE: Final = Symbol("is a sequence", Kind.BUILTIN, 1)
"""The formula ``\\E S : s \\in Seq(S)``, only used in encodings."""

Values: TypeAlias = Mapping[Symbol, Term]

_INTEGERS: Final = ("Nat", "Int", "..")
"""Operators that build sets of integers."""


def _ranges_over(term: Term, domains: Mapping[Symbol, Term], sets: tuple[str, ...]) -> bool:
    """Whether the term is a parameter whose domain is built by one of the operators ``sets``."""
    domain = domains.get(term.op) if isinstance(term, Apply) else None
    return domain is not None and any(is_builtin(domain, s) for s in sets)


@dataclass(frozen=True, slots=True)
class ByNumber:
    """Each call decreases the integer ``measure``, which is natural where there is a call.

    parts      the terms that the measure is a sum of: it is an integer if they are.
    from_zero  whether termination is only expected for a measure in Nat, for example because the calls
               are guarded by ``n # 0`` and not by an inequality.
    """

    measure: Term
    parts: tuple[Term, ...]
    from_zero: bool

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


@dataclass(frozen=True, slots=True)
class ByLength:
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


@dataclass(frozen=True, slots=True)
class ByInclusion:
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


Order: TypeAlias = ByNumber | ByLength | ByInclusion


def find_order(params: Sequence[Symbol], calls: Sequence[Call], finite: Symbol | None) -> Order:
    """Guess a well-founded order in which every call decreases.

    finite  the operator IsFiniteSet, or None if it is not defined.

    Raises NotWellFounded, with the reason, if there is none.
    """
    unknown = ""
    for n, p in enumerate(params):
        given = [c.args[n] for c in calls]
        if all(_is_shorter(a, p) for a in given):
            return ByLength(p)
        if all(_is_smaller_set(a, p, c) for a, c in zip(given, calls, strict=True)):
            if finite is not None:
                return ByInclusion(p, finite)
            unknown = f"whether {p.name} is finite cannot be said: the module does not extend FiniteSets"
    found = _number(params, calls)
    if found is None:
        raise NotWellFounded(unknown or "nothing was found that gets smaller with each call")
    return found


def _is_shorter(value: Term, param: Symbol) -> bool:
    return is_builtin_of(value, ("Tail", "SubSeq")) and param in value.free


def _is_smaller_set(value: Term, param: Symbol, call: Call) -> bool:
    if isinstance(value, Bind):
        return value.binder is Binder.FILTER and value.bounds[0].domain == ref(param)
    if not isinstance(value, Apply):
        return False
    if value.op in call.inner:  # \A T \in SUBSET S : T # S => F(T)
        return builtin("\\in", value, builtin("SUBSET", ref(param))) in call.given
    return is_builtin_of(value, ("\\", "\\cap")) and ref(param) in value.args


def _number(params: Sequence[Symbol], calls: Sequence[Call]) -> ByNumber | None:
    """Guess an integer measure.  Candidates are the parameters, and ``a - b`` if a guard compares a and b.

    Returns the first candidate that every call decreases by a constant, or else one that every call divides.
    """
    candidates = dict.fromkeys((*map(ref, params), *_differences(calls)))
    greatest = [dict(zip(params, map(c.upper_bound, c.args), strict=True)) for c in calls]
    for steady in (True, False):
        for measure in candidates:
            if all(_decreases(measure, values, steady) for values in greatest):
                bounded = all(any(map(_is_inequality, c.given)) for c in calls)
                return ByNumber(measure, tuple(dict.fromkeys(_parts(measure))), not bounded)
    return None


def _decreases(measure: Term, values: Values, steady: bool) -> bool:
    before, start = _linear(measure)
    after, end = _linear(substitute(measure, values))
    if steady:
        return before == after and end < start
    return any(is_builtin_of(t, ("\\div", "%")) for t in after)


def _differences(calls: Sequence[Call]) -> Iterator[Term]:
    for call in calls:
        for term in call.given:
            for t in subterms(term):
                if is_builtin_of(t, ("<", "<=", "=")):
                    a, b = t.args
                    if not t.free.isdisjoint(call.inner) or is_builtin(a, "<<>>") or is_builtin(b, "<<>>"):
                        continue
                    yield builtin("-", a, b)
                    yield builtin("-", b, a)


def _is_inequality(term: Term) -> bool:
    return any(is_builtin_of(t, ("<", "<=")) for t in subterms(term))


def _parts(term: Term) -> Iterator[Term]:
    """The terms of a sum, without numbers."""
    if is_builtin_of(term, ("+", "-", "-.")):
        for a in term.args:
            yield from _parts(a)
    elif not isinstance(term, Num):
        yield term


def _linear(term: Term) -> tuple[dict[Term, int], int]:
    """The term as a linear combination: the coefficient of each subterm, and a constant."""
    if isinstance(term, Num):
        return {}, term.value
    if is_builtin_of(term, ("+", "-", "-.")):
        parts: dict[Term, int] = {}
        total = 0
        for n, a in enumerate(term.args):
            sign = -1 if term.op.name == "-." or (term.op.name == "-" and n) else 1
            inner, more = _linear(a)
            total += sign * more
            for t, count in inner.items():
                parts[t] = parts.get(t, 0) + sign * count
        return {t: c for t, c in parts.items() if c}, total
    return {term: 1}, 0
