"""Find the recursive calls in a definition, with the conditions under which they are made."""

from collections.abc import Callable, Iterator

from msgspec import Struct

from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.rewrite import map_children, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Lambda,
    Let,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)


class NotWellFounded(Exception):
    """No termination argument was found; the message says why."""


class Call(Struct, frozen=True):
    """A call ``F(args)`` inside the definition of F.

    given  the conditions that hold wherever the call's value matters; F does not occur in them.
    inner  the variables that are bound around the call; ``given`` has their domains.
    """

    args: tuple[Term, ...]
    given: tuple[Term, ...]
    inner: tuple[Symbol, ...]


def calls_in(body: Term, operator: Symbol) -> tuple[Call, ...]:
    """All calls of ``operator`` in ``body``.

    The value of ``body`` must depend on ``operator`` only through these calls.  Raises NotWellFounded
    otherwise.
    """
    return tuple(_Walk(operator).walk(body, (), ()))


class _Walk:
    def __init__(self, operator: Symbol) -> None:
        self._operator = operator

    def _calls(self, term: Term) -> bool:
        return any(isinstance(t, Apply) and t.op == self._operator for t in subterms(term))

    def walk(self, term: Term, given: tuple[Term, ...], inner: tuple[Symbol, ...]) -> Iterator[Call]:
        """The calls in a part of the body."""
        if not self._calls(term):
            return
        if isinstance(term, Apply):
            yield from self._apply(term, given, inner)
        elif isinstance(term, Bind):
            yield from self._bind(term, given, inner)
        elif isinstance(term, (Let, Lambda)):
            raise NotWellFounded("a recursive call is inside a LAMBDA or a recursive LET definition")

    def _apply(self, term: Apply, given: tuple[Term, ...], inner: tuple[Symbol, ...]) -> Iterator[Call]:
        if term.op == self._operator:
            if len(term.args) != term.op.arity:
                raise NotWellFounded("it is passed on as an operator")
            if any(map(self._calls, term.args)):
                raise NotWellFounded("an argument of a recursive call contains a recursive call")
            yield Call(term.args, given, inner)
            return
        if is_builtin_of(term, OPERATOR_LEVEL):
            raise NotWellFounded("it is called in another state")
        if is_builtin_of(term, ("IF", "CASE")):  # IF has the operands of a CASE with one arm and OTHER
            tests = term.args[: len(term.args) // 2 * 2 : 2]
            for test, value in zip(tests, term.args[1::2], strict=False):
                yield from self.walk(test, given, inner)
                yield from self.walk(value, self._under(given, test), inner)
            if len(term.args) % 2:
                none = self._under(given, *(builtin("~", t) for t in tests))
                yield from self.walk(term.args[-1], none, inner)
        elif is_builtin_of(term, ("/\\", "\\/", "=>")):
            for part in term.args:
                yield from self.walk(part, given, inner)
                given = self._under(given, builtin("~", part) if is_builtin(term, "\\/") else part)
        else:
            if term.op.kind in (Kind.DEFINED, Kind.OPAQUE) and self._operator.level is not Level.CONSTANT:
                raise NotWellFounded("a recursive call is an argument of an operator that may prime it")
            for part in term.args:
                yield from self.walk(part, given, inner)

    def _under(self, given: tuple[Term, ...], *more: Term) -> tuple[Term, ...]:
        """Extend ``given`` by ``more``, except conditions with a recursive call, whose value is unknown."""
        return (*given, *(t for t in more if not self._calls(t)))

    def _bind(self, term: Bind, given: tuple[Term, ...], inner: tuple[Symbol, ...]) -> Iterator[Call]:
        for domain in term.domains:
            yield from self.walk(domain, given, inner)
        if not self._calls(term.body):
            return
        if term.binder.temporal:
            raise NotWellFounded("it is called in another state")
        bounds, body = open_bind(term)
        for b in bounds:
            if b.domain is None:
                raise NotWellFounded(f"it is called for all {b.symbol.name}, without a bound")
            if b.symbol.arity:
                raise NotWellFounded("it is called for all operators")
            inner = (*inner, b.symbol)
            given = self._under(given, builtin("\\in", ref(b.symbol), b.domain))
        if any(map(self._calls, term.domains)):
            raise NotWellFounded("a recursive call is under a binder whose domain has a recursive call")
        yield from self.walk(body, given, inner)


def with_calls(term: Term, operator: Symbol, value: Callable[[Apply], Term]) -> Term:
    """Replace each call of ``operator`` by ``value(call)``, which must not use variables bound around it."""
    if isinstance(term, Apply) and term.op == operator:
        return value(term)
    return map_children(term, lambda t: with_calls(t, operator, value))


def every(bounds: tuple[Bound, ...], given: tuple[Term, ...], conclusion: Term) -> Term:
    """``\\A bounds : given => conclusion``."""
    body = builtin("=>", conjoined(given), conclusion) if given else conclusion
    return forall(bounds, body)


def conjoined(terms: tuple[Term, ...]) -> Term:
    """The conjunction of the terms; TRUE if there are none."""
    return conjunction(tuple(dict.fromkeys(terms)))
