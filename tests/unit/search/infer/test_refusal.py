"""What is said of specifications whose steps are too many to be searched."""

from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis

MODULE = r"""---- MODULE M ----
EXTENDS Naturals
CONSTANT Node
VARIABLES asked, tower
Request == {[kind |-> "ask", at |-> n] : n \in Nat \ {0}} \cup {[kind |-> "stop", at |-> 0]}
TypeOK == asked \in SUBSET Request /\ tower \in %s
Init == asked = {} /\ tower = {}
Ask == \E n \in Nat \ {0} : asked' = asked \cup {[kind |-> "ask", at |-> n]} /\ UNCHANGED tower
Grow == \E n \in Node : tower' = {n} /\ UNCHANGED asked
Next == Ask \/ Grow
Spec == Init /\ [][Next]_<<asked, tower>>
Empty == asked \cap {} = {}
====
"""


def problem(folder: Path, type_: str) -> Problem:
    (folder / "M.tla").write_text(MODULE % type_, encoding="utf-8")
    return read_problem(load_module(folder / "M.tla").main, "Empty")


def test_a_type_with_too_many_values_is_named_with_its_line(tmp_path: Path) -> None:
    with pytest.raises(DiagnosticError) as caught:
        Synthesis(problem(tmp_path, "SUBSET (Node \\cup SUBSET SUBSET SUBSET Node)"), STRATEGIES["general"])
    (said,) = caught.value.diagnostics
    assert said.code == "not-searched"
    assert "tower \\in" in said.message and said.message.endswith("has too many values")
    assert [a.place.line for a in said.annotations] == [6]


def test_messages_with_any_number_are_searched(tmp_path: Path) -> None:
    synthesis = Synthesis(problem(tmp_path, "SUBSET Node"), STRATEGIES["general"])
    assert synthesis.oracles


def test_a_domain_that_depends_on_the_argument_has_a_type(tmp_path: Path) -> None:
    text = (MODULE % "Node").replace(r" /\ tower \in Node", "")
    text = text.replace("tower = {}", r"tower = [n \in Node |-> [m \in Node \ {n} |-> 0]]")
    (tmp_path / "M.tla").write_text(text.replace("tower' = {n}", "tower' = tower"), encoding="utf-8")
    typing = read_problem(load_module(tmp_path / "M.tla").main, "Empty").typing
    types = {variable.name: show(of) for variable, of in typing.types.items()}
    assert types["tower"] == r"[Node -> UNION {[D -> Nat] : D \in SUBSET Node}]"
