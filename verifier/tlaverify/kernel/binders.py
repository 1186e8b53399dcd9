r"""Open and close binders.  This is the only way to make a binder or a bound variable outside the kernel.

Opening a binder replaces its variables by fresh ones, which no binder binds and so none captures.  Closing
binds fresh variables, and gives them names that depend on the text alone.  To turn ``\A x \in S : P`` into
``\E x \in S : ~P``::

    bounds, body = open_bind(term)
    bind(Binder.EXISTS, bounds, negation(body))

Source: A. Charguéraud, "The locally nameless representation", 2012, sections 3.1 and 3.2; ADR 030.
"""

from collections.abc import Callable, Iterable, Sequence
from functools import cache

from tlaverify.kernel.substitution import ScopeError, fresh, map_scoped, replaced, require_fresh, unused
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Lambda,
    Let,
    LetDef,
    Level,
    Symbol,
    Term,
    ref,
)

__all__ = [
    "ScopeError",
    "abstract_subterms",
    "bind",
    "eta",
    "exists",
    "forall",
    "free_variables",
    "fresh",
    "fresh_like",
    "inline_first",
    "instantiate",
    "lambda_",
    "let",
    "map_body",
    "open_bind",
    "open_first",
    "open_lambda",
    "open_let",
    "placeholder",
    "release",
    "with_level",
]


def fresh_like(variable: Symbol, name: str = "", *, rigid: bool | None = None) -> Symbol:
    """A fresh variable with the name, arity, level and rigidity of ``variable``, unless they are given."""
    own = variable.rigid if rigid is None else rigid
    level = Level.CONSTANT if own else variable.level
    return fresh(name or variable.name, variable.arity, level=level, rigid=own)


@cache
def placeholder(name: str) -> Symbol:
    """A fresh rigid variable that is the same for each call with this name.

    Placeholders are the free variables of normal forms and templates, which are compared with ``==``.
    """
    return fresh(name)


def with_level(variable: Symbol, level: Level) -> Symbol:
    """The same fresh variable with another level."""
    require_fresh((variable,))
    return Symbol(
        variable.name, Kind.BOUND, variable.arity, level, scope=variable.scope, rigid=variable.rigid
    )


def bind(binder: Binder, bounds: Iterable[Bound], body: Term) -> Bind:
    """Close ``body`` over the fresh variables of ``bounds``.

    Raises ScopeError if there is no variable, if a variable is not fresh or occurs twice, or if a domain
    mentions one of the variables.
    """
    bounds = tuple(bounds)
    variables = [b.symbol for b in bounds]
    if not bounds or any(b.domain is not None and not b.domain.free.isdisjoint(variables) for b in bounds):
        raise ScopeError("a binder needs variables, and its domains are outside their scope")
    symbols, body = _closed(variables, body, rigid=not binder.temporal)
    return Bind(binder, tuple(Bound(s, b.domain) for s, b in zip(symbols, bounds, strict=True)), body)


def forall(bounds: Iterable[Bound], body: Term) -> Term:
    r"""``\A bounds : body``, or the body if there are no bounds.  A domain may mention earlier variables."""
    return _nested(Binder.FORALL, tuple(bounds), body)


def exists(bounds: Iterable[Bound], body: Term) -> Term:
    r"""``\E bounds : body``, or the body if there are no bounds.  A domain may mention earlier variables."""
    return _nested(Binder.EXISTS, tuple(bounds), body)


def _nested(binder: Binder, bounds: tuple[Bound, ...], body: Term) -> Term:
    for n, b in enumerate(bounds):
        if b.domain is not None and not b.domain.free.isdisjoint(outer.symbol for outer in bounds[:n]):
            bounds, body = bounds[:n], _nested(binder, bounds[n:], body)
            break
    return bind(binder, bounds, body) if bounds else body


def lambda_(params: Sequence[Symbol], body: Term) -> Lambda:
    """Close ``body`` over fresh variables as parameters.  Raises ScopeError as ``bind`` does."""
    return Lambda(*_closed(params, body, rigid=False))


def eta(operator: Symbol) -> Term:
    """The symbol as a value: a reference, or ``LAMBDA e : Op(e)`` if the symbol takes arguments."""
    if not operator.arity:
        return ref(operator)
    params = [fresh(f"e${n + 1}", rigid=False) for n in range(operator.arity)]
    return lambda_(params, Apply(operator, tuple(map(ref, params))))


def let(defs: Sequence[LetDef], body: Term) -> Term:
    """``LET defs IN body``, or the body if there are no definitions.  Their symbols and parameters are fresh.

    Raises ScopeError as ``bind`` does, and if a definition mentions a later one, or itself without being
    recursive.
    """
    if not defs:
        return body
    variables = [d.symbol for d in defs]
    if any(not d.body.free.isdisjoint(variables[n + d.recursive :]) for n, d in enumerate(defs)):
        raise ScopeError("a LET operator is used before it is defined")
    used = body.free.union(*(d.body.free for d in defs))
    symbols = _names(variables, used, rigid=False)
    names = {v: ref(s) for v, s in zip(variables, symbols, strict=True)}
    closed = (
        LetDef(s, *_closed(d.params, replaced(d.body, names), rigid=False), d.recursive)
        for s, d in zip(symbols, defs, strict=True)
    )
    return Let(tuple(closed), replaced(body, names))


def _closed(variables: Sequence[Symbol], body: Term, *, rigid: bool) -> tuple[tuple[Symbol, ...], Term]:
    symbols = _names(variables, body.free, rigid=rigid)
    return symbols, replaced(body, {v: ref(s) for v, s in zip(variables, symbols, strict=True)})


def _names(variables: Sequence[Symbol], used: frozenset[Symbol], *, rigid: bool) -> tuple[Symbol, ...]:
    """Make a bound variable for each fresh variable, distinct from the others and from ``used``."""
    require_fresh(variables)
    if len(set(variables)) < len(variables):
        raise ScopeError("a variable is bound twice")
    out: list[Symbol] = []
    for variable in variables:
        out.append(unused(variable, used.union(out) if out else used, rigid))
    return tuple(out)


def open_bind(term: Bind, symbol: Callable[[Symbol], Symbol] = fresh_like) -> tuple[tuple[Bound, ...], Term]:
    """The bounds and the body of a binder, with new symbols for its variables.

    symbol  makes the new symbol for a variable: by default a fresh variable, else a Skolem constant.
    """
    bounds = tuple(Bound(symbol(b.symbol), b.domain) for b in term.bounds)
    return bounds, instantiate(term, [ref(b.symbol) for b in bounds])


def open_lambda(term: Lambda, *, rigid: bool = False) -> tuple[tuple[Symbol, ...], Term]:
    """The parameters and the body of an operator, with fresh variables for the parameters.

    rigid  whether the body is wanted only for arguments that have the same value in all states.
    """
    params = tuple(fresh_like(p, rigid=rigid) for p in term.params)
    return params, replaced(term.body, {p: ref(new) for p, new in zip(term.params, params, strict=True)})


def open_let(term: Let) -> tuple[tuple[LetDef, ...], Term]:
    """The definitions and the body of a LET, with fresh variables for its operators and their parameters."""
    names: dict[Symbol, Term] = {}
    defs = []
    for d in term.defs:
        symbol = fresh_like(d.symbol)
        after = {**names, d.symbol: ref(symbol)}
        params, body = open_lambda(Lambda(d.params, d.body))
        defs.append(LetDef(symbol, params, replaced(body, after if d.recursive else names), d.recursive))
        names = after
    return tuple(defs), replaced(term.body, names)


def open_first(term: Let) -> tuple[LetDef, Term]:
    """The first definition of a LET as ``open_let`` gives it, and the rest of the LET."""
    (first,), rest = open_let(Let(term.defs[:1], _rest(term)))
    return first, rest


def _rest(term: Let) -> Term:
    return Let(term.defs[1:], term.body) if len(term.defs) > 1 else term.body


def inline_first(term: Let) -> Term:
    """The LET without its first definition, which is expanded.  Raises ValueError if that is recursive."""
    d = term.defs[0]
    if d.recursive:
        raise ValueError(f"{d.symbol.name} is recursive")
    return replaced(_rest(term), {d.symbol: Lambda(d.params, d.body) if d.params else d.body})


def instantiate(term: Bind, values: Sequence[Term | None]) -> Term:
    r"""The body of a binder with values for its variables, in their order; the domains play no part.

    A variable with the value None, or beyond the end of ``values``, stays bound:
    ``\A x \in S, y \in T : P(x, y)`` with ``(a,)`` is ``\A y \in T : P(a, y)``.
    """
    if len(values) > len(term.bounds):
        raise ValueError(f"{len(values)} values for {len(term.bounds)} variables")
    padded = (*values, *(None,) * (len(term.bounds) - len(values)))
    kept: list[Bound] = []
    given: dict[Symbol, Term] = {}
    for b, value in zip(term.bounds, padded, strict=True):
        if value is None:
            kept.append(Bound(fresh_like(b.symbol), b.domain))
        given[b.symbol] = ref(kept[-1].symbol) if value is None else value
    body = replaced(term.body, given)
    return bind(term.binder, kept, body) if kept else body


def map_body(term: Bind, change: Callable[[Term], Term], binder: Binder | None = None) -> Bind:
    """Open a binder, change its body, and close it again, with another ``binder`` if one is given."""
    bounds, body = open_bind(term)
    return bind(binder or term.binder, bounds, change(body))


def free_variables(term: Term) -> tuple[Symbol, ...]:
    """``term.free`` in the order of the text."""
    found: dict[Symbol, None] = {}

    def visit(t: Term, _: frozenset[Symbol]) -> Term:
        if isinstance(t, Apply) and t.op in term.free:
            found[t.op] = None
        return t if t.free & term.free <= found.keys() else map_scoped(t, visit)

    visit(term, frozenset())
    return tuple(found)


def release(term: Term) -> tuple[tuple[Symbol, ...], Term]:
    """Fresh rigid variables for all free variables of a subterm, and the subterm with these variables."""
    old = free_variables(term)
    new = tuple(fresh_like(variable, rigid=True) for variable in old)
    return new, replaced(term, {a: ref(b) for a, b in zip(old, new, strict=True)})


def abstract_subterms(
    term: Term, wanted: Callable[[Term], bool], *, shared: bool = True
) -> tuple[Lambda, tuple[Term, ...]]:
    """An operator and arguments whose application is ``term`` (lambda lifting).

    The arguments are the largest proper subterms that are ``wanted`` and contain no variable that ``term``
    binds.

    shared  whether equal subterms become one argument.
    """
    found: list[tuple[Term, Symbol]] = []
    known: dict[Term, Symbol] = {}

    def inside(t: Term, bound: frozenset[Symbol]) -> Term:
        return map_scoped(t, lambda child, more: visit(child, bound | more if more else bound))

    def visit(t: Term, bound: frozenset[Symbol]) -> Term:
        if not t.free.isdisjoint(bound) or not wanted(t):
            return inside(t, bound)
        if not shared or t not in known:
            known[t] = fresh(f"v${len(found) + 1}", rigid=False)
            found.append((t, known[t]))
        return ref(known[t])

    body = inside(term, frozenset())
    return lambda_([param for _, param in found], body), tuple(t for t, _ in found)
