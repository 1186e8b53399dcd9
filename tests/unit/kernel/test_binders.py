"""Opening, closing and substitution never capture, and a pass that would capture is refused."""

import pickle
from collections.abc import Mapping
from pathlib import Path

import lint_kernel
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tlaverify.kernel import binders, lint
from tlaverify.kernel.binders import ScopeError, bind, exists, forall, fresh, instantiate, lambda_, open_bind
from tlaverify.kernel.rewrite import beta, canonical, map_children, replace_symbols, replace_terms, substitute
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Lambda,
    Let,
    LetDef,
    Num,
    Symbol,
    Term,
    builtin,
    ref,
)

pytestmark = pytest.mark.mostly_slow(5)

C = Symbol("c", Kind.CONSTANT)
F = Symbol("F", Kind.CONSTANT, 1)
RIGID = [Symbol(n, Kind.BOUND) for n in ("x", "y", "x$1")]
FLEXIBLE = [Symbol(n, Kind.BOUND, rigid=False) for n in ("x", "x$1")]
HOLE = fresh("x")


def _larger(inner: st.SearchStrategy[Term]) -> st.SearchStrategy[Term]:
    variables = st.lists(st.sampled_from(RIGID), min_size=1, max_size=2, unique=True)
    flexible = st.sampled_from(FLEXIBLE)
    return st.one_of(
        st.builds(builtin, st.just("+"), inner, inner),
        st.builds(
            lambda own, domain, body: Bind(Binder.FORALL, tuple(Bound(s, domain) for s in own), body),
            variables,
            inner,
            inner,
        ),
        st.builds(lambda p, b: Apply(F, (Lambda((p,), b),)), flexible, inner),
        st.builds(
            lambda defs, body: Let(tuple(LetDef(s, (), d, r) for s, d, r in defs), body),
            st.lists(st.tuples(flexible, inner, st.booleans()), min_size=1, max_size=2),
            inner,
        ),
    )


TERMS = st.recursive(st.sampled_from([ref(s) for s in (*RIGID, *FLEXIBLE, HOLE, C)]), _larger, max_leaves=8)


def nameless(term: Term, values: Mapping[Symbol, object], around: tuple[Symbol, ...] = ()) -> object:
    """The term with de Bruijn indices for bound variables, and ``values`` for free symbols."""
    if isinstance(term, Apply):
        head = around[::-1].index(term.op) if term.op in around else values.get(term.op, term.op)
        return (head, *(nameless(a, values, around) for a in term.args)) if term.args else head
    if isinstance(term, Lambda):
        return "LAMBDA", nameless(term.body, values, (*around, *term.params))
    if isinstance(term, Bind):
        domains = [nameless(b.domain, values, around) for b in term.bounds if b.domain is not None]
        return "bind", domains, nameless(term.body, values, (*around, *(b.symbol for b in term.bounds)))
    assert isinstance(term, Let)
    defs = []
    for d in term.defs:
        defs.append(nameless(d.body, values, (*around, d.symbol) if d.recursive else around))
        around = (*around, d.symbol)
    return "LET", defs, nameless(term.body, values, around)


@given(TERMS, TERMS)
def test_each_way_to_replace_agrees_with_de_bruijn_indices(term: Term, value: Term) -> None:
    expected = nameless(term, {HOLE: nameless(value, {})})
    assert nameless(substitute(term, {HOLE: value}), {}) == expected
    assert nameless(beta(lambda_((HOLE,), term), (value,)), {}) == expected
    assert nameless(instantiate(bind(Binder.EXISTS, (Bound(HOLE, None),), term), (value,)), {}) == expected
    assert nameless(replace_symbols(term, {C: value}), {}) == nameless(term, {C: nameless(value, {})})
    x = RIGID[0]
    assert nameless(replace_terms(term, {ref(x): value}), {}) == nameless(term, {x: nameless(value, {})})


@given(TERMS)
def test_closing_undoes_opening(term: Term) -> None:
    assert nameless(canonical(term), {}) == nameless(term, {})
    if isinstance(term, Bind):
        assert bind(term.binder, *open_bind(term)) == term
    if isinstance(term, Let):
        assert nameless(binders.let(*binders.open_let(term)), {}) == nameless(term, {})
    operator, args = binders.abstract_subterms(term, lambda t: isinstance(t, Apply) and not t.args)
    assert nameless(beta(operator, args), {}) == nameless(term, {})


def test_a_domain_is_outside_the_scope_of_its_quantifier() -> None:
    x, y = RIGID[:2]
    term = Bind(Binder.FORALL, (Bound(x, ref(C)), Bound(y, ref(x))), builtin("=", ref(x), ref(y)))
    rest = Bind(Binder.FORALL, (Bound(y, ref(x)),), builtin("=", Num(1), ref(y)))
    assert instantiate(term, (Num(1),)) == rest


def test_a_later_domain_may_mention_an_earlier_variable() -> None:
    s, e = fresh("S"), fresh("e")
    bounds = Bound(s, None), Bound(e, ref(s))
    assert not forall(bounds, ref(e)).free
    with pytest.raises(ScopeError):
        bind(Binder.FORALL, bounds, ref(e))


def test_the_variable_of_a_binder_cannot_leave_it() -> None:
    x = fresh("x")
    term = bind(Binder.FORALL, (Bound(x, None),), builtin("=", ref(x), ref(C)))
    own = term.bounds[0].symbol
    for misuse in (
        lambda: exists(term.bounds, term.body),
        lambda: lambda_((own,), term.body),
        lambda: substitute(term.body, {own: Num(0)}),
    ):
        with pytest.raises(ScopeError):
            misuse()


def test_a_traversal_cannot_move_a_term_under_a_binder_of_the_same_name() -> None:
    x = RIGID[0]
    inner = Bind(Binder.EXISTS, (Bound(x, None),), Apply(F, (ref(x),)))
    moved = map_children(inner, lambda body: builtin("=", ref(x), body))
    assert moved.free == {x}
    nested = map_children(inner, lambda outer: map_children(inner, lambda body: builtin("=", outer, body)))
    assert nameless(nested, {}) == ("bind", [], ("bind", [], (builtin("=", inner, inner).op, (F, 1), (F, 0))))


def test_the_binder_decides_whether_its_variable_is_rigid() -> None:
    x = fresh("x")
    assert bind(Binder.EXISTS, (Bound(x, None),), ref(x)).bounds[0].symbol.rigid
    assert not bind(Binder.TEMPORAL_EXISTS, (Bound(x, None),), ref(x)).bounds[0].symbol.rigid
    assert not lambda_((x,), ref(x)).params[0].rigid


def test_a_closed_term_depends_on_the_text_alone() -> None:
    one, two = (forall((Bound(x, None),), ref(x)) for x in (fresh("x"), fresh("x")))
    assert pickle.dumps(one) == pickle.dumps(two)


X = RIGID[0]


@pytest.mark.parametrize(
    "wrong",
    [
        lambda t: ref(X),
        lambda t: builtin("'", t),
        lambda t: Apply(F, (t, t)),
        lambda t: Apply(Symbol("+", Kind.BUILTIN, 1), (t,)),
        lambda t: Apply(F, (Lambda((X,), t),)),
        lambda t: Bind(Binder.FORALL, (Bound(X, None), Bound(X, None)), t),
        lambda t: Bind(Binder.FORALL, (Bound(HOLE, None),), t),
        lambda t: builtin("~", lambda_((HOLE,), t)),
    ],
)
def test_the_suite_checks_terms_after_each_pass(wrong) -> None:
    with pytest.raises(lint.IllFormed):
        lint.checked_pass()(wrong)(ref(C))


@pytest.mark.parametrize(
    "line",
    [
        "B(t.binder, t.bounds, t.body)",
        "Lambda(p, b)",
        "Let(d, b)",
        "Symbol('x', Kind.BOUND)",
        "Symbol('x', s.kind)",
        "map(B, a, b, c)",
        "import tlaverify.kernel.term",
    ],
)
def test_make_lint_refuses_binders_outside_the_kernel(line: str) -> None:
    head = "from tlaverify.kernel.term import Bind as B, Kind, Lambda, Let, Symbol\n"
    assert [n for n, _ in lint_kernel.violations(head + line)] == [2]
    assert not list(lint_kernel.violations(head + "Symbol('x', Kind.CONSTANT), isinstance(t, B)"))
    assert "lint_kernel.py" in (Path(lint_kernel.ROOT) / "Makefile").read_text(encoding="utf-8")
