"""The functions that generated code calls for operators without a counterpart in Python."""

import sys
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import islice
from typing import Any, Final

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.choose import RESERVED
from tlaverify.models.evaluate.kinds import all_alike
from tlaverify.models.evaluate.lazy import (
    INT,
    NAT,
    STRING,
    FunctionSet,
    Interval,
    Powerset,
    Product,
    RecordSet,
    Sequences,
)
from tlaverify.models.evaluate.parts import BigUnion
from tlaverify.models.evaluate.reach import Reach, within
from tlaverify.models.evaluate.values import (
    FALSE,
    TRUE,
    Boolean,
    Function,
    LazySet,
    NoValue,
    Undecided,
    Unlisted,
    Value,
    domain,
    function,
    to_text,
)
from tlaverify.models.evaluate.work import Work
from tlaverify.models.states.compile.described import ImageWithMembership, Selection, SubsetsOfSize
from tlaverify.models.states.compile.exact import or_evaluator
from tlaverify.models.states.compile.membership import kind_inside, plain
from tlaverify.models.states.compile.quantified import numbers
from tlaverify.models.states.equality import MAX_SET_SIZE, in_domain, member, rules, same, tlc_rules
from tlaverify.models.states.overrides.functions import as_set, merge
from tlaverify.models.states.overrides.run import TlcRun
from tlaverify.models.states.problems import OUTSIDE_DOMAIN, OVERFLOW, Disputed


class Computed(dict[Value, Value]):
    """A function whose values are computed on demand, because it is recursive or has a large domain."""

    __slots__ = ("call", "domain")

    def __init__(
        self, domain: Value, call: Callable[[Computed], Callable[..., Value]], several: bool
    ) -> None:
        super().__init__()
        once = call(self)
        self.domain = domain
        self.call: Callable[[Any], Value] = (lambda x: once(*x)) if several else once

    def __missing__(self, key: Value) -> Value:
        if not in_domain(key, self.domain):
            raise NoValue(f"a function is applied to {to_text(key)}, outside its domain")
        value = self[key] = self.call(key)
        return value


class Delayed:
    """An argument that is evaluated at its first use."""

    __slots__ = ("_find", "_value")

    def __init__(self, find: Callable[[], Any]) -> None:
        self._find: Callable[[], Any] | None = find
        self._value: Any = None

    def __call__(self) -> Any:
        if self._find is not None:
            self._value = self._find()
            self._find = None
        return self._value


class DelayedFunction(Delayed):
    """A delayed function.  ``entries()`` gives it in a form that computes only the entries that are read."""

    __slots__ = ("entries",)

    def __init__(self, find: Callable[[], Any]) -> None:
        entries = self.entries = Delayed(find)
        super().__init__(lambda: _explicit(entries()))


def _explicit(value: Any) -> Any:
    """Expand a lazy set or function into an explicit value."""
    if isinstance(value, LazySet):
        return frozenset(compare.each(value, Work(size=MAX_SET_SIZE)))
    if type(value) is Computed:
        arguments = compare.each(value.domain, Work(size=MAX_SET_SIZE))
        return function({x: _explicit(value[x]) for x in arguments})
    return value


def _same_unlisted(a: Any, b: Any) -> bool:
    """``a = b`` in a TLC model, for values that may be lazy."""
    is_same = same(_explicit(a), _explicit(b), by_size=True)
    if is_same and _differ_in_parts(a, b):
        raise Disputed(f"{a!r} equals {b!r}, but TLC compares their domains and ranges")
    return is_same


def _differ_in_parts(a: Any, b: Any) -> bool:
    """Whether two equal sets of functions are built from different sets, as ``[{} -> S]`` can be."""
    if type(a) is not FunctionSet or type(b) is not FunctionSet:
        return False
    parts = (a.domain, b.domain), (a.codomain, b.codomain)
    return any(one != other and _explicit(one) != _explicit(other) for one, other in parts)


def apply(f: Any, x: Any) -> Any:
    if type(f) is tuple:
        if type(x) is int and 0 < x <= len(f):
            return f[x - 1]
        raise NoValue(f"a sequence of length {len(f)} is applied to {to_text(x)}")
    if type(f) is str:  # Python would index it
        raise Unlisted(f"the string {to_text(f)} is applied like a function")
    return f[x]


_EXCEPT_CACHE: Final[dict[tuple[int, Value, Value], tuple[Function, Function]]] = {}
"""Cache of recent EXCEPT results. Each entry keeps the old function alive, so that its ``id`` stays valid."""
_MAX_EXCEPT_CACHE: Final = 4096


def except_functions(run: TlcRun) -> tuple[Callable[..., Any], Callable[..., Any]]:
    """EXCEPT with a value, and with a function of ``@``.  Closures cost less per call than partial ones."""

    def outside(f: Any, x: Any) -> Any:
        if run.like_tlc:
            run.departures[f"{OUTSIDE_DOMAIN} {to_text(x)}" if type(x) is str else OUTSIDE_DOMAIN] = None
        return f

    def except_(f: Any, x: Any, value: Any) -> Any:
        if type(f) is tuple:
            if type(x) is int:
                return (*f[: x - 1], value, *f[x:]) if 0 < x <= len(f) else outside(f, x)
        elif type(f) is not Function:
            raise Unlisted(f"{to_text(f)} is not a function")
        elif x in f:
            if f[x] is value:
                return f
            known = _EXCEPT_CACHE.get(key := (id(f), x, value))
            if known is None:
                if len(_EXCEPT_CACHE) >= _MAX_EXCEPT_CACHE:
                    _EXCEPT_CACHE.clear()
                out = Function(f)
                out[x], out.known_hash = value, None
                known = _EXCEPT_CACHE[key] = out, f
            return known[0]
        member(x, _domain(f))  # raises Undecided if TLA+ does not say whether an argument equals x
        return outside(f, x)

    def update(f: Any, x: Any, change: Callable[[Any], Any]) -> Any:
        """``[f EXCEPT ![x] = change(@)]``."""
        if type(f) is Function and x in f:
            return except_(f, x, change(f[x]))
        if type(f) is tuple and type(x) is int and 0 < x <= len(f):
            return except_(f, x, change(f[x - 1]))
        return except_(f, x, None)  # x is outside the domain, or f is no function: the value is not used

    return except_, update


_keys: Final = lru_cache(1024)(domain)
"""All actions of a state ask for the domain of its bag of messages, and each key is hashed for that."""


def _domain(f: Any) -> Value:
    if type(f) is Computed:
        return f.domain
    if type(f) is Function:
        return _keys(f)
    if type(f) is tuple:
        return domain(f)
    raise Unlisted(f"{to_text(f)} is not a function")


def _product_of(factors: tuple[Value, ...]) -> Value:
    """A lazy set costs several microseconds, which an empty one can save."""
    return _EMPTY if factors.count(_EMPTY) == len(factors) else Product(factors)


def _select(base: Value, *arguments: Any) -> Value:
    return base if base is _EMPTY else Selection(base, *arguments)


def _interval(low: int, high: int) -> frozenset[Value]:
    if high - low > MAX_SET_SIZE:
        raise Unlisted(f"the set {low}..{high} is too large")
    return frozenset(range(low, high + 1))


_EMPTY: Final[frozenset[Value]] = frozenset()
_EXHAUSTED = sentinel("_EXHAUSTED")
_MAX_PRODUCT_BITS: Final = 10_000


def _multiply(a: int, b: int) -> int:
    """``a * b``.  Without a limit, forty steps of ``x' = x * x`` would fill the memory."""
    product = a * b
    if product.bit_length() > _MAX_PRODUCT_BITS:
        raise Unlisted("a product is too large")
    return product


def _union(sets: Iterable[Value]) -> frozenset[Value]:
    out: set[Value] = set()
    for s in as_set(sets):
        if type(s) is not frozenset:
            raise Unlisted(f"UNION of a set with the element {to_text(s)}, which is not a set")
        out |= s
    return frozenset(out)


def _tuples(elements: Iterable[Value], length: int) -> Iterator[Value]:
    """The elements for a pattern such as ``<<x, y>>``.  Python would also unpack a set or a string."""
    for element in elements:
        if type(element) is not tuple or len(element) != length:
            raise Disputed(f"{to_text(element)} is not a tuple of length {length}")
        yield element


def _conclusive(found: bool, decides: bool) -> bool:
    """Return the result of a partial search of an infinite set if it is conclusive; else raise Undecided."""
    return found if found is decides else _infinite()


def _infinite() -> Any:
    raise Undecided("a set is infinite")


def _recursive(body: Callable[[Callable[..., Any]], Callable[..., Any]]) -> Callable[..., Any]:
    """A recursive operator: the fixed point of ``body``."""
    itself = body(lambda *args: itself(*args))
    return itself


def _case(*parts: Callable[[], Any]) -> Any:
    """The value of a CASE.  The parts are pairs of a test and a value, then perhaps the value for OTHER."""
    tests = len(parts) // 2 * 2
    arms = [parts[i + 1] for i in range(0, tests, 2) if parts[i]()] or list(parts[tests:])
    if not arms:
        return _no_case()
    first = arms[0]()
    for arm in arms[1:]:
        other = arm()
        if first != other and (type(first) is bool or not same(first, other)):  # a formula gives a bool
            raise Undecided("several arms of CASE apply and may differ")
    return first


class _Truth(dict[Value, bool]):
    """Converts TRUE and FALSE to Python's values, faster than a function does."""

    def __missing__(self, value: Value) -> bool:
        raise Undecided(f"{to_text(value)} is neither TRUE nor FALSE")


def _fail(what: str) -> Any:
    raise Unlisted(what)


def _no_case() -> Any:
    raise NoValue("no case of CASE holds")


def runtime(run: TlcRun, reach: Reach) -> dict[str, Any]:
    """The names that generated code can use."""
    order, departures, like_tlc = run.order, run.departures, run.like_tlc
    except_, update = except_functions(run)
    work = Work(steps=sys.maxsize, size=MAX_SET_SIZE, order=order)

    def each(s: Any) -> Iterable[Value]:
        """Iterate over a set in the order of ``order``."""
        return order.sorted(s) if type(s) is frozenset else compare.each(s, work)

    def items(s: Any) -> Iterable[Value]:
        """Iterate over a set in any order."""
        return s if type(s) is frozenset else each(s)

    def reached(s: Any) -> Iterable[Value]:
        """Like ``each``, but restrict an infinite set to the elements that ``reach`` allows."""
        return order.sorted(s) if type(s) is frozenset else each(within(s, reach))

    def arguments(f: Any) -> Iterable[Value]:
        """Iterate over ``DOMAIN f`` in order."""
        return range(1, len(f) + 1) if type(f) is tuple else each(_domain(f))

    def entries(f: Any) -> Iterable[tuple[Value, Value]]:
        """Like ``arguments``, with the value for each."""
        if type(f) is tuple:
            return enumerate(f, 1)
        return zip(keys := each(_domain(f)), map(f.__getitem__, keys), strict=True)

    latest_range: tuple[Any, frozenset[Value]] = ((), frozenset())

    def range_of(f: Any) -> frozenset[Value]:
        """The set of a function's values.  All guards of a state ask for that of the same history."""
        nonlocal latest_range
        if (known := latest_range)[0] is not f:
            known = latest_range = f, frozenset(f if type(f) is tuple else [y for _, y in entries(f)])
        return known[1]

    def is_argument(x: Value, f: Any) -> bool:
        if type(f) is Function and x in f:
            return True
        if type(f) is tuple and type(x) is int:
            return 0 < x <= len(f)
        return member(x, _domain(f), like_tlc)

    def sized(value: Value) -> Value:
        if type(value) is int and not -(2**31) <= value < 2**31:  # TLC's integers have 32 bits
            departures[OVERFLOW] = None
        return value

    def possible(states: Iterator[Any]) -> bool:
        """Whether ``states`` is non-empty. Raises Undecided if it is empty after only a partial search."""
        before, reach.cut = reach.cut, False
        try:
            found, cut = next(states, _EXHAUSTED) is not _EXHAUSTED, reach.cut
        finally:
            reach.cut = before
        if cut and not found:
            _infinite()
        return found

    def choose(s: Value, test: Callable[[Value], bool]) -> Value:
        found = (x for x in each(s) if test(x))
        for x in found:
            # The order matters only if a second element passes the test.
            if kind_inside(s) is None and next(found, x) is not x and not all_alike(each(s)):
                raise Undecided("CHOOSE among values of different kinds, which have no order")
            return x
        raise NoValue("CHOOSE has nothing to choose")

    return {
        "islice": islice,
        "TRUE": TRUE,
        "FALSE": FALSE,
        "BOOLEANS": frozenset((TRUE, FALSE)),
        "EMPTY": _EMPTY,
        "ATOMS": frozenset(RESERVED),
        "STRINGS": STRING,
        "NATURALS": NAT,
        "INTEGERS": INT,
        "function": function,
        "Delayed": Delayed,
        "DelayedFunction": DelayedFunction,
        "sized": sized,
        "Computed": Computed,
        "recursive": _recursive,
        "same_unlisted": _same_unlisted,
        "whole": _explicit,
        "apply": apply,
        "except_": except_,
        "update": update,
        "domain": _domain,
        "interval": _interval,
        "multiply": _multiply,
        "union": _union,
        "arguments": arguments,
        "is_argument": is_argument,
        "entries": entries,
        "range_of": range_of,
        "each": each,
        "items": each if like_tlc else items,  # the order decides whether a quantifier meets an error
        "choose": choose,
        "fail": _fail,
        "case": _case,
        "no_case": _no_case,
        "TRUTH": _Truth({TRUE: True, FALSE: False}),
        "Boolean": Boolean,
        "Powerset": Powerset,
        "FunctionSet": FunctionSet,
        "Product": Product,
        "RecordSet": RecordSet,
        "Sequences": Sequences,
        "BigUnion": BigUnion,
        "select": _select,
        "product_of": _product_of,
        "Image": ImageWithMembership,
        "SubsetsOfSize": SubsetsOfSize,
        "or_evaluator": or_evaluator,
        "infinite": _infinite,
        "conclusive": _conclusive,
        "numbers": numbers,
        "plain": plain,
        "reached": reached,
        "possible": possible,
        "run": run,
        "depart": departures.setdefault,
        "merged": merge,
        "tuples": _tuples,
        "Interval": Interval,
        **(tlc_rules if like_tlc else rules),
    }
