"""Traverse and rewrite terms.

A traversal sees the variables of the binders that it has entered.  It may read them, and keep them where
they are.  It cannot move them: each function here either renames a binder that would capture, or raises
``ScopeError``.  To take a variable out of its binder, open the binder (``kernel.binders``).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Set
from typing import TYPE_CHECKING, Final

from tlaverify.kernel.substitution import ScopeError, applied, fresh, map_scoped, replaced, require_fresh
from tlaverify.kernel.term import Apply, Bind, Bound, Kind, Lambda, Let, LetDef, Symbol, Term, is_builtin, ref
from tlaverify.kernel.work import spend

if TYPE_CHECKING:
    from tlaverify.kernel.sequent import Definition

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

    Raises ScopeError if ``fn`` brings the variable of a binder into a subterm that did not contain it.
    """
    if not isinstance(term, Apply):
        return map_scoped(term, lambda child, _: _in_place(child, fn(child)))
    spend()
    changed = False
    args = []
    for arg in term.args:
        new = fn(arg)
        if new is not arg:
            changed = True
            _in_place(arg, new)
        args.append(new)
    return Apply(term.op, tuple(args)) if changed else term


def with_body(term: Bind, body: Term) -> Bind:
    """The binder with a body that was made from its own.  Raises ScopeError as ``map_children`` does."""
    return term if body is term.body else Bind(term.binder, term.bounds, _in_place(term.body, body))


def _in_place(old: Term, new: Term) -> Term:
    """``new``, to replace ``old``.  Raises ScopeError if a binder could capture one of its variables."""
    if new.free and not new.free <= old.free:
        for variable in new.free - old.free:
            if not variable.is_fresh:
                raise ScopeError(f"{variable.name} was taken out of its binder")
    return new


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
            out = map_children(t, visit)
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


def free_variables(term: Term) -> tuple[Symbol, ...]:
    """``term.free`` in the order of the text."""
    found = (t.op for t in subterms(term) if isinstance(t, Apply) and t.op in term.free) if term.free else ()
    return tuple(dict.fromkeys(found))


def conjuncts(term: Term) -> Iterator[Term]:
    """The parts of nested conjunctions; the term itself if it is no conjunction."""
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
        for b in term.bounds:
            if b.domain is not None:
                yield b.domain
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
            stack.extend(reversed(t.args))
        elif isinstance(t, Lambda):
            stack.append(t.body)
        elif isinstance(t, Bind):
            stack.append(t.body)
            stack.extend(b.domain for b in t.bounds if b.domain is not None)
        elif isinstance(t, Let):
            stack.append(t.body)
            stack.extend(d.body for d in t.defs)
