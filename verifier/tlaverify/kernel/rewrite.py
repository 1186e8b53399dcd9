"""Traverse and rewrite terms without capture.

``children`` and ``subterms`` do not open binders: a pass may read the bound variables in their results, but
cannot bind or substitute them.
``map_children`` opens each binder that it enters, so its callback sees only fresh variables.
"""

import sys
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Set
from itertools import chain
from operator import is_
from typing import Final

from tlaverify.kernel.binders import bind, fresh_like, lambda_, let, open_let
from tlaverify.kernel.substitution import ScopeError, applied, fresh, map_scoped, replaced, require_fresh
from tlaverify.kernel.term import Apply, Bind, Bound, Kind, Lambda, Let, LetDef, Symbol, Term, is_builtin, ref
from tlaverify.kernel.work import at_most, spend
lazy from tlaverify.kernel.sequent import Definition

_WORK_BATCH: Final = 1024
"""``subterms`` charges the work budget once for this many subterms."""


def substitute(term: Term, values: Mapping[Symbol, Term]) -> Term:
    """Replace fresh variables by values.  A binder that would capture a variable of a value is renamed.

    The value of an operator is a Lambda, which is applied at each occurrence (beta reduction).

    Raises ScopeError if a key is the variable of a binder: only ``binders.instantiate`` knows its scope.
    """
    require_fresh(values)
    return replaced(term, values)


def beta(fn: Lambda, args: tuple[Term, ...]) -> Term:
    """``(LAMBDA params: body)(args)``.  Raises ValueError for a wrong number of arguments."""
    return applied(fn, args)


def expand_call(definition: Definition, args: tuple[Term, ...]) -> Term:
    """The body of a definition with ``args`` for its parameters."""
    return replaced(definition.body, dict(zip(definition.params, args, strict=True)))


def map_children(term: Term, fn: Callable[[Term], Term]) -> Term:
    """The term with ``fn`` applied to each immediate subterm; the term itself if none changes.

    A binder is opened for ``fn`` and closed again, so it captures nothing that ``fn`` returns.
    """
    spend()
    if isinstance(term, Apply):
        if not term.args:  # half of all terms
            return term
        args = tuple([fn(a) for a in term.args])
        return term if all(map(is_, args, term.args)) else Apply(term.op, args)
    if isinstance(term, Bind):
        return map_parts(term, fn, fn)
    if isinstance(term, Lambda):
        params, body = _under(term, fn)
        return term if body is None else lambda_(params, body)
    if isinstance(term, Let):
        defs, rest = open_let(term)
        *bodies, body = (fn(part) for part in (*(d.body for d in defs), rest))
        if body is not rest or any(new is not d.body for new, d in zip(bodies, defs, strict=True)):
            pairs = zip(defs, bodies, strict=True)
            return let([LetDef(d.symbol, d.params, new, d.recursive) for d, new in pairs], body)
    return term


def map_parts(
    term: Bind, in_body: Callable[[Term], Term], in_domain: Callable[[Term], Term] | None = None
) -> Bind:
    """Like ``map_children``, with one function for the body and, optionally, one for the domains."""
    domains = [in_domain(b.domain) if in_domain and b.domain else b.domain for b in term.bounds]
    variables, body = _under(term, in_body)
    if body is not None:
        return bind(term.binder, map(Bound, variables, domains), body)
    if all(new is b.domain for new, b in zip(domains, term.bounds, strict=True)):
        return term
    return Bind(term.binder, tuple(map(Bound, (b.symbol for b in term.bounds), domains)), term.body)


class _Entered(threading.local):
    """The variables of the binders that this thread's traversals are inside."""

    def __init__(self) -> None:
        self.variables: set[Symbol] = set()


_ENTERED: Final = _Entered()


def _under(term: Bind | Lambda, fn: Callable[[Term], Term]) -> tuple[tuple[Symbol, ...], Term | None]:
    """Open the binder and apply ``fn`` to its body.  Returns the fresh variables and the new body.

    The new body is None if ``fn`` changes nothing.

    The opened body is cached on the binder, so that the caches of passes get hits.  If a traversal is already
    inside this binder, the binder is opened again with new variables.
    """
    entered = _ENTERED.variables
    try:
        variables, body = term.opened
    except AttributeError:
        variables, body = term.opened = _opened(term)
    if not entered.isdisjoint(variables):
        variables, body = _opened(term)
    entered.update(variables)
    try:
        new = fn(body)
    finally:
        entered.difference_update(variables)
    return variables, None if new is body else new


def _opened(term: Bind | Lambda) -> tuple[tuple[Symbol, ...], Term]:
    own = term.params if isinstance(term, Lambda) else tuple(b.symbol for b in term.bounds)
    variables = tuple(map(fresh_like, own))
    with at_most(sys.maxsize, "open a binder"):  # the caller's budget must not depend on what is cached
        return variables, replaced(term.body, dict(zip(own, map(ref, variables), strict=True)))


def replace_terms(term: Term, values: Mapping[Term, Term]) -> Term:
    """Replace whole subterms, outer ones first, without capture.

    A key does not match below a binder that rebinds one of its variables.
    """
    holes = {key: fresh("hole") for key, value in values.items() if _has_loose_variable(value)}

    def visit(t: Term, keys: Mapping[Term, Term]) -> Term:
        found = keys.get(t)
        if found is not None:
            return found
        return map_scoped(t, lambda child, bound: visit(child, _outside(keys, bound) if bound else keys))

    out = visit(term, {**values, **{key: ref(hole) for key, hole in holes.items()}})
    return replaced(out, {hole: values[key] for key, hole in holes.items()})


def _outside(keys: Mapping[Term, Term], bound: Set[Symbol]) -> Mapping[Term, Term]:
    return {key: value for key, value in keys.items() if key.free.isdisjoint(bound)}


def _has_loose_variable(term: Term) -> bool:
    return any(not variable.is_fresh for variable in term.free)


def replace_symbols(term: Term, values: Mapping[Symbol, Term]) -> Term:
    """Replace declared and defined symbols by values, without capture.

    The value of an operator is a Lambda or an operator reference (an Apply without arguments).

    Raises ScopeError for a BOUND key.
    """
    if any(symbol.kind is Kind.BOUND for symbol in values):
        raise ScopeError("bound variables are replaced by substitute")
    if not values:
        return term
    holes = {symbol: fresh(symbol.name, symbol.arity) for symbol in values}
    done: dict[int, Term] = {}

    def visit(t: Term) -> Term:
        out = done.get(id(t))
        if out is None:
            out = map_scoped(t, lambda child, _: visit(child))
            if isinstance(out, Apply) and out.op in holes:
                out = Apply(holes[out.op], out.args)
            done[id(t)] = out
        return out

    return replaced(visit(term), {hole: values[symbol] for symbol, hole in holes.items()})


def with_symbols(term: Term, new: Mapping[Symbol, Symbol]) -> Term:
    """Replace declared and defined symbols by other symbols, without capture."""
    return replace_symbols(term, {old: ref(symbol) for old, symbol in new.items()})


def canonical(term: Term) -> Term:
    """The term with its bound variables numbered by depth.  Alpha-equivalent terms become equal."""
    taken = (int(s.name[1:]) for s in term.free if s.name[:1] == "?" and s.name[1:].isdigit())
    return _by_depth(term, {}, 1 + max(taken, default=-1))


def _by_depth(term: Term, names: Mapping[Symbol, Symbol], depth: int) -> Term:
    if isinstance(term, Apply):
        return Apply(names.get(term.op, term.op), tuple(_by_depth(a, names, depth) for a in term.args))
    if isinstance(term, Bind):
        new, inner = _numbered(tuple(b.symbol for b in term.bounds), names, depth)
        domains = (None if b.domain is None else _by_depth(b.domain, names, depth) for b in term.bounds)
        body = _by_depth(term.body, inner, depth + len(new))
        return Bind(term.binder, tuple(map(Bound, new, domains)), body)
    if isinstance(term, Lambda):
        new, inner = _numbered(term.params, names, depth)
        return Lambda(new, _by_depth(term.body, inner, depth + len(new)))
    if isinstance(term, Let):
        defs = []
        for d in term.defs:
            (symbol,), after = _numbered((d.symbol,), names, depth)
            depth += 1
            new, inner = _numbered(d.params, after if d.recursive else names, depth)
            defs.append(LetDef(symbol, new, _by_depth(d.body, inner, depth + len(new)), d.recursive))
            names = after
        return Let(tuple(defs), _by_depth(term.body, names, depth))
    return term


def _numbered(
    symbols: tuple[Symbol, ...], names: Mapping[Symbol, Symbol], depth: int
) -> tuple[tuple[Symbol, ...], dict[Symbol, Symbol]]:
    new = tuple(
        Symbol(f"?{n}", Kind.BOUND, s.arity, s.level, rigid=s.rigid) for n, s in enumerate(symbols, depth)
    )
    return new, {**names, **dict(zip(symbols, new, strict=True))}


def conjuncts(term: Term) -> Iterator[Term]:
    """The parts of nested conjunctions; the term itself if it is not a conjunction."""
    if is_builtin(term, "/\\"):
        for part in term.args:
            yield from conjuncts(part)
    else:
        yield term


def children(term: Term) -> Iterator[Term]:
    """The immediate subterms, domains of bounds and bodies of LET definitions included."""
    if isinstance(term, Apply):
        yield from term.args
    elif isinstance(term, Lambda):
        yield term.body
    elif isinstance(term, Bind):
        yield from term.domains
        yield term.body
    elif isinstance(term, Let):
        for d in term.defs:
            yield d.body
        yield term.body


def subterms(term: Term) -> Iterator[Term]:
    """All subterms, the term itself first."""
    stack = [term]
    count = 0
    while stack:
        t = stack.pop()
        count += 1
        if not count % _WORK_BATCH:
            spend(_WORK_BATCH)
        yield t
        if isinstance(t, Apply):
            if t.args:  # half of all terms have none
                stack += t.args[::-1]
        elif isinstance(t, Lambda):
            stack.append(t.body)
        elif isinstance(t, Bind):
            stack.append(t.body)
            stack.extend(b.domain for b in t.bounds if b.domain is not None)
        elif isinstance(t, Let):
            stack.append(t.body)
            stack.extend(d.body for d in t.defs)


def all_subterms(terms: Iterable[Term]) -> Iterator[Term]:
    """The ``subterms`` of one term after the other."""
    return chain.from_iterable(map(subterms, terms))
