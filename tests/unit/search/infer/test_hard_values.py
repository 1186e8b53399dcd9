"""Invariants beside a value whose type no solver proves.  Each false twin is true in the model."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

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
MODELS = {
    "a record with one hard field": (FIELDS, "s.sent < 2 * Limit", "s.sent < 2 * Limit + (Limit \\div 3)"),
    "a clock that begins at 1": (CLOCK, "![k] = now]", "![k] = now % 4]"),
    "counts inside a record": (COUNTS, "items) < Limit", "items) < Limit + (Limit \\div 3)"),
    "a hard helper that the guard needs": (GUARD, "Times(x, 2) < x", "Times(x, 2) > 4"),
}


def infer(folder: Path, capsys: Capture, text: str) -> str:
    (folder / "M.tla").write_text(f"---- MODULE M ----\n{HELPERS}{text}====\n", encoding="utf-8")
    configuration = "INIT Init NEXT Next CONSTANTS Keys = {a, b} Limit = 2 INVARIANT Inv CHECK_DEADLOCK FALSE"
    (folder / "M.cfg").write_text(configuration, encoding="utf-8")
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


def test_the_table_expands_a_helper_that_the_guard_needs(tmp_path: Path, capsys: Capture) -> None:
    infer(tmp_path, capsys, GUARD)
    assert run(["inductive", str(tmp_path / "M.tla"), "--jobs", "1", "--no-cache"]) == 0
