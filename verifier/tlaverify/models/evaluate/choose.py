r"""Evaluate CHOOSE.

TLA+ only requires that equal sets of candidates give equal choices ("Specifying Systems", section 16.1.2).
So the evaluator takes the first value that satisfies the predicate, in a fixed total order on values.

The first values in this order are the reserved model values ``choice!0``, ``choice!1``, ...  They are in none
of the sets that the evaluation uses.  So ``CHOOSE v : v \notin Nat`` is ``choice!0``.

If the set cannot be enumerated, the evaluator only makes a choice among integers.
"""

from collections.abc import Callable, Sequence
from typing import Final

from tlaverify.kernel.rewrite import conjuncts, subterms
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.term import Apply, Bind, Num, Symbol, Term, is_builtin
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.kinds import all_alike
from tlaverify.models.evaluate.kleene import both
from tlaverify.models.evaluate.lazy import NAT, Product, Sequences
from tlaverify.models.evaluate.symbolic import Ray
from tlaverify.models.evaluate.values import (
    LazyFunction,
    LazySet,
    Model,
    Result,
    Truth,
    Undefined,
    Value,
    function,
    is_lazy,
)
lazy from tlaverify.models.evaluate.machine import Machine

RESERVED: Final = tuple(Model(f"choice!{i}") for i in range(6))
"""The first values in the order of CHOOSE. They belong to no set that the evaluation uses."""

_MAX_MAGNITUDE = 300


def choose(machine: Machine, term: Bind, env: Env, frame: Frame) -> Result:
    r"""Evaluate ``CHOOSE x [\in S] : P``. Undefined if no value satisfies P, or if P is Undefined for one."""
    bound = term.bounds[0]

    def test(x: Value) -> Truth:
        return machine.truth(term.body, {**env, bound.symbol: x}, frame)

    if bound.domain is not None:
        domain = machine.value(bound.domain, env, frame)
        return domain if isinstance(domain, Undefined) else _choose_bounded(machine, domain, test)
    recursive = _recursive_function(machine, term, env, frame)
    if recursive is not None:
        return recursive
    for part in conjuncts(term.body):
        if (
            is_builtin(part, "\\in")
            and _is(part.args[0], bound.symbol)
            and bound.symbol not in part.args[1].free
        ):
            domain = machine.value(part.args[1], env, frame)
            return domain if isinstance(domain, Undefined) else _choose_bounded(machine, domain, test)
    return _first(RESERVED, test, Undefined("CHOOSE from all values"))


def _first(candidates: Sequence[Value], test: Callable[[Value], Truth], otherwise: Undefined) -> Result:
    """The first candidate that passes the test; Undefined if the test is Undefined for an earlier one."""
    for x in candidates:
        held = test(x)
        if isinstance(held, Undefined):
            return held
        if held:
            return x
    return otherwise


def _choose_bounded(machine: Machine, domain: Value, test: Callable[[Value], Truth]) -> Result:
    listed = compare.elements(domain, machine.work)
    if isinstance(listed, Undefined):
        if not isinstance(domain, LazySet) or domain.rays() is None or machine.descending:
            return listed
        near = sorted(range(-_MAX_MAGNITUDE, _MAX_MAGNITUDE + 1), key=lambda n: (abs(n), n < 0))
        return _first(near, lambda n: both(compare.member(n, domain, machine.work), test(n)), listed)
    if any(is_lazy(x) for x in listed):
        return _choose_only_candidate(listed, test)
    ordered = list(listed)
    if machine.descending:
        ordered = [x for x in ordered if _reserved(x)] + [x for x in reversed(ordered) if not _reserved(x)]
    x = _first(ordered, test, Undefined("CHOOSE from an empty set"))
    if isinstance(x, Undefined) or all_alike(listed):
        return x
    if any(y != x and test(y) is True for y in ordered):
        return Undefined("CHOOSE among values of different kinds, which have no order")
    return x


def _choose_only_candidate(listed: Sequence[Value], test: Callable[[Value], Truth]) -> Result:
    """Choose among values whose positions in the order are unknown.  That needs a unique candidate."""
    results = [(x, test(x)) for x in listed]
    candidates = [(x, held) for x, held in results if held is not False]
    if len(candidates) == 1 and candidates[0][1] is True:
        return candidates[0][0]
    return Undefined("CHOOSE among values that are not fully known")


def _reserved(x: Value) -> bool:
    return isinstance(x, Model) and x.name.startswith("choice!")


def _is(term: Term, symbol: Symbol) -> bool:
    return isinstance(term, Apply) and term.op == symbol and not term.args


_MAX_SYMBOLIC_DEPTH = 20
"""The largest number of nested calls for a symbolic integer (``symbolic.Ray``).

Such a recursion rarely ends, because the next integer behaves like the last one: ``f[w]`` calls ``f[w - 1]``,
which calls ``f[w - 2]``, and so on.  Without this limit it would use up the budget.
"""


def _recursive_function(machine: Machine, term: Bind, env: Env, frame: Frame) -> Result | None:
    r"""Evaluate ``CHOOSE f : f = [x \in S |-> e]``, a recursive function; None for another CHOOSE.

    If the recursion ends for every x in S, exactly one function satisfies the equation.  For an infinite S,
    two forms are known to end.  For ``S = Nat``, f must occur in e only as ``f[x - k]`` with numerals k > 0,
    and e must have a value for all x below the largest k.  For ``S = Seq(T)``, f must occur only as
    ``f[Tail(x)]``, and e must have a value for ``<<>>``.
    """
    f = term.bounds[0].symbol
    body = term.body
    if not is_builtin(body, "=") or not _is(body.args[0], f):
        return None
    right = body.args[1]
    if f not in right.free:
        return machine.value(right, env, frame)
    if not is_function(right):
        return None
    domains = []
    for b in right.bounds:
        assert b.domain is not None
        if f in b.domain.free:
            return None
        domain = machine.value(b.domain, env, frame)
        if isinstance(domain, Undefined):
            return domain
        domains.append(domain)
    return _tabulate(machine, f, fn=right, domains=domains, env=env, frame=frame)


def _tabulate(machine: Machine, f: Symbol, fn: Bind, domains: list[Value], env: Env, frame: Frame) -> Result:
    symbols = [b.symbol for b in fn.bounds]
    domain = domains[0] if len(domains) == 1 else Product(tuple(domains))
    known: dict[Value, Result] = {}
    far = 0  # the number of active calls with a symbolic integer

    def call(x: Value) -> Result:
        nonlocal far
        if x in known:
            return known[x]
        known[x] = Undefined("non-terminating recursion")
        items: tuple[Value, ...] = (x,)
        if len(symbols) > 1:
            items = x if isinstance(x, tuple) else ()
        beyond = any(isinstance(item, Ray) for item in items)
        if beyond and far == _MAX_SYMBOLIC_DEPTH:
            return known[x]
        far += beyond
        try:
            inner: Env = {**env, f: itself, **dict(zip(symbols, items, strict=True))}
            known[x] = machine.value(fn.body, inner, frame)
        finally:
            far -= beyond
        return known[x]

    itself = LazyFunction(domain, call)
    listed = compare.elements(domain, machine.work)
    if isinstance(listed, Undefined):
        starts: list[Value] | None = None
        if len(symbols) == 1 and domain == NAT:
            steps = _recursion_offset(fn.body, f, symbols[0])
            starts = None if steps is None else list(range(steps))
        elif (
            len(symbols) == 1 and isinstance(domain, Sequences) and _recurses_on_tail(fn.body, f, symbols[0])
        ):
            starts = [()]
        if starts is None:
            return Undefined("a recursive function on an infinite set")
        first = [call(x) for x in starts]
        return next((v for v in first if isinstance(v, Undefined)), itself)
    table = compare.values_at(listed, call)
    return table if isinstance(table, Undefined) else function(table)


def _recursion_offset(body: Term, f: Symbol, x: Symbol) -> int | None:
    """The largest k such that ``f[x - k]`` occurs in ``body``, None if f occurs in any other way."""
    arguments = _arguments_of(f, body, x)
    if arguments is None or not all(is_builtin(a, "-") and _is(a.args[0], x) for a in arguments):
        return None
    steps = [a.args[1].value if isinstance(a.args[1], Num) else 0 for a in arguments]
    return max(steps, default=0) if all(steps) else None


def _recurses_on_tail(body: Term, f: Symbol, x: Symbol) -> bool:
    """Whether f occurs in ``body`` only as ``f[Tail(x)]``."""
    arguments = _arguments_of(f, body, x)
    return arguments is not None and all(is_builtin(a, "Tail") and _is(a.args[0], x) for a in arguments)


def _arguments_of(f: Symbol, body: Term, x: Symbol) -> list[Apply] | None:
    """The arguments to which f is applied; None if it also occurs otherwise, or if f or x is bound again."""
    uses, out = 0, list[Apply]()
    for t in subterms(body):
        if isinstance(t, Bind) and any(b.symbol in (f, x) for b in t.bounds):
            return None
        uses += _is(t, f)
        if is_builtin(t, "APPLY") and _is(t.args[0], f) and isinstance(t.args[1], Apply):
            out.append(t.args[1])
    return out if len(out) == uses else None
