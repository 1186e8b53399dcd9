"""Modules of which a theorem is not TLA+ just now: the rest means what it meant, or nothing is read."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.recover import parse_readable
from tlaverify.language.syntax.source import Source

HEAD = """---- MODULE Half ----
EXTENDS Integers, TLAPS
CONSTANTS N, Set
ASSUME Positive == N > 0
Inv(x) == /\\ x \\in Int
          /\\ x <= N

"""
TYPED = """LEMMA Typed == ASSUME NEW y \\in Set, Inv(y) PROVE "a" \\notin {y} => y < N + 1
<1>1. SUFFICES ASSUME y > 0 PROVE \\A z \\in {y} : z < N + 1
  BY Positive DEF Inv  \\* a comment
<1> DEFINE D == [i \\in 1..N |-> <<i, "s">>]
<1>2. CASE D[1] = D[1]
  <2>1. y \\in Int /\\ (N \\in Int \\/ N = 1)
    BY DEF Inv
  <2> USE DEF Inv
  <2> QED BY <2>1
<1> QED BY <1>1, <1>2

"""
REST = """HIDE DEF Inv
Later(x) == IF x THEN 1 ELSE 2
ASSUME N # 7
THEOREM Last == Later(TRUE) = 1
  BY Typed DEF Later
USE Positive
COROLLARY N > 0 OBVIOUS
====
"""


def read(text: str) -> ast.Module:
    return parse_readable(Source("Half.tla", text))


WHOLE = read(HEAD + TYPED + REST)


@st.composite
def half_typed(draw: st.DrawFn) -> str:
    """The lemma with a part of it cut out, or with something typed into it."""
    begin = draw(st.integers(len("LEMMA Typed == "), len(TYPED) - 2))
    end = draw(st.one_of(st.just(begin), st.integers(begin, min(begin + 60, len(TYPED) - 1))))
    pieces = ["", "(", "x =", "/\\", "[", "{", '"', "<1>", "<1>3.", "BY", "DEF", "\\A", "LET a ==", "ASSUME"]
    pieces += ["IF", "CASE", "PICK", "==", "<<", ",", "'", "PROVE", "QED", "USE", "HIDE", "NEW", "DEFINE"]
    return TYPED[:begin] + " " + draw(st.sampled_from(pieces)) + " " + TYPED[end:]


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(half_typed())
def test_what_is_typed_in_a_theorem_changes_no_other_unit(typed: str) -> None:
    try:
        module = read(HEAD + typed + REST)
    except DiagnosticError:
        return  # then nothing of it is read, and nothing can be proved
    if not module.problems:
        return  # that is TLA+, whatever it says
    kept = [u for u in module.units if u in WHOLE.units]
    gone = [u for u in WHOLE.units if u not in module.units]
    assert all(isinstance(u, ast.Theorem) and u.name == "Typed" for u in gone)
    assert [u for u in WHOLE.units if u in kept] == kept
    new = [u for u in module.units if u not in WHOLE.units]
    assert all(isinstance(u, (ast.Theorem, ast.RefusedTheorem)) and u.name == "Typed" for u in new)


@pytest.mark.parametrize(
    ("old", "new", "stated"),
    [
        ("BY DEF Inv", "BY DEF ", True),
        ("<1> QED BY <1>1, <1>2", "", True),
        ("CASE D[1]", 'CASE "D[1]', True),
        ("<2>1. y \\in", "<2>1. ( y \\in", True),
        ("Inv(y) PROVE", "Inv(y PROVE", False),
        ("PROVE", "", False),
        ('"a"', '"a', False),
    ],
)
def test_the_statement_counts_where_it_can_be_read(old: str, new: str, stated: bool) -> None:
    module = read(HEAD + TYPED.replace(old, new, 1) + REST)
    unit = next(u for u in module.units if getattr(u, "name", "") == "Typed")
    assert module.problems
    if stated:
        whole = next(u for u in WHOLE.units if getattr(u, "name", "") == "Typed")
        assert isinstance(unit, ast.Theorem) and isinstance(unit.proof, ast.Unreadable)
        assert isinstance(whole, ast.Theorem) and unit == replace(whole, proof=unit.proof)
    else:
        assert isinstance(unit, ast.RefusedTheorem)


def test_several_theorems_may_be_wrong_and_each_is_reported() -> None:
    text = HEAD + TYPED.replace("QED BY <1>1, <1>2", "QED BY") + REST.replace("BY Typed", "BY Typed,")
    module = read(text)
    assert [p.annotations[0].place.line for p in module.problems] == [18, 23]
    assert sum(isinstance(getattr(u, "proof", None), ast.Unreadable) for u in module.units) == 2


@pytest.mark.parametrize(
    "text",
    [
        HEAD.replace("x <= N", "x <=") + TYPED + REST,
        HEAD + TYPED + REST.replace("HIDE DEF Inv", "HIDE DEF"),
        # Is this an assumption of the step, or of the module?
        HEAD + TYPED.replace("<1> QED BY <1>1, <1>2\n", "<1>3.") + "ASSUME N > 5\n" + REST,
        HEAD + TYPED.replace("BY <1>1, <1>2\n", "BY <1>1,") + "ASSUME N > 5\n" + REST,
    ],
)
def test_nothing_is_read_where_more_than_theorems_is_wrong(text: str) -> None:
    with pytest.raises(DiagnosticError):
        read(text)
