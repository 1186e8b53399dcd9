"""The strategy ``uninterpreted``: proofs by what lemmas say of sets and functions, not by what these are."""

from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run

MODULE = r"""---- MODULE Values ----
EXTENDS Integers, TLAPS
CONSTANTS n, After(_, _), S, T, P(_)
Onto == {f \in [1..n -> 1..n] : \A k \in 1..n : \E i \in 1..n : f[i] = k}
THEOREM Twice == ASSUME \A f, g \in Onto : After(f, g) \in Onto,
                        \A r \in [1..n -> Int], f, g \in [1..n -> 1..n] :
                          After(After(r, f), g) = After(r, After(f, g)),
                        NEW r \in [1..n -> Int], NEW s \in [1..n -> Int], NEW t \in [1..n -> Int],
                        \E f \in Onto : r = After(s, f), \E f \in Onto : s = After(t, f)
                 PROVE  \E f \in Onto : r = After(t, f)
BY DEF Onto
THEOREM Renamed == ASSUME P([d \in S |-> T \cup {d}]) PROVE P([e \in S |-> T \cup {e}])
OBVIOUS
THEOREM Meaning == ASSUME NEW f \in [S -> T], NEW s \in S PROVE f[s] \in T
OBVIOUS
===="""


@pytest.mark.parametrize(("name", "proved"), [("Twice", True), ("Renamed", True), ("Meaning", False)])
def test_values_have_names_only(tmp_path: Path, name: str, proved: bool) -> None:
    (tmp_path / "Values.tla").write_text(MODULE, encoding="utf-8")
    one = 'total = 1.0\n[[pass]]\nname = "only"\nencoding = "uninterpreted"\nsolver = "z3"\nbudget = 1.0\n'
    (tmp_path / "one.toml").write_text(one, encoding="utf-8")
    program = load_module(tmp_path / "Values.tla")
    theorem = next(t for t in obligations_of(program.main, program) if t.id == f"Values!{name}")
    results = run(theorem.obligations, Options(portfolio=str(tmp_path / "one.toml"), jobs=1)).results
    assert all(r.proved for r in results) == proved
