"""The side conditions of the inference rules.  ``tests/soundness`` evaluates their results."""

import pytest

from tlaverify.kernel import rules
from tlaverify.kernel.binders import ScopeError, bind, exists, forall, fresh
from tlaverify.kernel.branch import SKOLEM, Branch
from tlaverify.kernel.rules import RuleError, assume
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Binder, Bound, Kind, Level, Num, Symbol, Term, builtin, ref

c, S = (ref(Symbol(n, Kind.CONSTANT)) for n in "cS")
x = ref(Symbol("x", Kind.VARIABLE, 0, Level.STATE))
v, w = fresh("v"), fresh("w")


def P(*args: Term) -> Term:
    return Apply(Symbol("P", Kind.CONSTANT, len(args)), args)


def eq(a: Term, b: Term) -> Term:
    return builtin("=", a, b)


def test_only_the_rules_make_facts() -> None:
    with pytest.raises(TypeError):
        rules.Fact(object(), P(c), frozenset())
    with pytest.raises((TypeError, ValueError)):
        replace(assume(P(c)), term=builtin("FALSE"))  # type: ignore[call-arg]


def test_a_branch_accepts_only_its_own_consequences() -> None:
    branch = Branch([forall((Bound(v, S),), P(ref(v)))])
    branch.add(rules.instantiate(assume(branch.hypotheses[0]), (c,)))
    assert branch.hypotheses[1] == builtin("=>", builtin("\\in", c, S), P(c))
    for foreign in (assume(P(x)), rules.instantiate(assume(branch.hypotheses[0]), (ref(w),))):
        with pytest.raises(RuleError):
            branch.add(foreign)
    with pytest.raises(RuleError):
        branch.add(assume(builtin("~", P(x))))
    branch.add(assume(builtin("~", P(x))), goal=P(x))


def test_an_implication_discharges_only_its_own_premise() -> None:
    both = rules.conjoin(assume(P(c)), assume(P(x)))
    assert both.hypotheses == {P(c), P(x)}
    implied = rules.imply(P(c), both)
    assert rules.consequence(implied, [P(x)]) == builtin("=>", P(c), builtin("/\\", P(c), P(x)))
    with pytest.raises(RuleError):
        rules.consequence(implied, [P(c)])
    with pytest.raises(RuleError):
        rules.imply(P(ref(v)), both)


def test_instantiation_needs_the_right_polarity() -> None:
    every, some = forall((Bound(v, None),), P(ref(v))), exists((Bound(v, None),), P(ref(v)))
    for formula in (some, builtin("~", every), builtin("=>", every, P(c)), builtin("\\/", every, P(c))):
        with pytest.raises(RuleError):
            rules.instantiate(assume(formula), (c,))
    for formula in (some, builtin("~", every)):
        with pytest.raises(RuleError):
            rules.deny(assume(formula), (c,))
    assert rules.deny(assume(builtin("~", some)), (c,)).term == builtin("~", builtin("/\\", P(c)))


@pytest.mark.parametrize("operator", ["'", "ENABLED", "[]"])
def test_a_rigid_variable_gets_a_rigid_value_where_it_is_read_in_other_states(operator: str) -> None:
    fact = assume(forall((Bound(v, None),), builtin(operator, P(ref(v)))))
    assert rules.instantiate(fact, (c,)).term == builtin(operator, P(c))
    with pytest.raises(RuleError):
        rules.instantiate(fact, (x,))


def test_a_value_may_not_contain_the_variable_of_a_binder() -> None:
    lemma = bind(Binder.FORALL, (Bound(v, None),), exists((Bound(w, None),), builtin("<", ref(v), ref(w))))
    with pytest.raises(ScopeError):
        rules.instantiate(assume(lemma), (ref(lemma.bounds[0].symbol),))


@pytest.mark.parametrize("operator", ["'", "ENABLED", "[]", "<>", "UNCHANGED"])
def test_only_a_constant_equation_rewrites_in_other_states(operator: str) -> None:
    fact = assume(builtin("/\\", P(x, c), builtin(operator, P(x, c))))
    out = rules.rewrite(fact, [assume(eq(x, Num(0))), assume(eq(c, Num(1)))])
    assert out.term == builtin("/\\", P(Num(0), Num(1)), builtin(operator, P(x, Num(1))))
    assert rules.rewrite(fact, [assume(eq(c, x))]).term == builtin("/\\", P(x, x), builtin(operator, P(x, c)))
    assert len(out.hypotheses) == 3


def test_a_witness_differs_from_the_constants_of_earlier_facts() -> None:
    guessed = ref(Symbol("w", Kind.CONSTANT, scope=SKOLEM))
    lemma = forall((Bound(v, None),), exists((Bound(w, None),), builtin("<", ref(v), ref(w))))
    branch = Branch([lemma])
    branch.add(rules.instantiate(assume(lemma), (guessed,)))
    assert branch.hypotheses[1] == builtin("<", guessed, ref(branch.constants[0]))
    assert ref(branch.constants[0]) != guessed


def test_cases_need_a_disjunction() -> None:
    branch = Branch([builtin("\\/", P(c), P(x)), builtin("<=>", P(c), P(x))])
    either, other = branch.hypotheses
    assert [b.hypotheses for b in branch.cases(assume(either), either)] == [(other, P(c)), (other, P(x))]
    with pytest.raises(RuleError):
        branch.cases(assume(other), other)
