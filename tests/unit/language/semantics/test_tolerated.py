"""Text that tlapm accepts, and that SANY rejects or ignores, gets a warning."""

from collections.abc import Callable

import pytest

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.semantics.program import Program
from tlaverify.language.semantics.tolerated import tolerated_text


@pytest.mark.parametrize(
    ("text", "warnings"),
    [
        ("x == 1\nA == \\A x : x = 1", 1),
        ("A == \\A x : \\E x : x = 1", 1),
        ("x == 1\nA(x) == x", 1),
        ("A(x) == x\nx == 1", 0),
        ("A == LET x == 1 IN {x : x \\in {}}", 1),
        ("A == (LET x == 1 IN x) /\\ \\E x : x", 0),
        ("x == 1\nTHEOREM ASSUME NEW x PROVE x = x", 1),
        ("THEOREM TRUE\n<1> PICK x : x\n<1> PICK x : x\n<1> QED", 1),
        ("THEOREM TRUE\n<1> ASSUME NEW x PROVE x\n<1> PICK x : x\n<1> QED", 0),
        ("THEOREM TRUE\n<1> SUFFICES ASSUME NEW x PROVE x\n<1> \\E x : x\n<1> QED", 1),
        ("====\nLEMMA FALSE", 1),
        ("====\n\\* LEMMA FALSE\n(*\nTHEOREM FALSE *)", 0),
        ("====\n---- MODULE N ----\nLEMMA FALSE", 0),
        ("====\n---- MODULE N ----\n====\nLEMMA FALSE", 1),
    ],
)
def test_warnings(text: str, warnings: int, load: Callable[..., Program]) -> None:
    assert [d.severity for d in tolerated_text(load(text))] == ["warning"] * warnings


@pytest.mark.parametrize("text", ["A(x, x) == x", "A == \\E x, x : x", "THEOREM ASSUME NEW x, NEW x PROVE x"])
def test_one_binder_declares_a_name_once(text: str, load: Callable[..., Program]) -> None:
    with pytest.raises(DiagnosticError, match="already defined"):
        load(f"CONSTANT x\n{text}")
