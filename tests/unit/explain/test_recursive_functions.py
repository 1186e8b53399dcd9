"""Counterexamples to what is said with ``f[x \\in S] == e``, in which e uses f."""

from pathlib import Path

import pytest

from tlaverify.explain.counterexample.finite_search import find_counterexample
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of

MODULE = r"""---- MODULE Count ----
EXTENDS Integers
CONSTANT Node
VARIABLES on, n
Count(S) == LET f[T \in SUBSET S] == IF T = {} THEN 0 ELSE 1 + f[T \ {CHOOSE x : x \in T}] IN f[S]
Sum(S) == LET f[T \in SUBSET S, k \in 0..1] == IF T = {} \/ k = 0 THEN k ELSE f[T, k - 1] + 2 IN f[S, n]
Endless(S) == LET f[T \in SUBSET S] == f[T] + 1 IN f[S]
THEOREM Two == on \subseteq Node => Count(on) # 2 OBVIOUS
THEOREM Both == on \subseteq Node /\ n \in 0..1 => Sum(on) # 2 OBVIOUS
THEOREM Negative == on \subseteq Node => Count(on) >= 0 OBVIOUS
THEOREM Circular == on \subseteq Node => Endless(on) # 2 OBVIOUS
====
"""


@pytest.mark.parametrize(
    ("name", "false"), [("Two", True), ("Both", True), ("Negative", False), ("Circular", False)]
)
def test_what_is_false_of_them_is_refuted(tmp_path: Path, name: str, false: bool) -> None:
    (tmp_path / "Count.tla").write_text(MODULE.replace("OBVIOUS", "BY DEF Count, Sum, Endless"))
    program = load_module(tmp_path / "Count.tla")
    (theorem,) = (t for t in obligations_of(program.main, program) if t.id == f"Count!{name}")
    assert (find_counterexample(theorem.obligations[0]) is not None) == false
