"""The side conditions of the instantiation rule, without the callers that prepare terms for it."""

import pytest

from tlaverify.kernel.binders import fresh, lambda_
from tlaverify.kernel.declarations import close_sequent, declared_in, local_symbol
from tlaverify.kernel.instantiation import Instantiation, NotInstantiable, instantiate_schema
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import Apply, Kind, Level, Num, Symbol, Term, builtin, ref

V, W, X, Y = (ref(Symbol(name, Kind.VARIABLE, level=Level.STATE, scope="M")) for name in "vwxy")
C = ref(Symbol("c", Kind.CONSTANT, scope="M"))
P = Symbol("P", Kind.CONSTANT, 1, scope="M")
A = fresh("a", rigid=False)


def prime(term: Term) -> Term:
    return builtin("'", term)


SAME = lambda_([A], builtin("=", prime(ref(A)), ref(A)))
APART = builtin("ENABLED", builtin("~", builtin("=", prime(V), prime(W))))


def instance(term: Term, values: dict[Symbol, Term]) -> Term:
    return Instantiation(values, {}, variables=[V.op, W.op]).apply(term)


def test_a_value_that_can_change_replaces_a_constant_in_constant_terms_only() -> None:
    assert instance(builtin("=", C, C), {C.op: X}) == builtin("=", X, X)
    assert instance(prime(C), {C.op: Num(1)}) == prime(Num(1))
    with pytest.raises(NotInstantiable):
        instance(builtin("=", prime(C), C), {C.op: X})


def test_a_variable_gets_a_state_function() -> None:
    with pytest.raises(NotInstantiable):
        instance(V, {V.op: prime(X)})


def test_an_operator_that_primes_its_argument_gets_rigid_ones() -> None:
    assert instance(Apply(P, (C,)), {P: SAME}) == builtin("=", prime(C), C)
    with pytest.raises(NotInstantiable):
        instance(Apply(P, (C,)), {P: SAME, C.op: X})
    with pytest.raises(NotInstantiable):
        instance(Apply(P, (Apply(P, (C,)),)), {P: SAME})


def test_enabled_is_instantiated_only_with_different_variables() -> None:
    renamed = builtin("ENABLED", builtin("~", builtin("=", prime(X), prime(Y))))
    assert instance(APART, {V.op: X, W.op: Y}) == renamed
    for value in (X, Num(0), builtin("<<>>", Y)):
        with pytest.raises(NotInstantiable):
            instance(APART, {V.op: X, W.op: value})


def test_a_schema_takes_values_for_its_own_symbols_only() -> None:
    own = local_symbol(C.op, "M!T", 0)
    schema = close_sequent(Sequent((New(own, builtin("Nat")),), builtin("=", ref(own), C)))
    (new,) = declared_in(schema)
    expected = Sequent((builtin("\\in", Num(1), builtin("Nat")),), builtin("=", Num(1), C))
    assert instantiate_schema(schema, {new: Num(1)}, {}) == expected
    wrong: list[dict[Symbol, Term]] = [{C.op: Num(1)}, {new: SAME}, {new: ref(new)}]
    for values in wrong:
        with pytest.raises(NotInstantiable):
            instantiate_schema(schema, values, {})
