"""Properties that count to one: searched and proved without counting, said as the module says them."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.induction.problem.finiteness import eliminate_counting
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.scope import Defined

pytestmark = pytest.mark.mostly_slow(3)

TOKEN = r"""---- MODULE Token ----
EXTENDS FiniteSets, Naturals
CONSTANT Proc
VARIABLES token, pc
TypeOK == token \in Proc /\ pc \in [Proc -> {"out", "in"}]
Init == token \in Proc /\ pc = [p \in Proc |-> "out"]
Enter(p) == %s /\ pc' = [pc EXCEPT ![p] = "in"] /\ UNCHANGED token
Leave(p) == pc[p] = "in" /\ pc' = [pc EXCEPT ![p] = "out"] /\ token' \in Proc
Next == \E p \in Proc : Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_<<token, pc>>
Inside == {p \in Proc : pc[p] = "in"}
Mutex == TypeOK /\ Cardinality(Inside) <= 1
Few == Cardinality(Proc) < 2 => Cardinality({token} \cup Inside) < 2
Many == ~(Cardinality(Inside) <= 1)
Two == Cardinality(Inside) <= 2
====
"""


def test_only_what_says_that_there_is_one_at_most_is_said_anew(tmp_path: Path) -> None:
    (tmp_path / "Token.tla").write_text(TOKEN % "token = p", encoding="utf-8")
    module = load_module(tmp_path / "Token.tla").main

    def plain(name: str) -> str | None:
        entry = module.exports[name]
        assert isinstance(entry, Defined)
        found = eliminate_counting(entry.definition.body, module.definitions)
        return None if found is None else show(found)

    assert plain("Mutex") == r"""TypeOK /\ (\A x, y \in Proc : pc[x] = "in" /\ pc[y] = "in" => x = y)"""
    assert plain("Few") == r"Cardinality(Proc) < 2 => (\A x, y \in {token} \cup Inside : x = y)"
    assert plain("Many") is plain("Two") is None


def test_an_operator_of_the_same_name_is_another(tmp_path: Path) -> None:
    text = "---- MODULE Own ----\nEXTENDS Naturals\nCardinality(S) == 2\nFew == Cardinality({1}) <= 1\n====\n"
    (tmp_path / "Own.tla").write_text(text, encoding="utf-8")
    module = load_module(tmp_path / "Own.tla").main
    entry = module.exports["Few"]
    assert isinstance(entry, Defined)
    assert eliminate_counting(entry.definition.body, module.definitions) is None


@pytest.mark.parametrize(("guard", "code"), [("token = p", 0), ("TRUE", 10)])
def test_it_is_proved_as_the_module_says_it(
    guard: str, code: int, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "Token.tla").write_text(TOKEN % guard, encoding="utf-8")
    written = tmp_path / "TokenProof.tla"
    words = ["infer", str(tmp_path / "Token.tla"), "-p", "Mutex", "--write", str(written), "--jobs", "1"]
    assert run(words) == code
    said = capsys.readouterr().out
    assert ("Mutex is proved for constants of every size" in said) == written.exists() == (code == 0)
    assert ("Mutex is false in a reachable state" in said) == (code == 10)


MODEL = "SPECIFICATION Spec CONSTANTS Book = {a, b, c} Shelf = {s, t}"
SHELVES = r"""---- MODULE Shelves ----
EXTENDS FiniteSets, Integers
CONSTANTS Book, Shelf
ASSUME IsFiniteSet(Book)
VARIABLES on, count
TypeOK == on \in SUBSET (Book \X Shelf) /\ count \in [Shelf -> Int]
Init == on = {} /\ count = [s \in Shelf |-> 0]
Put(b, s) == <<b, s>> \notin on /\ on' = on \cup {<<b, s>>} /\ count' = [count EXCEPT ![s] = @ + %s]
Take(b, s) == <<b, s>> \in on /\ on' = on \ {<<b, s>>} /\ count' = [count EXCEPT ![s] = @ - 1]
Next == \E b \in Book, s \in Shelf : Put(b, s) \/ Take(b, s)
Spec == Init /\ [][Next]_<<on, count>>
Exact == \A s \in Shelf : count[s] = Cardinality({b \in Book : <<b, s>> \in on})
Rest == \A s \in Shelf : count[s] + Cardinality({b \in Book : <<b, s>> \notin on}) <= Cardinality(Book)
====
"""


@pytest.mark.slow
def test_two_goals_share_the_laws_of_their_structured_proofs(tmp_path: Path) -> None:
    module, written = tmp_path / "Shelves.tla", tmp_path / "ShelvesProof.tla"
    module.write_text(SHELVES % "1", encoding="utf-8")
    (tmp_path / "Shelves.cfg").write_text(f"{MODEL} INVARIANTS Exact Rest", encoding="utf-8")
    assert run(["infer", str(module), "--write", str(written), "--jobs", "1"]) == 0
    assert written.read_text(encoding="utf-8").count("LEMMA EqualSizes") == 1
    assert run(["check", str(written), "--only", "proofs", "--jobs", "1"]) == 0

    # No small instance shows this fault, so the prover must reject it.
    module.write_text(SHELVES % "(IF @ = 500 THEN 2 ELSE 1)", encoding="utf-8")
    assert run(["infer", str(module), "-p", "Exact", "--budget", "0.2", "--jobs", "1"]) in (10, 11)


@pytest.mark.slow
def test_a_structured_proof_lists_its_switch(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    text = (SHELVES % "(IF Careful THEN 1 ELSE 0)").replace("Book, Shelf", "Book, Shelf, Careful")
    (tmp_path / "Shelves.tla").write_text(text, encoding="utf-8")
    (tmp_path / "Shelves.cfg").write_text(f"{MODEL} Careful = TRUE INVARIANT Exact", encoding="utf-8")
    assert run(["infer", str(tmp_path / "Shelves.tla"), "--jobs", "1"]) == 0
    assert "Careful = TRUE  [" in capsys.readouterr().out


@pytest.mark.slow
def test_a_structured_proof_serves_an_action_property(tmp_path: Path) -> None:
    text = (SHELVES % "1").partition("Rest ==")[0].replace("Put(b, s) ==", r"Put(b, s) == count[s] < 2 /\ ")
    positive = r"Positive == [][\A s \in Shelf : count'[s] >= 0]_count"
    (tmp_path / "Shelves.tla").write_text(f"{text}{positive}\n====\n", encoding="utf-8")
    (tmp_path / "Shelves.cfg").write_text(f"{MODEL} INVARIANT Exact PROPERTY Positive", encoding="utf-8")
    assert run(["infer", str(tmp_path / "Shelves.tla"), "--jobs", "1"]) == 0


@pytest.mark.slow
def test_prove_finds_a_count_that_the_types_need(tmp_path: Path) -> None:
    text = (SHELVES % "1").partition("Exact ==")[0].replace("Put(b, s) ==", r"Put(b, s) == count[s] < 2 /\ ")
    text = text.replace("-> Int", "-> Nat").replace("Integers", "Integers, TLAPS")
    few = r"Few == \A s \in Shelf : Cardinality({b \in Book : <<b, s>> \in on}) <= 2"
    (tmp_path / "Shelves.tla").write_text(
        f"{text}{few}\nTHEOREM Goal == Spec => []Few\n====\n", encoding="utf-8"
    )
    assert run(["prove", str(tmp_path / "Shelves.tla"), "Goal", "--jobs", "1"]) == 0
