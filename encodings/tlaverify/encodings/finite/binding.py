"""Ground quantifiers, CHOOSE, set and function constructors, and the operators of FiniteSets."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import product
from math import prod
from typing import TYPE_CHECKING, Final

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import TooLarge, negate
from tlaverify.encodings.finite.construct import lift
from tlaverify.encodings.finite.environment import Env, SymbolicFrame
from tlaverify.encodings.finite.guesses import Domain, Guess, some_subset
from tlaverify.encodings.finite.recursive import recursive_function
from tlaverify.encodings.finite.symbolic import Choice, Symbolic, SymbolicFunction, SymbolicSet, Ternary
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Apply, Bind, Binder, Symbol, Term, is_builtin
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.binders import membership_guards
from tlaverify.models.evaluate.choose import RESERVED
from tlaverify.models.evaluate.library import NATIVE
from tlaverify.models.evaluate.recursive_functions import recursive_constructor
from tlaverify.models.evaluate.values import ORDER, LazySet, Undefined, Value

if TYPE_CHECKING:
    from tlaverify.encodings.finite.ground import Grounder

_MAX_COMBINATIONS: Final = 20_000
"""The body of a binder is grounded once for each combination of values of its variables."""


def _conditions(term: Bind) -> Iterable[Term]:
    """Return the guards of a quantifier: the conjuncts without which the rest of its body is irrelevant."""
    body = term.body
    if term.binder is Binder.FORALL:
        if not is_builtin(body, "=>"):
            return []
        body = body.args[0]
    return conjuncts(body)


def _relevant(grounder: Grounder, term: Bind, x: Symbol, domain: Domain) -> Domain:
    """The domain without elements that violate a condition on x alone, such as ``m.type = "1a"``."""
    filters = grounder.filters.get((term, x))
    if filters is None:
        filters = [c for c in _conditions(term) if c.free == {x} and not grounder.is_symbolic(c)]
        grounder.filters[term, x] = filters
    for c in filters:
        domain = [(v, g) for v, g in domain if not isinstance(v, Value) or _passes(grounder, c, x, v)]
    return domain


def _passes(grounder: Grounder, condition: Term, x: Symbol, value: Value) -> bool:
    """Whether the condition is not FALSE for the value."""
    key = (condition, value)
    known = grounder.passed.get(key)
    if known is None:
        known = grounder.passed[key] = (
            grounder.formula(condition, {x: value}, SymbolicFrame({}, None)).fails != TRUE
        )
    return known


def _domains_of(
    grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame, bases: dict[Symbol, Domain] | None = None
) -> list[Domain] | None:
    """The domains of the bound variables.

    bases  receives the base sets of large powersets.  For such a domain, a single unknown subset is used.
    """
    guards = membership_guards(term)
    out: list[Domain] = []
    for b in term.bounds:
        domain = b.domain or guards.get(b.symbol)
        if domain is None:
            out.append([(v, TRUE) for v in grounder.everything])
            continue
        found = grounder.value(domain, env, frame)
        if found is None:
            return None
        try:
            out.append([(v, g) for v, g in grounder.items(found) if g != FALSE])
        except TooLarge:
            if bases is None:
                raise
            one, bases[b.symbol] = some_subset(grounder, found)
            out.append(one)
    return out


def expand_quantifier(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> Ternary:
    """Expand a quantifier over the domains of its variables."""
    every = term.binder is Binder.FORALL
    bases: dict[Symbol, Domain] = {}
    domains = _domains_of(grounder, term, env, frame, bases)
    if domains is None:
        return Ternary(FALSE, FALSE)
    domains = [_relevant(grounder, term, b.symbol, d) for b, d in zip(term.bounds, domains, strict=True)]
    parts: list[Ternary] = []
    symbols = [b.symbol for b in term.bounds]
    if prod(map(len, domains)) > _MAX_COMBINATIONS:
        raise TooLarge
    for row in product(*domains):
        guard = grounder.circuit.and_(g for _, g in row)
        if guard == FALSE:
            continue
        body = grounder.formula(
            term.body, {**env, **dict(zip(symbols, (v for v, _ in row), strict=True))}, frame
        )
        if every:
            body = negate(body)
        part = grounder.combine.under(guard, body)
        parts.append(part)
        if part.holds == TRUE:
            break
    found = grounder.combine.any_of(parts)
    if bases and found.holds != TRUE:
        found = Ternary(found.holds, -found.holds)
        grounder.guesses.append(
            Guess(term, env, frame, domains=tuple(domains), bases=bases, found=found.holds)
        )
    return negate(found) if every else found


def bind(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> Symbolic | None:
    """The value of a binder; None if it is undefined."""
    if term.binder in (Binder.FORALL, Binder.EXISTS):
        f = grounder.formula(term, env, frame)
        return Choice({values.TRUE: f.holds, values.FALSE: f.fails})
    if term.binder is Binder.CHOOSE and term.bounds[0].domain is None:
        return _choose_any(grounder, term, env, frame)
    domains = _domains_of(grounder, term, env, frame)
    if domains is None:
        return None
    symbols = [b.symbol for b in term.bounds]

    def rows() -> Iterable[tuple[Env, Lit, tuple[Value, ...]]]:
        for row in product(*domains):
            found = tuple(v for v, _ in row)
            inner = {**env, **dict(zip(symbols, found, strict=True))}
            yield inner, grounder.circuit.and_(g for _, g in row), found

    if term.binder is Binder.FILTER:
        kept: dict[Value, Lit] = {}
        for inner, guard, (x,) in rows():
            kept[x] = grounder.circuit.and_((guard, grounder.formula(term.body, inner, frame).holds))
        return SymbolicSet({v: g for v, g in kept.items() if g != FALSE})
    if term.binder is Binder.MAP:
        items = ((guard, grounder.value(term.body, inner, frame)) for inner, guard, _ in rows())
        return SymbolicSet(
            grounder.combine.gathered(
                (v, grounder.circuit.and_((guard, g)))
                for guard, item in items
                if item is not None and guard != FALSE
                for g, v in grounder.combine.alternatives(item)
            )
        )
    if term.binder is Binder.FUNCTION:
        table: dict[Value, Symbolic] = {}
        guards: dict[Value, Lit] = {}
        for inner, guard, row in rows():
            item = grounder.value(term.body, inner, frame)
            if item is None:
                return None
            key = row[0] if len(row) == 1 else tuple(row)
            table[key] = item
            if guard != TRUE:
                guards[key] = guard
        return SymbolicFunction(table, guards)
    return _first(grounder, [(x, inner, guard) for inner, guard, (x,) in rows()], term.body, frame)


def _choose_any(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> Symbolic | None:
    """Ground an unbounded CHOOSE from a set in the body, or else from the reserved values."""
    x = term.bounds[0].symbol
    constructor = recursive_constructor(term)
    if constructor is not None:
        domains = _domains_of(grounder, constructor, env, frame)
        if domains is None:
            return None
        domain = {
            tuple(v for v, _ in row): grounder.circuit.and_(g for _, g in row) for row in product(*domains)
        }
        return recursive_function(grounder, term, constructor, domain, env, frame=frame)
    for part in conjuncts(term.body):
        if is_builtin(part, "\\in"):
            left, right = part.args
            if isinstance(left, Apply) and left.op == x and x not in right.free:
                s = grounder.value(right, env, frame)
                if s is None:
                    return None
                rows: list[tuple[Value, Env, Lit]] = [(v, {**env, x: v}, g) for v, g in grounder.items(s)]
                return _first(grounder, rows, term.body, frame)
    reserved: list[tuple[Value, Env, Lit]] = [(v, {**env, x: v}, TRUE) for v in RESERVED]
    return _first(grounder, reserved, term.body, frame)


def _first(
    grounder: Grounder, rows: list[tuple[Value, Env, Lit]], body: Term, frame: SymbolicFrame
) -> Symbolic | None:
    """The first value that satisfies the body, in TLC's order, as in the evaluator."""
    cases: list[tuple[Lit, Symbolic | None]] = []
    before: list[Lit] = []
    ordered = sorted(rows, key=lambda r: ORDER.key(r[0]))
    if grounder.descending:
        reserved = [r for r in ordered if r[0] in RESERVED]
        ordered = reserved + ordered[len(reserved) :][::-1]  # reserved values stay first
    for x, inner, guard in ordered:
        if guard == FALSE:
            continue
        here = grounder.circuit.and_((guard, grounder.formula(body, inner, frame).holds))
        cases.append((grounder.circuit.and_([here, *before]), x))
        before.append(-here)
        if here == TRUE:
            break
    return grounder.combine.merge(cases)


def _encode_cardinality(grounder: Grounder, s: SymbolicSet) -> Symbolic:
    """A unary counter: ``counts[n]`` holds if exactly n of the elements so far are members."""
    counts: list[Lit] = [TRUE]
    c = grounder.circuit
    for g in s.items.values():
        grown = [c.and_((counts[0], -g))]
        for n in range(1, len(counts)):
            grown.append(c.or_((c.and_((counts[n], -g)), c.and_((counts[n - 1], g)))))
        grown.append(c.and_((counts[-1], g)))
        counts = grown
    return Choice({n: g for n, g in enumerate(counts) if g != FALSE})


def native_operator(
    grounder: Grounder, op: Symbol, args: tuple[Term, ...], env: Env, frame: SymbolicFrame
) -> Symbolic | None:
    """An operator of the standard modules that the evaluator implements itself."""
    found = [grounder.value(a, env, frame) for a in args]
    if op.name == "IsFiniteSet" and found and not isinstance(found[0], LazySet):
        return values.TRUE
    if op.name == "Cardinality" and found and isinstance(found[0], SymbolicSet):
        return _encode_cardinality(grounder, found[0])

    def run(vs: tuple[Value, ...]) -> Value | None:
        out = NATIVE[(op.scope, op.name)](vs, grounder.work)
        return None if isinstance(out, Undefined) else out

    return lift(grounder, found, run)
