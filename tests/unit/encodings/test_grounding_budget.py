"""The grounder counts all its work, so an endless recursion uses up its budget before Python's stack."""

from pathlib import Path

import pytest

from tlaverify.encodings.finite.circuit import Circuit
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.load import load_module

MODULE = """---- MODULE Endless ----
EXTENDS Integers
RECURSIVE Up(_, _)
Up(F(_), n) == IF n = 0 THEN 0 ELSE F(n) + Up(F, n - 1)
THEOREM Up(LAMBDA i : 1, -1) = 0
====
"""


def test_calls_of_operator_arguments_count(tmp_path: Path) -> None:
    (tmp_path / "Endless.tla").write_text(MODULE, encoding="utf-8")
    module = load_module(tmp_path / "Endless.tla").main
    goal = module.theorems[0].statement
    assert isinstance(goal, Term)
    calls = 0

    class Counting(Grounder):
        def value(self, *args, **named):
            nonlocal calls
            calls += 1
            return super().value(*args, **named)

    with pytest.raises(TooLarge):
        Counting(Circuit(), module.definitions, range(3), steps=60).formula(goal, {}, SymbolicFrame({}, None))
    assert calls < 10 * 60
