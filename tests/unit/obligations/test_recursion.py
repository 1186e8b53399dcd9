"""What is said of recursive definitions, and why nothing is where nothing can be."""

from collections.abc import Callable
from typing import Any

import pytest

from tlaverify.obligations.prepare import prepare
from tlaverify.obligations.recursion import Unfolding

Make = Callable[..., Any]

NOTHING = "no decreasing measure was found"
EACH_OTHER = "it is mutually recursive"
OWN_VALUE = "an argument of a recursive call contains a recursive call"
AS_A_WHOLE = "it is used as a whole, not only applied"


def recursive(proofs: Make, definition: str, goal: str) -> dict[str, Unfolding]:
    """What is found out about the definitions that the proof of ``goal`` opens, by their names."""
    names = ", ".join(n.split("(")[0].split("[")[0] for n in definition.split("\n") if "==" in n)
    text = f"EXTENDS Integers, Sequences, FiniteSets\n{definition}\nTHEOREM T == {goal} BY DEF {names}"
    return {r.name: r for r in prepare(proofs(text)["T/goal"]).recursive}


@pytest.mark.parametrize(
    ("definition", "goal", "reason"),
    [
        ("Bad[n \\in Nat] == 1 + Bad[n]", "Bad[0] = 0", NOTHING),
        ("RECURSIVE Up(_)\nUp(n) == Up(n + 1)", "Up(0) = 0", NOTHING),
        ("RECURSIVE A(_), B(_)\nA(n) == B(n)\nB(n) == A(n)", "A(0) = 0", EACH_OTHER),
        ("RECURSIVE N(_)\nN(n) == IF n = 0 THEN 0 ELSE N(N(n - 1))", "N(0) = 0", OWN_VALUE),
        ("RECURSIVE E(_)\nE(n) == \\A m : E(m)", "E(0)", "it is called for all m, without a bound"),
        ("own[n \\in Nat] == IF own = 0 THEN 1 ELSE 2", "own[0] = 1", AS_A_WHOLE),
    ],
)
def test_a_reason_is_given(proofs: Make, definition: str, goal: str, reason: str) -> None:
    found = recursive(proofs, definition, goal)
    assert {r.why_no_axioms for r in found.values()} == {reason}


def test_definitions_that_are_not_recursive_say_nothing(proofs: Make) -> None:
    assert recursive(proofs, "F(n) == n + 1\ng[n \\in Nat] == n", "F(0) = g[1]") == {}


def test_hidden_definitions_say_nothing(proofs: Make) -> None:
    definition = "RECURSIVE F(_)\nF(n) == IF n = 0 THEN 0 ELSE F(n - 1)"
    text = f"EXTENDS Integers\n{definition}\nTHEOREM T == F(0) = 0 OBVIOUS"
    assert prepare(proofs(text)["T/goal"]).recursive == ()
