"""Recursive definitions with a candidate well-founded order, and the axioms derived from them."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Final

from tlaverify.kernel import rules
from tlaverify.kernel.binders import fresh, fresh_like
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Bound, Num, Symbol, Term, builtin, ref
from tlaverify.obligations.recursion.calls import Call, conjoined, every
from tlaverify.obligations.recursion.order import ByInclusion, Order

ELEMENT: Final = fresh("x")
"""The summation index: the free variable of a summand."""


@dataclass(frozen=True, slots=True)
class Axiom:
    """An axiom that holds for all values of a recursive operator.

    variables  fresh variables for the statement's outer quantified variables, in order.
    pattern  the trigger: instances come from matching this term.  It contains all the variables, unless
             ``other`` is given.
    unfolds  whether the axiom contains recursive calls, which may need further instances.
    other    an optional second pattern.  The two patterns together bind all variables except ``changed``.
    changed  variables that occur in neither pattern.  Each is instantiated with a distinct index ``i`` of
             some ``[f EXCEPT ![i] = ...]`` in the sequent.
    """

    pattern: Term
    variables: tuple[Symbol, ...]
    statement: Term
    unfolds: bool = False
    other: Term | None = None
    changed: tuple[Symbol, ...] = ()

    @staticmethod
    def of(
        pattern: Term,
        bounds: tuple[Bound, ...],
        given: tuple[Term, ...],
        conclusion: Term,
        *,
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
    """A recursive definition recognised as a finite sum.

    ``applied`` equals ``base`` plus the sum of ``summand`` over all ``ELEMENT`` in ``indices``.

    bounds  the parameters with their domains; ``applied`` contains all parameters.
    given   further premises of this equation.  They imply that ``indices`` is finite.
    """

    bounds: tuple[Bound, ...]
    given: tuple[Term, ...]
    applied: Term
    base: Term
    summand: Term
    indices: Term

    def mapped(self, change: Callable[[Term], Term]) -> Sum:
        """The same sum, with ``change`` applied to all of its terms."""
        bounds = tuple(Bound(b.symbol, None if b.domain is None else change(b.domain)) for b in self.bounds)
        given = tuple(map(change, self.given))
        return Sum(
            bounds,
            given,
            applied=change(self.applied),
            base=change(self.base),
            summand=change(self.summand),
            indices=change(self.indices),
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

    def at(self, index: Symbol) -> Term:
        """The summand at an index."""
        return substitute(self.summand, {ELEMENT: ref(index)})


@dataclass(frozen=True, slots=True)
class Unfolding:
    """The consequences of a recursive definition.

    name                   the operator's name.
    termination_condition  the formula that says that the recursion terminates; the premise of all axioms.
    always                 ``termination_condition => axioms``, without the axioms that are only
                           instantiated for single terms.
    axioms                 all axioms, including those for single terms.
    why_no_axioms          why no axioms could be derived; empty if there are axioms.
    sum                    the definition as a finite sum, or None.
    """

    name: str
    termination_condition: Term
    always: Term
    axioms: tuple[Axiom, ...]
    why_no_axioms: str = ""
    sum: Sum | None = None

    def under(self, instances: Iterable[Fact]) -> Term:
        """The formula ``termination_condition => instances``.

        Raises RuleError if an instance does not follow from the axioms.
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
        """Premises saying that the decreasing argument is a number or a sequence, unless already assumed.

        A function's domain may also contain other values, for which it makes no call:
        ``Seq(S) \\cup {None}``.
        """
        if isinstance(self.order, ByInclusion):  # every value is a set; termination requires a finite one
            return ()
        domains = {b.symbol: b.domain for b in self.bounds if b.domain is not None}
        return tuple(t for t in self.order.type_premises(domains) if t not in self.within)

    def termination_condition(self) -> Term:
        """The formula that guarantees termination: each call has a smaller argument in the domain.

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
    """Turn the assumptions ``p \\in Int`` and ``0 <= p`` into the bound ``p \\in Int`` or ``p \\in Nat``.

    Returns one bound for each parameter, and the remaining assumptions.
    """
    domains: dict[Symbol, Term] = {}
    for p in params:
        integer, natural = builtin("\\in", ref(p), builtin("Int")), builtin("<=", Num(0), ref(p))
        if integer in within:
            domains[p] = builtin("Nat" if natural in within else "Int")
            within = tuple(t for t in within if t not in (integer, natural))
    return tuple(Bound(p, domains.get(p)) for p in params), within
