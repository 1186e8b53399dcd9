"""Invariants beside a value whose type no solver proves.  Each false twin is true in the model."""

import json
from pathlib import Path

import pytest
from sampling import sample

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow
Capture = pytest.CaptureFixture[str]

HELPERS = r"""EXTENDS Integers, FiniteSets
CONSTANTS Keys, Limit
ASSUME Limit \in Nat
RECURSIVE Mix(_, _)
Mix(x, n) == IF n <= 0 THEN x ELSE Mix((x * x + 7) % 11, n - 1)
"""
FIELDS = r"""VARIABLE s
Init == s = [sent |-> 0, acked |-> 0, sum |-> 3, done |-> FALSE]
Send == s.sent < s.acked + Limit /\ s.sent < 2 * Limit /\ s' = [s EXCEPT !.sent = @ + 1]
Ack == s.acked < s.sent /\ s' = [s EXCEPT !.acked = @ + 1, !.sum = Mix(@, s.sent)]
Close == s.acked = 2 * Limit /\ s' = [s EXCEPT !.done = TRUE]
Next == Send \/ Ack \/ Close
Inv == s.done => s.sent = 2 * Limit
"""
CLOCK = r"""VARIABLES now, rate, stamp, done
Init == now = 1 /\ rate = 3 /\ stamp = [k \in Keys |-> 0] /\ done = {}
Tick == now <= Limit /\ now' = now + 1 /\ rate' = Mix(rate, now - 1) /\ UNCHANGED <<stamp, done>>
Finish(k) == /\ Mix(rate, now) # 1 /\ done' = done \cup {k} /\ stamp' = [stamp EXCEPT ![k] = now]
             /\ UNCHANGED <<now, rate>>
Next == Tick \/ \E k \in Keys : Finish(k)
Inv == \A k \in done : stamp[k] # 0
"""
COUNTS = r"""VARIABLES held, rate
Init == held = [k \in Keys |-> [items |-> {}]] /\ rate = 3
Take(k, i) == /\ Cardinality(held[k].items) < Limit /\ rate' = Mix(rate, i)
              /\ held' = [held EXCEPT ![k].items = @ \cup {i}]
Next == \E k \in Keys, i \in 0..Limit : Take(k, i)
Inv == \A k \in Keys : Cardinality(held[k].items) <= Limit
"""
PADDING = " /\\ ".join(f"b # -{n}" for n in range(1, 200))  # it makes a helper large
GUARD = rf"""VARIABLES x, flag
Times(a, b) == IF {PADDING} THEN a * b ELSE 0
Init == x = 0 /\ flag = FALSE
Grow == x < Limit /\ x' = x + 1 /\ UNCHANGED flag
Raise == x > 0 /\ Times(x, 2) < x /\ flag' = TRUE /\ UNCHANGED x
Next == Grow \/ Raise
Inv == ~flag
"""
STORED = r"""VARIABLES data, sums, reads
Digest(seed, n) == LET RECURSIVE Fold(_)
                       Fold(i) == IF i > n THEN seed ELSE (3 * Fold(i + 1) + i) % 7
                   IN Fold(1)
Init == data = [k \in Keys |-> 0] /\ sums = [k \in Keys |-> Digest(Limit, 0)] /\ reads = 0
Write(k, n) == /\ data' = [data EXCEPT ![k] = n] /\ sums' = [sums EXCEPT ![k] = Digest(Limit, n)]
               /\ UNCHANGED reads
Read == reads < Limit /\ reads' = reads + 1 /\ UNCHANGED <<data, sums>>
Next == Read \/ \E k \in Keys, n \in 0..Limit : Write(k, n)
Inv == DOMAIN data = Keys /\ DOMAIN sums = Keys /\ \A k \in Keys : sums[k] = Digest(Limit, data[k])
"""
BASE_CASE = r"""VARIABLES chosen, rounds
Weight(set) == IF set = {} THEN 0
               ELSE LET RECURSIVE Sum(_)
                        Sum(S) == IF S = {} THEN 0 ELSE 2 + Sum(S \ {CHOOSE k \in S : TRUE})
                    IN Sum(set)
Init == chosen = {} /\ rounds = 0
Add(k) == Weight(chosen \cup {k}) <= Limit /\ chosen' = chosen \cup {k} /\ UNCHANGED rounds
Wait == rounds < Limit /\ rounds' = rounds + 1 /\ UNCHANGED chosen
Next == Wait \/ \E k \in Keys : Add(k)
Inv == Weight(chosen) <= Limit
"""
MODELS = {
    "a record with one hard field": (FIELDS, "s.sent < 2 * Limit", "s.sent < 2 * Limit + (Limit \\div 3)"),
    "a clock that begins at 1": (CLOCK, "![k] = now]", "![k] = now % 4]"),
    "counts inside a record": (COUNTS, "items) < Limit", "items) < Limit + (Limit \\div 3)"),
    "a hard helper that the guard needs": (GUARD, "Times(x, 2) < x", "Times(x, 2) > 4"),
    "a stored value of a recursive LET": (STORED, "Digest(Limit, n)]", "Digest(Limit, n % 3)]"),
    "a recursive LET with a base case": (BASE_CASE, "{k}) <= Limit", "{k}) <= Limit + (Limit \\div 3)"),
}


def write_model(folder: Path, text: str) -> None:
    (folder / "M.tla").write_text(f"---- MODULE M ----\n{HELPERS}{text}====\n", encoding="utf-8")
    configuration = "INIT Init NEXT Next CONSTANTS Keys = {a, b} Limit = 2 INVARIANT Inv CHECK_DEADLOCK FALSE"
    (folder / "M.cfg").write_text(configuration, encoding="utf-8")


def infer(folder: Path, capsys: Capture, text: str) -> str:
    write_model(folder, text)
    run(["infer", str(folder / "M.tla"), "--jobs", "1", "--no-cache", "--json"])
    (check,) = json.loads(capsys.readouterr().out)["checks"]
    return str(check["status"])


@pytest.mark.parametrize("name", MODELS)
def test_it_is_proved(tmp_path: Path, capsys: Capture, name: str) -> None:
    assert infer(tmp_path, capsys, MODELS[name][0]) == "proved"


@pytest.mark.parametrize("name", MODELS)
def test_the_false_twin_is_refuted_with_other_constants(tmp_path: Path, capsys: Capture, name: str) -> None:
    text, old, new = MODELS[name]
    assert text.count(old) == 1
    assert infer(tmp_path, capsys, text.replace(old, new)) == "violated"


@pytest.mark.parametrize(
    "text",
    sample(
        [
            pytest.param(GUARD, id="guard"),
            pytest.param(STORED, id="stored"),
            pytest.param(BASE_CASE, id="base case"),
        ],
        every=2,
    ),
)
def test_the_table_proves_it_too(tmp_path: Path, text: str) -> None:
    write_model(tmp_path, text)
    assert run(["inductive", str(tmp_path / "M.tla"), "--jobs", "1", "--no-cache"]) == 0


def test_a_recursive_let_may_use_a_local_definition(tmp_path: Path) -> None:
    """No theorem of the proof can state this operator's equation."""
    library = r"""EXTENDS Integers
LOCAL Start == 3
Cost(n) == LET RECURSIVE Sum(_)  Sum(i) == IF i <= 0 THEN Start ELSE i + Sum(i - 1)  IN Sum(n)
"""
    model = r"""EXTENDS Library
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x < 4 /\ x' = x + 1 /\ y' = Cost(x)
Inv == x \in 0..4
"""
    for name, text in (("Library", library), ("M", model)):
        (tmp_path / f"{name}.tla").write_text(f"---- MODULE {name} ----\n{text}====\n", encoding="utf-8")
    assert run(["infer", str(tmp_path / "M.tla"), "--property", "Inv", "--jobs", "1", "--no-cache"]) == 0


def test_the_equation_of_an_infix_operator_has_a_readable_name(tmp_path: Path, capsys: Capture) -> None:
    text = STORED.replace("Digest(seed, n)", "seed ++ n").replace("Digest(Limit, ", "(Limit ++ ")
    assert infer(tmp_path, capsys, text) == "proved"
