"""Instantiate the premises for the constants of a proof, and for the numbers that other premises use.

A solver would instantiate a premise for every process that it invents, and one about all numbers for none.
"""

from collections.abc import Container, Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import chain, product
from typing import Final

from tlaverify.induction.problem.sites import Site, select_needed
from tlaverify.induction.tactics.forms import Form
from tlaverify.induction.tactics.notation import Notation
from tlaverify.induction.tactics.sets import SetNames
from tlaverify.induction.tactics.supersets import find_base
from tlaverify.induction.tactics.variants import is_explicit_function
from tlaverify.kernel.binders import forall, fresh, instantiate
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Lambda,
    Symbol,
    Term,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)

_MAX_LISTED: Final = 3
"""A variable with so few values gets an instance for each."""
_MAX_INSTANCES: Final = 9
"""Three constants for two variables.  A premise that would have more keeps its later variables bound."""
_ROUNDS: Final = 2
"""The instances of one round have the calls that the next one matches."""


class Instantiator:
    """``unchanged`` has the variables whose primes can be left out."""

    def __init__(self, notation: Notation, names: SetNames, unchanged: Container[Term]) -> None:
        self._notation, self._names, self._unchanged = notation, names, unchanged
        self._sites: Final[dict[Term, list[Site]]] = {}

    def list_sites(self, formulas: Iterable[Term]) -> list[Site]:
        """The subterms, also in definitions, but not in named sets.  Equal domains get equal variables."""
        found: list[Site] = []
        for formula in formulas:
            if formula not in self._sites:
                self._sites[formula] = list(self._visit(formula, (), set()))
            found += self._sites[formula]
        return list(dict.fromkeys(found))

    def _visit(self, term: Term, scope: tuple[Bound, ...], seen: set[Term]) -> Iterator[Site]:
        if term in seen or isinstance(term, Lambda):
            return
        seen.add(term)
        yield Site(term, select_needed(scope, term))
        parts: Iterable[Term] = term.args if isinstance(term, Apply) else ()
        if is_builtin(term, "'"):
            parts = [self._names.prime(term.args[0], self._unchanged)]
        elif is_builtin(term, "APPLY") and is_explicit_function(
            function := self._notation.unfold(term.args[0])
        ):
            parts = [instantiate(function, term.args[1:])]
        elif isinstance(term, Bind):
            domain = term.bounds[0].domain
            parts = [domain] if domain else []
            if listed := self._list_elements(domain):
                parts = [*parts, *(instantiate(term, [element]) for element in listed)]
            else:
                bound = Bound(_make_variable(domain, sum(b.domain == domain for b in scope)), domain)
                yield from self._visit(instantiate(term, [ref(bound.symbol)]), (*scope, bound), seen)
        elif not self._names.is_named(term):
            body = self._notation.expand_call(term)
            parts = parts if body is None else [body]
        for part in parts:
            yield from self._visit(part, scope, seen)

    def _list_elements(self, domain: Term | None) -> Sequence[Term]:
        base = domain and find_base(domain, self._notation)
        return base.args if is_builtin(base, "{}") and len(base.args) <= _MAX_LISTED else ()

    def are_alike(self, first: Bound, second: Bound) -> bool:
        """Whether two variables range over parts of one set."""
        if not first.domain or not second.domain:
            return False
        return find_base(first.domain, self._notation) == find_base(second.domain, self._notation)

    def is_number(self, bound: Bound) -> bool:
        return bool(bound.domain and is_builtin_of(find_base(bound.domain, self._notation), ("Nat", "Int")))

    def instantiate_at(
        self, forms: Sequence[Form], constants: Sequence[Bound], known: Sequence[Term]
    ) -> list[Term]:
        """The premises for the constants, and for the arguments of the sets that are counted in ``known``."""
        values: list[tuple[Bound, Term]] = [(constant, ref(constant.symbol)) for constant in constants]
        counted = [s for s in self.list_sites(known) if self._names.is_named(s.term) and not s.scope]
        patterns = self._list_counting_patterns(forms)
        for (bound, symbol, place), site in product(patterns, counted):
            if isinstance(site.term, Apply) and site.term.op == symbol:
                values.append((bound, site.term.args[place]))
        instances: list[Term] = []
        for form in forms:
            choices: list[dict[Symbol, Term]] = [{}]
            for bound in form.bounds:
                own = self._list_values(bound, values)
                if own and len(choices) * len(own) <= _MAX_INSTANCES:
                    choices = [choice | {bound.symbol: value} for choice, value in product(choices, own)]
            instances += map(form.instantiate, choices)
        return instances

    def _list_counting_patterns(self, forms: Sequence[Form]) -> Iterator[tuple[Bound, Symbol, int]]:
        for site in self.list_sites(form.instantiate({}) for form in forms):
            if self._names.is_named(site.term):
                for bound, (place, argument) in product(site.scope, enumerate(site.term.args)):
                    if argument == ref(bound.symbol):
                        yield bound, site.term.op, place

    def _list_values(self, bound: Bound, values: Sequence[tuple[Bound, Term]]) -> Sequence[Term]:
        # The solver finds the messages of a set by itself.
        if not bound.domain or not self._notation.is_constant(find_base(bound.domain, self._notation)):
            return ()
        alike = (value for other, value in values if self.are_alike(bound, other))
        return self._list_elements(bound.domain) or list(dict.fromkeys(alike))

    def match_numbers(
        self, forms: Sequence[Form], constants: Sequence[Bound], known: Sequence[Term]
    ) -> list[Term]:
        r"""From ``\A v \in Nat : ... Voted(v)`` and a call ``Voted(m.view)``, the instance for all such m.

        A premise without a match stays as it is.
        """
        found: dict[Form, list[Term]] = {}
        for _ in range(_ROUNDS):
            sites = self.list_sites([*known, *chain.from_iterable(found.values())])
            found = {
                form: [*dict.fromkeys(self._match(form, constants, sites))][:_MAX_INSTANCES] for form in forms
            }
        return [instance for form, own in found.items() for instance in own or [form.instantiate({})]]

    def find_trigger(self, form: Form) -> Apply | None:
        """The first call with the most arguments that range over all numbers.  It is usually a condition."""
        numbers = {ref(bound.symbol) for bound in form.bounds if self.is_number(bound)}
        terms = (site.term for site in self.list_sites([form.call] if numbers else []))
        calls = [
            t
            for t in terms
            if isinstance(t, Apply) and (t.op.kind is Kind.DEFINED or self._names.is_named(t))
        ]
        best = max(calls, key=lambda call: len(numbers.intersection(call.args)), default=None)
        return best if best and numbers.intersection(best.args) else None

    def _match(self, form: Form, constants: Sequence[Bound], sites: Sequence[Site]) -> Iterator[Term]:
        trigger = self.find_trigger(form)
        numbers: dict[Term, Symbol] = {ref(b.symbol): b.symbol for b in form.bounds if self.is_number(b)}
        sets: dict[Symbol, Term] = {}
        for bound, constant in product(form.bounds, constants):
            if is_builtin(bound.domain, "SUBSET") and bound.domain == constant.domain:
                sets.setdefault(bound.symbol, ref(constant.symbol))
        for site in sites:
            if trigger and isinstance(site.term, Apply) and site.term.op == trigger.op:
                # A variable over numbers or indices is no better as a trigger than the premise's own.
                loose = {ref(bound.symbol) for bound in site.scope}
                pairs = zip(trigger.args, site.term.args, strict=True)
                if values := {numbers[own]: arg for own, arg in pairs if own in numbers and arg not in loose}:
                    # A message may have another quorum than the goal.
                    is_ground = not select_needed(site.scope, conjunction([*values.values()]))
                    instance = form.instantiate(values | sets if is_ground else values)
                    yield forall(select_needed(site.scope, instance), instance)


@lru_cache(1024)
def _make_variable(domain: Term | None, depth: int) -> Symbol:
    return fresh("u")
