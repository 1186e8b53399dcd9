"""Equality of values is what TLA+ says of them, part by part, however it is found."""

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from tlaverify.models.evaluate.compare import distinct, equal, member
from tlaverify.models.evaluate.values import (
    FiniteFunction,
    Model,
    Undefined,
    Value,
    boolean,
    domain,
    function,
    pairs,
)
from tlaverify.models.evaluate.work import Work

ATOMS = st.one_of(
    st.integers(0, 2),
    st.sampled_from("ab"),
    st.booleans().map(boolean),
    st.sampled_from(["m", "n"]).map(Model),
)
VALUES: st.SearchStrategy[Value] = st.recursive(
    ATOMS,
    lambda inner: st.one_of(
        st.lists(inner, max_size=3).map(frozenset),
        st.lists(st.tuples(inner, inner), max_size=3).map(lambda pairs: function(dict(pairs))),
        st.fixed_dictionaries({"a": inner}, optional={"b": inner}).map(function),
    ),
    max_leaves=8,
)


def plainly(a: Value, b: Value) -> bool | None:
    """``a = b`` by comparing all parts with all parts; None where TLA+ does not say."""
    if isinstance(a, Model) or isinstance(b, Model):
        return a == b
    if type(a) is not type(b) and not (isinstance(a, FiniteFunction) and isinstance(b, FiniteFunction)):
        return None
    if isinstance(a, frozenset) and isinstance(b, frozenset):
        within = [among(x, b) for x in a]
        return conj(within + [among(x, a) for x in b])
    if isinstance(a, FiniteFunction) and isinstance(b, FiniteFunction):
        same = plainly(domain(a), domain(b))
        if same is not True:
            return same
        at = [next(w for key, w in pairs(b).items() if plainly(k, key)) for k in pairs(a)]
        return conj([plainly(v, w) for v, w in zip(pairs(a).values(), at, strict=True)])
    return a == b


def among(x: Value, values: frozenset[Value]) -> bool | None:
    found = [plainly(x, v) for v in values]
    return True if True in found else None if None in found else False


def conj(parts: list[bool | None]) -> bool | None:
    return False if False in parts else None if None in parts else True


def decided(truth: object) -> object:
    return None if isinstance(truth, Undefined) else truth


def functions_of_like_arguments(value: Value) -> bool:
    """Whether no function in it has arguments of which TLA+ does not say whether they are equal."""
    if isinstance(value, frozenset):
        return all(map(functions_of_like_arguments, value))
    if isinstance(value, FiniteFunction):
        keys = list(pairs(value))
        clear = all(plainly(k, key) is not None for k in keys for key in keys)
        once = all(k is key or plainly(k, key) is not True for k in keys for key in keys)
        return clear and once and all(map(functions_of_like_arguments, (*keys, *pairs(value).values())))
    return True


@pytest.mark.slow
@settings(max_examples=1500, deadline=None)
@given(VALUES, VALUES)
@example(frozenset([function({"a": 1})]), frozenset([function({"a": "a"})]))
@example(frozenset([function({"a": 1})]), frozenset([function({"a": 1, "b": "a"})]))
@example(frozenset([]), frozenset([frozenset([])]))
@example((), frozenset([]))
def test_equal(a: Value, b: Value) -> None:
    if functions_of_like_arguments(a) and functions_of_like_arguments(b):
        assert decided(equal(a, b, Work())) == (True if a == b else plainly(a, b))


@pytest.mark.slow
@settings(max_examples=500, deadline=None)
@given(VALUES, st.lists(VALUES, max_size=4))
def test_member_and_distinct(x: Value, items: list[Value]) -> None:
    if not all(map(functions_of_like_arguments, (x, *items))):
        return
    s = frozenset(items)
    assert decided(member(x, s, Work())) == (True if x in s else among(x, s))
    once = distinct(tuple(items), Work())
    if not isinstance(once, Undefined):
        assert all(among(v, frozenset(once)) for v in items)
        assert all(plainly(v, w) is False for n, v in enumerate(once) for w in once[:n])
