"""A recursive definition, with the order along which its recursion seems to descend."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Final

from tlaverify.kernel import rules
from tlaverify.kernel.binders import fresh, fresh_like
from tlaverify.kernel.dataclass import dataclass
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Bound, Num, Symbol, Term, builtin, ref
from tlaverify.obligations.recursion.calls import Call, conjoined, every
from tlaverify.obligations.recursion.order import ByInclusion, Order

ELEMENT: Final = fresh("x")
"""The element that a summand is about."""


@dataclass(frozen=True, slots=True)
class Axiom:
    """An axiom that holds for all values of a recursive operator.

    variables  fresh variables for those of the statement's outer quantifiers, in their order.
    pattern  the term that the axiom is about; it contains all variables of the outer quantifiers.
    unfolds  whether the axiom contains recursive calls, which may need further instances.
    other    a second term that the axiom is about, if any; then the variables are in both together.
    changed  the variables in neither: they stand for different arguments at which functions are changed.
    """

    pattern: Term
    variables: tuple[Symbol, ...]
    statement: Term
    unfolds: bool = False
    other: Term | None = None
    changed: tuple[Symbol, ...] = ()

    @staticmethod
    def of(
        pattern: Term, bounds: tuple[Bound, ...], given: tuple[Term, ...], conclusion: Term, *,
        unfolds: bool = False,
    ) -> Axiom:
        """The axiom ``\\A bounds : given => conclusion`` about ``pattern``."""
        return Axiom(pattern, (), conclusion, unfolds).under(bounds, given)

    def under(self, bounds: tuple[Bound, ...], given: tuple[Term, ...]) -> Axiom:
        """The axiom with more outer variables and premises."""
        variables = (*(b.symbol for b in bounds), *self.variables)
        return replace(self, variables=variables, statement=every(bounds, given, self.statement))

    def mapped(self, change: Callable[[Term], Term]) -> Axiom:
        """The axiom with ``change`` applied to its pattern and its statement."""
        return replace(self, pattern=change(self.pattern), statement=change(self.statement))


@dataclass(frozen=True, slots=True)
class Sum:
    """``applied`` is the sum of ``first`` and of ``summand`` for each value of ``ELEMENT`` in ``places``.

    bounds  the parameters with their domains; ``applied`` contains all parameters.
    given   the further conditions under which this holds.  The places are a finite set then.
    """

    bounds: tuple[Bound, ...]
    given: tuple[Term, ...]
    applied: Term
    first: Term
    summand: Term
    places: Term

    def mapped(self, change: Callable[[Term], Term]) -> Sum:
        """The same sum, with ``change`` applied to all of its terms."""
        bounds = tuple(Bound(b.symbol, None if b.domain is None else change(b.domain)) for b in self.bounds)
        given = tuple(map(change, self.given))
        return Sum(
            bounds, given, change(self.applied), change(self.first), change(self.summand), change(self.places)
        )

    def under(self, bounds: tuple[Bound, ...], given: tuple[Term, ...]) -> Sum:
        """The same sum with more parameters and conditions."""
        return replace(self, bounds=(*bounds, *self.bounds), given=(*given, *self.given))

    def renamed(self) -> Sum:
        """The same sum with fresh variables for its parameters."""
        names = {b.symbol: ref(fresh_like(b.symbol)) for b in self.bounds}
        changed = self.mapped(lambda t: substitute(t, names))
        bounds = tuple(Bound(names[b.symbol].op, b.domain) for b in changed.bounds)
        return replace(changed, bounds=bounds)

    def at(self, place: Symbol) -> Term:
        """The summand for a place."""
        return substitute(self.summand, {ELEMENT: ref(place)})


@dataclass(frozen=True, slots=True)
class Unfolding:
    """The consequences of a recursive definition.

    name    the operator's name.
    ends    the formula that says that its recursion ends; it is the premise of all axioms.
    always  the formula ``ends => axioms``, without the axioms that are only for single terms.
    axioms    all axioms, including those for single terms.
    unused  the reason if there are no axioms, otherwise empty.
    sum     the sum that the definition describes, if it is one.
    """

    name: str
    termination_condition: Term
    always: Term
    axioms: tuple[Axiom, ...]
    unused: str = ""
    sum: Sum | None = None

    def under(self, instances: Iterable[Fact]) -> Term:
        """The instances under the premise that the recursion ends.

        Raises RuleError if one of them does not follow from the axioms.
        """
        statements = {axiom.statement for axiom in self.axioms}
        conclusion = conjoined(tuple(rules.consequence(i, statements) for i in instances))
        return builtin("=>", self.termination_condition, conclusion)


@dataclass(frozen=True, slots=True)
class Recursion:
    """The definition ``operator(params) == body``, whose ``calls`` descend along ``order``.

    bounds  the parameters with their domains.
    within  further assumptions about the parameters.
    """

    operator: Symbol
    params: tuple[Symbol, ...]
    body: Term
    calls: tuple[Call, ...]
    order: Order
    bounds: tuple[Bound, ...]
    within: tuple[Term, ...]

    @property
    def applied(self) -> Term:
        """The operator applied to its parameters."""
        return Apply(self.operator, tuple(map(ref, self.params)))

    @property
    def fixed(self) -> frozenset[Symbol]:
        """The parameters that every call passes on unchanged."""
        return frozenset(p for n, p in enumerate(self.params) if all(c.args[n] == ref(p) for c in self.calls))

    def type_premises(self) -> tuple[Term, ...]:
        """The condition that the arguments have the type along which the recursion descends, unless known.

        The domain of a function may have other elements, for which it makes no call: ``Seq(S) \\cup {None}``.
        """
        if isinstance(self.order, ByInclusion):  # every value is a set; termination requires a finite one
            return ()
        domains = {b.symbol: b.domain for b in self.bounds if b.domain is not None}
        return tuple(t for t in self.order.type_premises(domains) if t not in self.within)

    def termination_condition(self) -> Term:
        """The formula that says that the recursion ends: each call has a smaller argument in the domain.

        Then ``operator(params) == body`` has exactly one solution on the domain D, because the call relation
        is well-founded there.  Wherever its value matters, each call has arguments in D (``inside``) and
        descends (``order.descends``): to a smaller natural number, a shorter sequence, or a proper subset of
        a finite set.

        The conclusion also says that both arguments are numbers, sequences or finite sets.  So nothing is
        assumed about other elements of D: they make no calls.
        """
        return conjoined(tuple(map(self._descends, self.calls)))

    def _descends(self, call: Call) -> Term:
        values = dict(zip(self.params, call.args, strict=True))
        inside = tuple(
            builtin("\\in", values[b.symbol], b.domain) for b in self.bounds if b.domain is not None
        )
        bounds = (*self.bounds, *(Bound(s, None) for s in call.inner))
        conclusion = conjoined((*inside, *self.order.descends(values)))
        return every(bounds, (*self.within, *call.given), conclusion)


def bounded(
    params: tuple[Symbol, ...], within: tuple[Term, ...]
) -> tuple[tuple[Bound, ...], tuple[Term, ...]]:
    """The parameters with Nat or Int as domain, if they are such numbers, and the remaining assumptions."""
    domains: dict[Symbol, Term] = {}
    for p in params:
        integer, natural = builtin("\\in", ref(p), builtin("Int")), builtin("<=", Num(0), ref(p))
        if integer in within:
            domains[p] = builtin("Nat" if natural in within else "Int")
            within = tuple(t for t in within if t not in (integer, natural))
    return tuple(Bound(p, domains.get(p)) for p in params), within
