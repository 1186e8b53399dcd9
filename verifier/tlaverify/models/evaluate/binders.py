"""Evaluate quantifiers, CHOOSE, and set and function constructors."""

from collections.abc import Callable, Iterator

from tlaverify.kernel.binders import bind as bind_term
from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Num, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.choose import choose
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.kleene import any_of, negate
from tlaverify.models.evaluate.lazy import Product
from tlaverify.models.evaluate.parts import Filter, Image
from tlaverify.models.evaluate.rules import from_truth
from tlaverify.models.evaluate.symbolic import Generic
from tlaverify.models.evaluate.values import LazyFunction, LazySet, Result, Truth, Undefined, Value, function
from tlaverify.models.evaluate.work import Work
lazy from tlaverify.models.evaluate.machine import Machine


def bind(machine: Machine, term: Bind, env: Env, frame: Frame) -> Result:
    binder = term.binder
    if binder is Binder.FORALL:
        return from_truth(_forall(machine, term, env, frame, lambda held: held))
    if binder is Binder.EXISTS:
        return from_truth(negate(_forall(machine, term, env, frame, negate)))
    if binder is Binder.CHOOSE:
        return choose(machine, term, env, frame)
    if binder is Binder.FILTER:
        return _filter(machine, term, env, frame)
    if binder in (Binder.MAP, Binder.FUNCTION):
        return _map_or_function(machine, term, env, frame)
    return Undefined("a temporal quantifier")


def _forall(machine: Machine, term: Bind, env: Env, frame: Frame, sense: Callable[[Truth], Truth]) -> Truth:
    r"""Evaluate ``\A bounds : sense(body)``. \E is its negation with ``sense = negate``."""
    bounds = term.bounds
    domains: list[Value | None] = []
    unknown: Undefined | None = None
    guards = membership_guards(term)
    for bound in bounds:
        domain = bound.domain or guards.get(bound.symbol)
        found = None if domain is None else machine.value(domain, env, frame)
        if isinstance(found, frozenset) and not found:
            return True
        if not isinstance(found, Undefined):
            domains.append(found)
        elif bound.domain is None:
            domains.append(None)  # the domain is only a hint
        else:
            unknown = found
    if unknown is not None:
        return unknown

    def level(i: int, inner: Env) -> Truth:
        if i == len(bounds):
            return sense(machine.truth(term.body, inner, frame))
        symbol, domain = bounds[i].symbol, domains[i]

        def test(x: Value) -> Truth:
            machine.work.spend()
            return level(i + 1, {**inner, symbol: x})

        if domain is None:
            return compare.for_every_value(test, machine.work)
        held = compare.for_all(domain, test, machine.work)
        if isinstance(held, Undefined) and isinstance(domain, LazySet) and domain.rays() is None:
            decided = _test_mentioned(domain, test, machine.work)
            return held if isinstance(decided, Undefined) else decided
        return held

    return level(0, env)


def _test_mentioned(domain: LazySet, test: Callable[[Value], Truth], work: Work) -> Truth:
    r"""Decide a test that is only about a few values, as ``m \in DOMAIN bag => P(m)`` is."""

    def test_member(x: Value) -> Truth:
        if isinstance(x, Generic):  # it may be in the domain or not
            return test(x) is True or Undefined("the test is about all values")
        is_outside = negate(compare.member(x, domain, work))
        return is_outside is True or any_of((is_outside, test(x)))

    return compare.for_every_value(test_member, work)


def membership_guards(term: Bind) -> dict[Symbol, Term]:
    r"""Find domains for unbounded variables.

    ``\A x : x \in S => P`` is equivalent to ``\A x \in S : P``, and similarly for \E.  A set that mentions
    one of the bound variables cannot be a domain.  ``<<x, y>> \in S`` gives x the set ``{p[1] : p \in S}``.
    """
    if all(b.domain is not None for b in term.bounds):
        return {}
    own = {b.symbol for b in term.bounds}
    body = term.body
    if term.binder is Binder.FORALL:
        if not is_builtin(body, "=>"):
            return {}
        body = body.args[0]
    found: dict[Symbol, Term] = {}
    guards = [part for part in conjuncts(body) if is_builtin(part, "\\in") and not part.args[1].free & own]
    # A set for the variable itself is more often finite than one for a tuple.
    for guard in sorted(guards, key=lambda guard: is_builtin(guard.args[0], "<<>>")):
        for symbol, domain in _match_pattern(*guard.args):
            if symbol in own:
                found.setdefault(symbol, domain)
    return found


def _match_pattern(pattern: Term, members: Term) -> Iterator[tuple[Symbol, Term]]:
    """For each name in the pattern, a set that contains it if the pattern is in ``members``."""
    if is_builtin(pattern, "<<>>"):
        element = fresh("p")
        for position, part in enumerate(pattern.args, 1):
            component = builtin("APPLY", ref(element), Num(position))
            yield from _match_pattern(part, bind_term(Binder.MAP, [Bound(element, members)], component))
    elif isinstance(pattern, Apply) and not pattern.args:
        yield pattern.op, members


def _domain(machine: Machine, bound: Bound, env: Env, frame: Frame) -> Result:
    assert bound.domain is not None
    found = machine.value(bound.domain, env, frame)
    return found if isinstance(found, Undefined) or compare.is_set(found) else compare.no_set(found)


def _filter(machine: Machine, term: Bind, env: Env, frame: Frame) -> Result:
    symbol = term.bounds[0].symbol
    domain = _domain(machine, term.bounds[0], env, frame)
    if isinstance(domain, Undefined):
        return domain

    def test(x: Value) -> Truth:
        return machine.truth(term.body, {**env, symbol: x}, frame)

    lazy = Filter(domain, test)
    listed = compare.elements(lazy, machine.work) if isinstance(domain, frozenset) else Undefined("")
    return lazy if isinstance(listed, Undefined) else frozenset(listed)


def _arguments(machine: Machine, term: Bind, env: Env, frame: Frame) -> tuple[Result, Callable[[Value], Env]]:
    """The domain, and a function that binds the variables to an element of it.

    With several variables, the elements are tuples.
    """
    symbols = [b.symbol for b in term.bounds]
    domains = []
    unknown: Undefined | None = None
    for bound in term.bounds:
        found = _domain(machine, bound, env, frame)
        if isinstance(found, Undefined):
            unknown = found
        elif isinstance(found, frozenset) and not found:
            return found, lambda x: env  # as for a quantifier, the other domains do not matter
        else:
            domains.append(found)
    if unknown is not None:
        return unknown, lambda x: env
    if len(symbols) == 1:
        return domains[0], lambda x: {**env, symbols[0]: x}

    def several(x: Value) -> Env:
        assert isinstance(x, tuple)
        return {**env, **dict(zip(symbols, x, strict=True))}

    return Product(tuple(domains)), several


def _map_or_function(machine: Machine, term: Bind, env: Env, frame: Frame) -> Result:
    domain, within = _arguments(machine, term, env, frame)
    if isinstance(domain, Undefined):
        return domain

    def call(x: Value) -> Result:
        return machine.value(term.body, within(x), frame)

    table = compare.values_at(compare.elements(domain, machine.work), call)
    if term.binder is Binder.MAP:
        return Image(domain, call) if isinstance(table, Undefined) else frozenset(table.values())
    return LazyFunction(domain, call) if isinstance(table, Undefined) else function(table)
