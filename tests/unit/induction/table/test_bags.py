"""Bags and partial functions: their counterexamples, their types, and false twins."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from module_edits import edit_module

pytestmark = pytest.mark.mostly_slow(3)

Ask = Callable[[str], Any]

POST = r"""
Msg == [to : {"a", "b"}, n : Nat, path : Seq(Nat)]
Init == x = EmptyBag /\ y = 0
Send == x' = x (+) SetToBag({[to |-> "a", n |-> y, path |-> <<1>>]}) /\ y' = y + 1
Lose == \E m \in BagToSet(x) : x' = x (-) SetToBag({m}) /\ UNCHANGED y
Next == Send \/ Lose
TypeOK == IsABag(x) /\ BagToSet(x) \subseteq Msg /\ y \in Nat
"""


def write(text: str) -> str:
    head = "---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, Bags\nVARIABLES x, y"
    Path("M.tla").write_text(f"{head}\n{text}\nSpec == Init /\\ [][Next]_<<x, y>>\n====\n", encoding="utf-8")
    return "M.tla -p Inv --max-states 10"


def list_rows(found: Any) -> list[str]:
    return [row["name"] for row in found["conjuncts"]]


@pytest.mark.parametrize(
    ("line", "code", "false"),
    [
        ("Wide.tla -p Inv", 10, {"OneChief/Crown"}),
        ("Climb.tla -p OneChief --max-states 100", 10, {"OneChief/Rule"}),
        ("Depot.tla", 0, set()),
        ("Poll.tla -p Inv", 0, set()),
    ],
)
def test_modules(ask: Ask, line: str, code: int, false: set[str]) -> None:
    found = ask(line)
    assert (found["exit"], found["false"]) == (code, false)


@pytest.mark.parametrize(
    "claim", [r"\A m \in Msg : CopiesIn(m, x) <= 1", "BagCardinality(x) <= 2", "Cardinality(DOMAIN x) <= 4"]
)
def test_a_bag_has_counterexamples_without_added_types(ask: Ask, claim: str) -> None:
    found = ask(write(f"{POST}Claim == {claim}\nInv == TypeOK /\\ Claim"))
    assert found["false"] == {"Claim/Send"} and "Types" not in list_rows(found)


def test_few_entries_never_pass(ask: Ask) -> None:
    """The claim is false, but only for a bag with more entries than any circuit has."""
    line = write(f"{POST}Claim == Cardinality(DOMAIN x) <= 9\nInv == TypeOK /\\ Claim")
    found = ask(f"{line} --fixed-constants")
    assert found["exit"] == 11 and not found["false"]
    assert "at most 4 entries of each kind" in str(found)


@pytest.mark.parametrize(
    ("domain", "code"),
    [
        (r"DOMAIN x \subseteq 1..3", 0),
        (r"\A k \in DOMAIN x : k \in 1..3", 0),
        (r"DOMAIN x \in SUBSET (1..3)", 0),
        (r"DOMAIN x \subseteq 1..4", 10),
        (r"\A k \in DOMAIN x : k \in 1..3 \/ k = 4", 10),
        (r"\A k \in DOMAIN x : y \in 0..3 /\ k \in 1..4", 10),
    ],
)
def test_a_partial_function_with_few_keys_is_exact(ask: Ask, domain: str, code: int) -> None:
    line = write(rf"""
Init == x = <<>> /\ y = 0
Next == y' = Cardinality(DOMAIN x) /\ \E k \in 1..3 : x' = (k :> TRUE) @@ x
Inv == x \in [DOMAIN x -> BOOLEAN] /\ y \in 0..3 /\ {domain}
""")
    exit_code = ask(f"{line} --fixed-constants")["exit"]
    assert exit_code == code or (code, exit_code) == (10, 11)


@pytest.mark.parametrize(("guard", "false"), [("TRUE", {"One/Next"}), ("y = {}", set())])
def test_an_unread_variable_may_be_too_large(ask: Ask, guard: str, false: set[str]) -> None:
    line = write(rf"""
Init == x = <<>> /\ y = {{}}
Next == {guard} /\ UNCHANGED x /\ \E n \in 1..3 : y' = y \cup {{n}}
TypeOK == x \in {{<<>>}} \cup [SUBSET (1..20) -> Nat] /\ y \subseteq 1..3
One == \A a, b \in y : a = b
Inv == TypeOK /\ One
""")
    assert ask(line)["false"] == false


@pytest.mark.parametrize(("lemma", "code"), [(r"\A m \in DOMAIN x : m.n < y", 0), ("TRUE", 10)])
def test_a_bag_without_a_type(ask: Ask, lemma: str, code: int) -> None:
    """The proof needs the type of y, and the types of the messages."""
    text = POST.partition("TypeOK ==")[0]
    claim = r"\A m \in DOMAIN x : m.n # y"
    assert ask(write(f"{text}Inv == ({claim}) /\\ {lemma}"))["exit"] == code


@pytest.mark.parametrize("value", ["y[n]", "SubSeq(y, n, n)[1]", "Head(y)"])
@pytest.mark.parametrize(("guard", "false"), [("TRUE", {"Inv/Next"}), (r"n \in DOMAIN y", set())])
def test_a_step_stores_a_value_from_outside_a_domain(
    ask: Ask, value: str, guard: str, false: set[str]
) -> None:
    line = write(rf"""
Init == x = 0 /\ y = <<>>
Next == \E n \in 0..2 : {guard} /\ x' = {value} /\ UNCHANGED y
Inv == x \in Nat /\ y \in Seq(Nat)
""")
    assert ask(line)["false"] == false


def test_a_derived_type_does_not_replace_a_narrower_one_that_is_inductive(ask: Ask) -> None:
    assert ask("Handover.tla -p Inv")["exit"] == 0


@pytest.mark.slow
def test_a_type_without_a_proof_gives_no_counterexample(ask: Ask) -> None:
    found = ask("Receipts.tla -p Inv --budget 0.1")
    assert found["exit"] in (0, 11) and not found["false"]


def test_a_missing_type_beside_a_bag_is_shown_and_offered(ask: Ask) -> None:
    found = ask("Journal.tla -p Sent")
    assert found["false"] == {"Sent/Send"} and "Types" not in list_rows(found)
    (step,) = found["next"]
    assert r"read \in Nat" in step["command"]


def test_a_core_keeps_what_the_guessed_types_make_true(ask: Ask) -> None:
    """No circuit needs ``Listed``, but a maximum exists only if the length is a number."""
    found = ask("Journal.tla -p Listed -p Natural")
    assert found["exit"] == 0 and "Types" not in list_rows(found)
    assert found["cells"]["Natural/Skip"]["premises"] == ["Listed", "Natural"]


@pytest.mark.parametrize("predicate", ["TRUE", r'read \in {"off"}', r"read \in BOOLEAN"])
def test_no_counterexample_leaves_the_shape_of_a_deferred_type(ask: Ask, predicate: str) -> None:
    """``Ended`` looks like a type, but it is false from the start."""
    edit_module("Journal.tla", r"Natural == read \in Nat", f"Ended == {predicate}")
    edit_module("Journal.tla", r"m.at \in Nat", r"m.at \in Int")
    assert ask("Journal.tla -p Sent --budget 0.2")["exit"] == 0
