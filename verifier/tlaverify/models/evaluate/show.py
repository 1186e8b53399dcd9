"""Values as TLA+ text."""

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.values import (
    ORDER,
    FiniteFunction,
    LazyFunction,
    LazySet,
    Undefined,
    Value,
    function,
    is_lazy,
    pairs,
    to_text,
)
from tlaverify.models.evaluate.work import Work


def tabulate(value: Value) -> Value:
    """Replace all lazy sets in the value that have at most 2,000 elements by explicit sets."""
    return _tabulate(value, Work(size=2_000))


def _tabulate(value: Value, work: Work) -> Value:
    if isinstance(value, LazySet):
        listed = compare.elements(value, work)
        if isinstance(listed, Undefined):
            return value
        once = compare.distinct(tuple(_tabulate(v, work) for v in listed), work)
        return value if isinstance(once, Undefined) else frozenset(once)
    if isinstance(value, frozenset):
        return frozenset(_tabulate(v, work) for v in ORDER.sorted(value))
    if isinstance(value, FiniteFunction):
        return function({_tabulate(k, work): _tabulate(v, work) for k, v in pairs(value).items()})
    if isinstance(value, LazyFunction):
        table = compare.values_at(compare.elements(value.domain, work), value.call)
        if not isinstance(table, Undefined):
            return function({k: _tabulate(item, work) for k, item in table.items()})
    return value


def explicit(value: Value) -> Value:
    """The value with all sets and functions listed.  Raises ValueError for an infinite one."""
    whole = tabulate(value)
    if is_lazy(whole):
        raise ValueError(f"{to_text(whole)} cannot be written out")
    return whole


def show_value(value: Value) -> str:
    """Like ``show``, but finite lazy sets and functions are listed."""
    return to_text(tabulate(value))
