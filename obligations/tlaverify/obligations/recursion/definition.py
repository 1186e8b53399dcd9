"""Recursive definitions with a candidate well-founded order, and the axioms derived from them."""

from collections.abc import Callable, Iterable

from msgspec import Struct

from tlaverify.kernel import rules
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bound, Num, Symbol, Term, builtin, ref
from tlaverify.obligations.recursion.calls import Call, conjoined, every
from tlaverify.obligations.recursion.order import ByInclusion, Order


class Axiom(Struct, frozen=True):
    """An axiom that holds for all values of a recursive operator.

    variables  fresh variables for the statement's outer quantified variables, in order.
    pattern  the trigger: instances come from matching this term.  It contains all the variables.
    unfolds  whether the axiom contains recursive calls, which may need further instances.
    """

    pattern: Term
    statement: Term
    variables: tuple[Symbol, ...] = ()
    unfolds: bool = False

    def under(self, bounds: tuple[Bound, ...], given: tuple[Term, ...]) -> Axiom:
        """The axiom with more outer variables and premises."""
        variables = (*(b.symbol for b in bounds), *self.variables)
        return replace(self, variables=variables, statement=every(bounds, given, self.statement))

    def mapped(self, change: Callable[[Term], Term]) -> Axiom:
        """The axiom with ``change`` applied to its pattern and its statement."""
        return replace(self, pattern=change(self.pattern), statement=change(self.statement))


class Unfolding(Struct, frozen=True):
    """The consequences of a recursive definition.

    name                   the operator's name.
    termination_condition  the formula that says that the recursion terminates; the premise of all axioms.
    always                 ``termination_condition => axioms``, without the axioms that are only
                           instantiated for single terms.
    axioms                 all axioms, including those for single terms.  The defining equation is first.
    why_no_axioms          why no axioms could be derived; empty if there are axioms.
    """

    name: str
    termination_condition: Term
    always: Term
    axioms: tuple[Axiom, ...]
    why_no_axioms: str = ""

    @property
    def equation(self) -> Term:
        """The valid formula ``termination_condition => defining equation``, if there are axioms."""
        return builtin("=>", self.termination_condition, self.axioms[0].statement)

    def under(self, instances: Iterable[Fact]) -> Term:
        """The formula ``termination_condition => instances``.

        Raises RuleError if an instance does not follow from the axioms.
        """
        statements = {axiom.statement for axiom in self.axioms}
        conclusion = conjoined(tuple(rules.consequence(i, statements) for i in instances))
        return builtin("=>", self.termination_condition, conclusion)


class Recursion(Struct, frozen=True):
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
