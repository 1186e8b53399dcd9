"""The types of a module's variables, read off its reachable states."""

from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.induction.assumptions.types_from_states import read_typing
from tlaverify.induction.problem.types import find_typing
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.models.systems.read import read_system

MODULE = """---- MODULE M ----
EXTENDS Integers, Sequences
CONSTANTS P, D, N, nobody
ASSUME N \\in Nat /\\ N > 1
Ring == 0 .. N - 1
VARIABLE x
Init == x = {init}
Next == {step}
Spec == Init /\\ [][Next]_x
====
"""


@pytest.mark.parametrize(
    ("init", "step", "expected"),
    [
        ("[p \\in P |-> 0]", "\\E p \\in P : x' = [x EXCEPT ![p] = @ + 1]", "[P -> Nat]"),
        ("0", "x' = x - 1", "Int"),
        ("nobody", "x' \\in P", "{nobody} \\cup P"),
        ('"none"', "x' \\in P", 'P \\cup {"none"}'),
        ("{}", "\\E p \\in P, d \\in D : x' = x \\cup {<<p, d>>}", "SUBSET (P \\X D)"),
        ("{0}", "\\E i \\in Ring : x' = {i}", "SUBSET Ring"),
        ("<< >>", "\\E d \\in D : x' = Append(x, d)", "Seq(D)"),
        (
            "{}",
            '\\E p \\in P, d \\in D : \\/ x\' = x \\cup {[kind |-> "ask", by |-> p]}\n'
            '  \\/ x\' = x \\cup {[kind |-> "tell", by |-> p, what |-> d]}',
            'SUBSET ([by : P, kind : {"ask"}] \\cup [by : P, kind : {"tell"}, what : D])',
        ),
    ],
)
def test_a_type(init: str, step: str, expected: str, tmp_path: Path) -> None:
    text = MODULE.replace("{init}", init).replace("{step}", step)
    (tmp_path / "M.tla").write_text(text, encoding="utf-8")
    found = read_typing(read_system(load_module(tmp_path / "M.tla").main, "Spec"))
    assert found is not None
    (term,) = found.types.values()
    assert {*show(term, 200, 0).split(" \\cup ")} == {*expected.split(" \\cup ")}


@pytest.mark.parametrize(("declared", "expected"), [("", "{0, 1}"), ("CONSTANT N\nASSUME N \\in Nat", "Int")])
def test_few_numbers_that_depend_on_no_constant(declared: str, expected: str, tmp_path: Path) -> None:
    text = f"EXTENDS Naturals\n{declared}\nVARIABLE x\nInit == x = 0\nNext == x' = 1 - x"
    (tmp_path / "Bit.tla").write_text(f"---- MODULE Bit ----\n{text}\n====\n", encoding="utf-8")
    found = read_typing(read_system(load_module(tmp_path / "Bit.tla").main))
    assert found is not None and [show(t) for t in found.types.values()] == [expected]


def test_the_type_of_a_function_whose_domain_changes(tmp_path: Path) -> None:
    step = "\\E p \\in P : x' = [q \\in {p} |-> 0]"
    text = MODULE.replace("{init}", "[q \\in {} |-> 0]").replace("{step}", step)
    (tmp_path / "M.tla").write_text(text, encoding="utf-8")
    found = read_typing(read_system(load_module(tmp_path / "M.tla").main, "Spec"))
    assert found is not None
    assert [show(t) for t in found.types.values()] == ["UNION {[D -> Nat] : D \\in SUBSET P}"]


def test_the_sets_that_the_module_names_are_taken_if_they_do(tmp_path: Path) -> None:
    """A bound that depends on the state is no type; the others of the type invariant are."""
    text = """---- MODULE M ----
EXTENDS Integers, Sequences
CONSTANTS Values
ASSUME Values \\subseteq Int
VARIABLES val, seq, at, next
Start == Values \\ {0}
Init == val \\in Values /\\ seq \\in Seq(Values) /\\ at = 1 /\\ next \\in Start
Next == at <= Len(seq) /\\ at' = at + 1 /\\ next' = 0 /\\ UNCHANGED <<val, seq>>
Spec == Init /\\ [][Next]_<<val, seq, at, next>>
TypeOK == seq \\in Seq(Values) /\\ at \\in 1 .. Len(seq) + 1
====
"""
    (tmp_path / "M.tla").write_text(text, encoding="utf-8")
    system = read_system(load_module(tmp_path / "M.tla").main, "Spec")
    typing = find_typing(system)
    assert typing is not None
    found = read_typing(system, typing.types)
    assert found is not None
    shown = {v.name: show(t, 200, 0) for v, t in found.types.items()}
    assert shown["val"] == "Values" and shown["seq"] == "Seq(Values)"
    assert shown["at"] == "Nat \\ {0}" and shown["next"] != "Start"


def test_of_strings_only_those_are_meant_that_occur(tmp_path: Path) -> None:
    text = """---- MODULE M ----
CONSTANT Proc
VARIABLE pc
TypeOK == pc \\in [Proc -> STRING]
Init == pc = [p \\in Proc |-> "try"]
Next == \\E p \\in Proc : (\\A q \\in Proc : pc[q] # "cs") /\\ pc' = [pc EXCEPT ![p] = "cs"]
Spec == Init /\\ [][Next]_pc
Mutex == \\A p, q \\in Proc : pc[p] = "cs" /\\ pc[q] = "cs" => p = q
====
"""
    (tmp_path / "M.tla").write_text(text, encoding="utf-8")
    typing = read_problem(load_module(tmp_path / "M.tla").main, "Mutex").typing
    assert [show(t) for t in typing.types.values()] == ['[Proc -> {"cs", "try"}]']
