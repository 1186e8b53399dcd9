"""Counterexamples that speak of infinite sets and functions reach the process that prints them."""

import pickle
from pathlib import Path

import pytest

from tlaverify.explain.refute import refute
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of

TEXT = r"""
---- MODULE Infinite ----
EXTENDS Integers
VARIABLES y, z
Same(a, b) == a = b
Const(x) == LET f[n \in Nat] == IF n = 0 THEN x ELSE f[n - 1] IN f
THEOREM Function == y = z => Same([n \in Nat |-> y], [n \in Nat |-> z])' BY DEF Same
THEOREM Part == y = z => Same({n \in Nat : n > y}, {n \in Nat : n > z})' BY DEF Same
THEOREM Image == y = z => Same({n + y : n \in Nat}, {n + z : n \in Nat})' BY DEF Same
THEOREM Recursive == y = z => Same(Const(y), Const(z))' BY DEF Same, Const
====
"""


@pytest.mark.parametrize("theorem", ["Function", "Part", "Image", "Recursive"])
def test_counterexample_can_be_sent(theorem: str, tmp_path: Path) -> None:
    path = tmp_path / "Infinite.tla"
    path.write_text(TEXT, encoding="utf-8")
    program = load_module(path)
    goals = {t.id: t.obligations[0] for t in obligations_of(program.main, program)}
    found = refute(goals[f"Infinite!{theorem}"])
    assert found is not None
    assert pickle.loads(pickle.dumps(found)).lines(100) == found.lines(100)
