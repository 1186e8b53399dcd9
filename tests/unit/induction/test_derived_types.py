"""The types that Init and the actions give, and the evaluator's test of membership in them."""

from pathlib import Path

import pytest

from tlaverify.induction.assumptions.types_from_actions import DerivedTypes
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Undefined
from tlaverify.models.systems.read import read_system

HEAD = "---- MODULE M ----\nEXTENDS Integers, Sequences, Bags, FiniteSets\n"


@pytest.mark.parametrize(
    ("first", "step", "types"),
    [
        ('"a"', 'x\' = "b"', ['{"a", "b"}']),
        ("0", "x' = x - 1", ["Nat", "Int"]),
        ("<<>>", r"\E p \in P : x' = Append(x, <<p, TRUE>>)", [r"Seq(P \X BOOLEAN)"]),
        (r"[p \in P |-> Nil]", r"\E p \in P : x' = (p :> [n |-> 1]) @@ x", [r"[P -> {Nil} \cup [n : Nat]]"]),
        ("<<>>", r"\E p \in P : x' = (p :> {p}) @@ x", [r"UNION {[D -> SUBSET P] : D \in SUBSET P}"]),
        ("EmptyBag", "x' = x (+) SetToBag({[n |-> 1]})", [r"UNION {[D -> Nat] : D \in SUBSET [n : Nat]}"]),
        ('{[k |-> "a"]}', 'x\' = {[m EXCEPT !.k = "b"] : m \\in x}', ['SUBSET [k : {"a", "b"}]']),
        ("{}", "x' = {x}", []),
    ],
)
def test_types(tmp_path: Path, first: str, step: str, types: list[str]) -> None:
    text = f"CONSTANTS P, Nil\nVARIABLE x\nInit == x = {first}\nNext == {step}\nSpec == Init /\\ [][Next]_x"
    (tmp_path / "M.tla").write_text(f"{HEAD}{text}\n====\n", encoding="utf-8")
    system = read_system(load_module(tmp_path / "M.tla").main, "Spec")
    found = DerivedTypes(system, {}).list_types(*system.variables)
    assert [show(type_, ONE_LINE) for type_ in found] == types


@pytest.mark.parametrize(
    ("formula", "expected"),
    [
        (r"([n |-> 5] :> 2) \in Bag", True),
        (r"<<>> \in Bag", True),
        (r"([n |-> -1] :> 2) \in Bag", False),
        (r"([n |-> 5] :> -2) \in Bag", False),
        (r"<<1>> \in UNION {[D -> D] : D \in SUBSET {1, 2}}", True),
        (r"<<2>> \in UNION {[D -> D] : D \in SUBSET {1, 2}}", False),
        (r"\A m \in [n : Nat] : CopiesIn(m, [n |-> 77] :> 1) <= 1", True),
        (r"\A m \in [n : Nat] : CopiesIn(m, [n |-> 77] :> 2) <= 1", False),
        (r"\A m \in [n : Nat] : CopiesIn(m, [n |-> -7] :> 2) <= 1", True),
        (r"\A m \in [n : Nat] : m.n < 1000", None),
        (r"\A m \in [n : Nat] : m \notin [n : 1000..9999]", None),
        (r"{a : a \in {0, 1}, b \in Nat} \subseteq {0, 1}", None),
        (r"\A v : v \notin [n : 1000..9999]", None),
    ],
)
def test_the_evaluator(tmp_path: Path, formula: str, expected: bool | None) -> None:
    text = f"Bag == UNION {{[D -> Nat] : D \\in SUBSET [n : Nat]}}\nTHEOREM {formula}"
    (tmp_path / "M.tla").write_text(f"{HEAD}{text}\n====\n", encoding="utf-8")
    module = load_module(tmp_path / "M.tla").main
    found = truth(
        module.theorems[0].statement, Interpretation({}, definitions=module.definitions, apart=True)
    )
    assert (None if isinstance(found, Undefined) else found) is expected
