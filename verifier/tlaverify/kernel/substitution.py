"""Capture-avoiding substitution and fresh variables.  This module is private to the kernel.

Terms are locally named: the variables of binders and fresh variables are disjoint classes of symbols.  A
binder's variable has a name that depends on the text alone.  A fresh variable has an identity, and no binder
binds it.  So substituting a term whose variables are fresh never captures.

Source: J. McKinna and R. Pollack, "Some lambda calculus and type theory formalized", 1999, section 2.
"""

import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Set
from itertools import count
from operator import is_
from typing import Final

from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Lambda,
    Let,
    LetDef,
    Level,
    Symbol,
    Term,
    free_name,
)
from tlaverify.kernel.work import spend

_NONE: Final[frozenset[Symbol]] = frozenset()


class ScopeError(Exception):
    """A pass tried to use a variable outside its scope.  This is a defect of the pass, never of the input."""


def _identities() -> Iterator[str]:
    """Identities that no other process makes, because terms travel between processes."""
    return map(f"{os.urandom(8).hex()}.{{}}".format, count())


_supply = _identities()


def _new_supply() -> None:
    global _supply
    _supply = _identities()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_new_supply)


def fresh(name: str, arity: int = 0, *, level: Level = Level.CONSTANT, rigid: bool = True) -> Symbol:
    """A variable that differs from every other variable.

    name   only a hint: the name that the variable gets in its binder, if that name captures nothing.
    rigid  whether the variable has the same value in all states.
    """
    return Symbol(name, kind=Kind.BOUND, arity=arity, level=level, scope=next(_supply), rigid=rigid)


def require_fresh(variables: Iterable[Symbol]) -> None:
    """Raises ScopeError unless all the symbols are fresh variables."""
    for variable in variables:
        if not variable.is_fresh:
            raise ScopeError(f"{variable.name} is not a fresh variable: open its binder first")


def unused(like: Symbol, avoid: Set[Symbol], rigid: bool) -> Symbol:
    """Make a bound variable named like ``like``.  Append a number if the variable would be in ``avoid``."""
    symbol = Symbol(like.name, kind=Kind.BOUND, arity=like.arity, level=like.level, scope="", rigid=rigid)
    if symbol not in avoid:
        return symbol
    taken = {s.name for s in avoid if not s.is_fresh}
    base = like.name.split("$")[0]
    name = free_name(base, lambda n: n == base or n in taken, "$")
    return Symbol(name, kind=Kind.BOUND, arity=like.arity, level=like.level, scope="", rigid=rigid)


def replaced(term: Term, values: Mapping[Symbol, Term]) -> Term:
    """The term with values for its free variables.  Binders that would capture are renamed."""
    live = {s: v for s, v in values.items() if s in term.free} if term.free else None
    return _Substitution(live).of(term) if live else term


def applied(operator: Term, args: tuple[Term, ...]) -> Term:
    """A Lambda or an operator reference, applied to arguments.  Raises ValueError if they do not fit."""
    if isinstance(operator, Lambda):
        if len(operator.params) != len(args):
            raise ValueError(f"{len(args)} arguments for {len(operator.params)} parameters")
        return replaced(operator.body, dict(zip(operator.params, args, strict=True)))
    if isinstance(operator, Apply) and not operator.args:
        return Apply(operator.op, args)
    raise ValueError("a term is applied to arguments")


class _Substitution:
    """One substitution.  A subterm that occurs several times is rewritten once and stays shared."""

    __slots__ = ("_done", "_keys", "_values")

    def __init__(self, values: dict[Symbol, Term]) -> None:
        self._values = values
        self._keys = frozenset(values)
        self._done: dict[int, Term] = {}

    def of(self, term: Term) -> Term:
        if self._keys.isdisjoint(term.free):
            return term
        out = self._done.get(id(term))
        if out is not None:
            return out
        spend()
        if isinstance(term, Apply):
            value = self._values.get(term.op) if term.op.kind is Kind.BOUND else None
            if value is not None and not term.args:
                return value
            untouched = self._keys.isdisjoint
            args = tuple([a if untouched(a.free) else self.of(a) for a in term.args])
            out = Apply(term.op, args) if value is None else applied(value, args)
        elif isinstance(term, Bind):
            domains = [None if b.domain is None else self.of(b.domain) for b in term.bounds]
            symbols, body = self._under(tuple(b.symbol for b in term.bounds), term.body)
            out = Bind(term.binder, tuple(map(Bound, symbols, domains)), body)
        elif isinstance(term, Lambda):
            out = Lambda(*self._under(term.params, term.body))
        else:
            assert isinstance(term, Let)
            out = self._let(term)
        self._done[id(term)] = out
        return out

    def _under(self, symbols: tuple[Symbol, ...], body: Term) -> tuple[tuple[Symbol, ...], Term]:
        """Substitute in the scope of ``symbols``, which are renamed if a value mentions them."""
        new, inner = self._entered(symbols, body.free)
        return new, inner.of(body)

    def _entered(
        self, symbols: tuple[Symbol, ...], used: frozenset[Symbol]
    ) -> tuple[tuple[Symbol, ...], _Substitution]:
        """Enter a binder: return its variables, renamed to avoid capture, and the substitution for its body.

        used  the free variables of the body.
        """
        inner = {s: v for s, v in self._values.items() if s in used and s not in symbols}
        incoming = _NONE.union(*(v.free for v in inner.values()))
        out: list[Symbol] = []
        for s in symbols:
            if s in incoming:
                inner[s] = Apply(new := unused(s, incoming | used | {*symbols, *out}, s.rigid))
                out.append(new)
            else:
                out.append(s)
        return tuple(out), _Substitution(inner)

    def _let(self, term: Let) -> Term:
        defs: list[LetDef] = []
        here = self
        for n, d in enumerate(term.defs):
            rest = _used(term.defs[n if d.recursive else n + 1 :], term.body)
            (symbol,), after = here._entered((d.symbol,), rest)
            params, body = (after if d.recursive else here)._under(d.params, d.body)
            defs.append(LetDef(symbol, params, body, d.recursive))
            here = after
        return Let(tuple(defs), here.of(term.body))


def _used(defs: tuple[LetDef, ...], body: Term) -> frozenset[Symbol]:
    """A superset of the free variables of ``LET defs IN body``."""
    return body.free.union(*(d.body.free for d in defs))


def map_scoped(term: Term, fn: Callable[[Term, frozenset[Symbol]], Term]) -> Term:
    """Apply ``fn`` to each immediate subterm and to the variables that ``term`` binds around that subterm."""
    spend()
    if isinstance(term, Apply):
        if not term.args:  # half of all terms
            return term
        args = tuple([fn(a, _NONE) for a in term.args])
        return term if all(map(is_, args, term.args)) else Apply(term.op, args)
    if isinstance(term, Lambda):
        body = fn(term.body, frozenset(term.params))
        return term if body is term.body else Lambda(term.params, body)
    if isinstance(term, Bind):
        domains = [None if b.domain is None else fn(b.domain, _NONE) for b in term.bounds]
        symbols = [b.symbol for b in term.bounds]
        body = fn(term.body, frozenset(symbols))
        if body is term.body and all(d is b.domain for d, b in zip(domains, term.bounds, strict=True)):
            return term
        return Bind(term.binder, tuple(map(Bound, symbols, domains)), body)
    if isinstance(term, Let):
        defs: list[LetDef] = []
        bound = _NONE
        for d in term.defs:
            around = bound.union(d.params, (d.symbol,) if d.recursive else ())
            defs.append(LetDef(d.symbol, d.params, fn(d.body, around), d.recursive))
            bound |= {d.symbol}
        body = fn(term.body, bound)
        same = body is term.body and all(a.body is b.body for a, b in zip(defs, term.defs, strict=True))
        return term if same else Let(tuple(defs), body)
    return term


def with_body(term: Bind, body: Term) -> Bind:
    """Replace the binder's body by ``body``, which must be in the scope of the same bound variables."""
    return term if body is term.body else Bind(term.binder, term.bounds, body)


def map_in_place(term: Term, fn: Callable[[Term], Term]) -> Term:
    """Apply ``fn`` to each immediate subterm without opening binders.  ``fn`` must bring in no variable."""
    return map_scoped(term, lambda child, _: fn(child))
