"""Equality, membership, inclusion and enumeration of values, in three-valued logic."""

from collections.abc import Callable, Iterable
from itertools import islice
from typing import Final

from tlaverify.models.evaluate.kinds import alike, all_alike
from tlaverify.models.evaluate.kleene import all_of, any_of, both, negate
from tlaverify.models.evaluate.symbolic import Generic, Horizon, Ray, symbolic_equal
from tlaverify.models.evaluate.values import (
    Boolean,
    FiniteFunction,
    Function,
    LazyFunction,
    LazySet,
    Model,
    Symbolic,
    Truth,
    Undecided,
    Undefined,
    Unlisted,
    Value,
    domain,
    is_lazy,
    pairs,
    to_text,
)
from tlaverify.models.evaluate.work import Work

MAX_SAMPLES: Final = 40
"""The number of samples from an infinite set."""
_ATOMS: Final = (int, Boolean, str)


def is_set(value: Value) -> bool:
    return isinstance(value, (frozenset, LazySet))


def no_set(*values: Value) -> Undefined:
    """The result of an operator that needs the elements of these values, of which one is not a set."""
    odd = next(value for value in values if not is_set(value))
    return Undefined(f"TLA+ does not say what the elements of {to_text(odd)} are")


def equal(a: Value, b: Value, work: Work) -> Truth:
    """Evaluate ``a = b``. Undefined for values of different kinds, except model values."""
    work.spend()
    if isinstance(a, Symbolic) or isinstance(b, Symbolic):
        return symbolic_equal(a, b)
    if isinstance(a, _ATOMS) and type(a) is type(b):
        return a == b
    if isinstance(a, Model) or isinstance(b, Model):
        return a == b
    if is_set(a) and is_set(b):
        return _equal_sets(a, b, work)
    if isinstance(a, (tuple, Function, LazyFunction)) and isinstance(b, (tuple, Function, LazyFunction)):
        return _equal_functions(a, b, work)
    return False if work.apart else Undefined(f"TLA+ does not say whether {to_text(a)} = {to_text(b)}")


def _equal_sets(a: Value, b: Value, work: Work) -> Truth:
    if a == b:
        return True
    if alike(a, b):
        return False
    # Elements of one kind are known to differ, so the sizes of both sets are known.
    if work.by_size and len({len(s) for s in (a, b) if isinstance(s, frozenset) and all_alike(s)}) == 2:
        return False
    return both(subset(a, b, work), subset(b, a, work))


def _equal_functions(a: FiniteFunction | LazyFunction, b: FiniteFunction | LazyFunction, work: Work) -> Truth:
    if a == b:
        return True
    if alike(a, b):
        return False
    same = equal(_domain(a), _domain(b), work)
    if same is not True:
        return same
    if isinstance(a, LazyFunction) and isinstance(b, LazyFunction):

        def same_at(x: Value) -> Truth:
            left, right = a.call(x), b.call(x)
            if isinstance(left, Undefined) or isinstance(right, Undefined):
                return Undefined("a comparison of functions with an infinite domain")
            return equal(left, right, work)

        return for_all(a.domain, same_at, work)
    listed = a if isinstance(a, FiniteFunction) else b
    other = b if listed is a else a
    assert isinstance(listed, FiniteFunction)

    def agree(key: Value, item: Value) -> Truth:
        found = apply_function(other, key, work)
        return found if isinstance(found, Undefined) else equal(item, found, work)

    return all_of(agree(k, v) for k, v in pairs(listed).items())


def _domain(f: FiniteFunction | LazyFunction) -> Value:
    return domain(f) if isinstance(f, FiniteFunction) else f.domain


def apply_function(f: Value, key: Value, work: Work) -> Value | Undefined:
    """``f[key]``; Undefined if f is not a function, or if the key is outside its domain."""
    if isinstance(f, FiniteFunction):
        if type(f) is tuple and type(key) is int and 0 < key <= len(f):
            return f[key - 1]
        items = pairs(f)
        if key in items and not isinstance(key, Symbolic):
            return items[key]
        for k, v in items.items():
            same = equal(k, key, work)
            if isinstance(same, Undefined):
                return same
            if same:
                return v
        return Undefined(f"{to_text(f)} applied to {to_text(key)}, outside its domain")
    if isinstance(f, LazyFunction):
        inside = member(key, f.domain, work)
        if isinstance(inside, Undefined):
            return inside
        if inside:
            return f.call(key)
        return Undefined(f"a function applied to {to_text(key)}, outside its domain")
    return Undefined(f"{to_text(f)} is not known to be a function")


def member(value: Value, s: Value, work: Work) -> Truth:
    work.spend()
    if isinstance(s, frozenset):
        if value in s and not isinstance(value, Symbolic):
            return True
        if alike(frozenset((value,)), s):
            return False
        return any_of(equal(value, e, work) for e in work.order.sorted(s))
    if isinstance(s, LazySet):
        if isinstance(value, Model):
            work.spend()
        return s.contains(value, work)
    return no_set(s)


def outside(value: Value, s: LazySet, work: Work) -> Truth:
    r"""``value \in s`` for a value whose kind differs from that of the elements of ``s``."""
    if isinstance(value, Model) or (work.apart and not isinstance(value, Generic)):  # it has every kind
        return False
    return Undefined(f"TLA+ does not say whether {to_text(value)} is in {s!r}")


def each(s: Value, work: Work) -> Iterable[Value]:
    """The elements of a set in the order of ``work.order``; see ``LazySet.each``."""
    if isinstance(s, frozenset):
        return work.order.sorted(s)
    if isinstance(s, LazySet):
        return s.each(work)
    raise Undecided(no_set(s).reason)


def elements(s: Value, work: Work) -> tuple[Value, ...] | Undefined:
    """All elements of a set in the order of ``work.order``.  Some may be equal to each other."""
    try:
        listed = tuple(each(s, work))
    except Unlisted as error:
        return Undefined(str(error))
    if isinstance(s, LazySet):
        work.spend(len(listed))
    return listed


def values_at(
    arguments: Iterable[Value] | Undefined, call: Callable[[Value], Value | Undefined]
) -> dict[Value, Value] | Undefined:
    """The result of ``call`` for each argument; Undefined as soon as one of them is."""
    if isinstance(arguments, Undefined):
        return arguments
    table: dict[Value, Value] = {}
    for x in arguments:
        item = call(x)
        if isinstance(item, Undefined):
            return item
        table[x] = item
    return table


def size_of(s: Value) -> int | None:
    """An upper bound on the number of elements; None if there is none, or if it is unknown."""
    if isinstance(s, frozenset):
        return len(s)
    return s.size() if isinstance(s, LazySet) else None


def some(s: Value, work: Work, count: int = MAX_SAMPLES) -> list[Value]:
    """A few elements of any set."""
    if isinstance(s, frozenset):
        return list(work.order.sorted(s)[:count])
    return list(islice(s.samples(work), count)) if isinstance(s, LazySet) else []


def rays(s: Value) -> tuple[int, ...] | None:
    """The directions in which a set of integers may be unbounded; see ``LazySet.rays``."""
    if isinstance(s, frozenset):
        return () if all(isinstance(e, int) for e in s) else None
    return s.rays() if isinstance(s, LazySet) else None


def distinct(items: tuple[Value, ...], work: Work) -> list[Value] | Undefined:
    """The items without repetitions.  Undefined if TLA+ does not determine whether two of them are equal."""
    if all_alike(items):
        return list(dict.fromkeys(items))
    out: list[Value] = []
    for item in items:
        seen = any_of(equal(item, other, work) for other in out)
        if isinstance(seen, Undefined):
            return seen
        if not seen:
            out.append(item)
    return out


def size(s: Value, work: Work) -> int | Undefined:
    """The number of elements of a finite set."""
    listed = elements(s, work)
    if isinstance(listed, Undefined):
        return listed
    once = distinct(listed, work)
    return once if isinstance(once, Undefined) else len(once)


def subset(a: Value, b: Value, work: Work) -> Truth:
    if a == b and is_set(a):
        return True
    if not is_set(a) or not is_set(b):
        return no_set(a, b)
    if included(a, b, work):
        return True
    return for_all(a, lambda x: member(x, b, work), work)


def included(a: Value, b: Value, work: Work) -> bool:
    r"""Whether ``a \subseteq b`` follows from the structure of both sets. False means "not known".

    ``[S -> T]`` is a subset of ``[S -> U]`` if T is a subset of U, for example.
    """
    work.spend()
    return (
        a == b
        or (isinstance(a, LazySet) and a.inside(b, work))
        or (isinstance(b, LazySet) and b.includes(a, work))
    )


def for_all(s: Value, test: Callable[[Value], Truth], work: Work) -> Truth:
    r"""``\A x \in s : test(x)``.

    If the set cannot be enumerated, the result is FALSE if a witness or sample violates the test.  It is TRUE
    only by the argument of ``symbolic.py``, for sets of integers.
    """
    listed = elements(s, work)
    if not isinstance(listed, Undefined):
        return all_of(test(x) for x in listed)
    if not isinstance(s, LazySet):
        return listed
    decided = _for_all_integers(s, test, work)
    if isinstance(decided, bool):
        return decided
    for x in work.witnesses:
        if member(x, s, work) is True and test(x) is False:
            return False
    if decided is None:
        decided = s.for_all(test, work)
    if decided is not None:
        return decided
    for x in s.samples(work):
        if test(x) is False:
            return False
    return Undefined(f"a quantifier ranges over {to_text(s)}, which has too many elements to try")


def _for_all_integers(s: LazySet, test: Callable[[Value], Truth], work: Work) -> Truth | None:
    """Decide a quantifier over integers if the test is constant for all sufficiently large integers."""
    signs = s.rays()
    if signs is None:
        return None
    horizon = Horizon()
    for sign in signs:
        ray = Ray(horizon, (0, sign))
        inside = member(ray, s, work)
        if isinstance(inside, Undefined):
            return None
        if not inside:
            continue
        held = test(ray)
        if isinstance(held, Undefined):
            return None
        if not held:  # this holds for every integer beyond the horizon, so there is a counterexample
            work.met(sign * horizon.bound)
            return False
    if horizon.bound > work.size:
        return None
    low = -horizon.bound if -1 in signs else 0
    unknown: Undefined | None = None
    for x in range(low, horizon.bound + 1):
        inside = member(x, s, work)
        held = any_of([negate(inside), test(x)]) if inside is not False else True
        if isinstance(held, Undefined):
            unknown = unknown or held
        elif not held:
            work.met(x)
            return False
    return True if unknown is None else unknown


def for_every_value(test: Callable[[Value], Truth], work: Work) -> Truth:
    r"""``\A x : test(x)`` over all values; see ``symbolic.Generic``."""
    for x in (*work.models, *work.witnesses):
        if test(x) is False:
            return False
    generic = Generic()
    if (held := test(generic)) is not True:
        return held
    tried: set[Value] = set()
    while held is not False and (todo := [v for v in generic.met if v not in tried]):
        tried.update(todo)
        held = both(held, all_of(Undefined("") if is_lazy(value) else test(value) for value in todo))
    return held
