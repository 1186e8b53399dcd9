"""Hypotheses carry their assumptions, and declarations are opened and closed."""

import pickle
from pathlib import Path

import lint_kernel
import pytest

from tlaverify.kernel.declarations import (
    close_sequent,
    declared_in,
    free_locals,
    local_constant,
    open_sequent,
)
from tlaverify.kernel.hypotheses import Antecedent, assume, assume_always, theorem
from tlaverify.kernel.rules import RuleError
from tlaverify.kernel.sequent import Hypothesis, New, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.substitution import ScopeError
from tlaverify.kernel.term import Kind, Level, Num, Symbol, Term, builtin, ref

HERE = Place("M.tla", 1, 1, 1, 2)
X = ref(Symbol("x", Kind.VARIABLE, level=Level.STATE, scope="M"))
K = ref(Symbol("k", Kind.CONSTANT, scope="M"))
C = local_constant("c", "M!T!<1>1", 2)


def zero(term: Term) -> Term:
    return builtin("=", term, Num(0))


NOW, NEXT, CONSTANT = zero(X), zero(builtin("'", X)), zero(K)
ALWAYS = builtin("[]", NOW)


def under(*formulas: Term) -> Antecedent:
    antecedent = Antecedent()
    for formula in formulas:
        antecedent = antecedent.add(assume(formula, {}))
    return antecedent


@pytest.mark.parametrize(
    ("assumed", "statement", "always", "level"),
    [
        ((), NOW, True, Level.CONSTANT),
        ((CONSTANT,), NOW, True, Level.CONSTANT),
        ((NOW,), NOW, False, Level.STATE),
        ((NEXT, CONSTANT), NOW, False, Level.ACTION),
        ((ALWAYS,), NOW, True, Level.TEMPORAL),
        ((ALWAYS, NOW), NOW, False, Level.TEMPORAL),
        ((NOW,), CONSTANT, True, Level.STATE),
    ],
)
def test_assumptions_decide_when_a_fact_holds(assumed, statement, always, level) -> None:
    fact = under(*assumed).conclude(statement, {}, "", HERE)
    assert (fact.necessitable, fact.under) == (always, level)
    assert pickle.loads(pickle.dumps(fact)) == fact


def test_no_other_code_makes_or_changes_a_hypothesis() -> None:
    with pytest.raises(TypeError):
        Hypothesis(NOW)
    with pytest.raises(TypeError):
        replace(assume(NOW, {}), necessitable=True)
    with pytest.raises(AttributeError):
        assume(NOW, {}).necessitable = True  # type: ignore[misc]


def test_a_fact_stays_under_its_assumptions() -> None:
    inner = under(NOW, ALWAYS)
    fact = inner.conclude(NEXT, {}, "<2>1", HERE)
    inner.require_fact(fact)
    for elsewhere in (Antecedent(), under(NOW, ALWAYS), inner.at_all_times()):
        with pytest.raises(RuleError):
            elsewhere.require_fact(fact)
    boxed = assume_always(NOW)
    Antecedent().add(boxed).at_all_times().require_fact(boxed)


def test_a_local_symbol_stays_in_its_scope() -> None:
    fact = theorem(zero(ref(C)))
    inner = Antecedent().declare([C])
    inner.require_fact(fact)
    with pytest.raises(ScopeError):
        Antecedent().require_fact(fact)
    with pytest.raises(ScopeError):
        inner.declare([C])
    with pytest.raises(ScopeError):
        inner.declare([K.op])


def test_only_closed_sequents_are_facts() -> None:
    opened = Sequent((New(C),), zero(ref(C)))
    closed = close_sequent(opened)
    Antecedent().require_fact(theorem(closed))
    with pytest.raises(ScopeError):
        Antecedent().declare([C]).require_fact(theorem(opened))
    with pytest.raises(ScopeError):
        Antecedent().require_fact(theorem(closed.goal))
    assert open_sequent(closed, "M!T!<1>1", 2) == opened
    assert close_sequent(open_sequent(closed, "M!Other", 7)) == closed


def test_an_inner_sequent_does_not_capture_an_outer_symbol_of_its_name() -> None:
    other = local_constant("c", "M!T!<1>1", 3)
    inner = close_sequent(Sequent((New(other),), builtin("=", ref(other), ref(C))))
    assert free_locals(inner) == {C}
    outer = close_sequent(Sequent((New(C), inner), builtin("TRUE")))
    nested = outer.context[1]
    assert isinstance(nested, Sequent)
    assert free_locals(nested) == set(declared_in(outer))


@pytest.mark.parametrize(
    "line",
    [
        "H(term)",
        "object.__new__(H)",
        "replace(h, necessitable=True)",
        "object.__setattr__(h, 'under', level)",
        "h.under = level",
        "hypotheses.Antecedent(assumptions=frozenset())",
        "hypotheses.theorem(term)",
        "map(restate, facts, terms)",
    ],
)
def test_the_lint_finds_forged_hypotheses(line: str) -> None:
    head = (
        "from tlaverify.kernel import hypotheses; from tlaverify.kernel.hypotheses import restate; "
        "from tlaverify.kernel.sequent import Hypothesis as H\n"
    )
    file = Path("obligations/tlaverify/obligations/proofs.py")
    assert [n for n, _ in lint_kernel.hypothesis_violations(head + line, file)] == [2]
    assert not list(lint_kernel.hypothesis_violations(head + "hypotheses.assume(term, {}).under", file))
