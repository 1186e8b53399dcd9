"""The gate repeats the ``[[inductive]]`` tables, and fails if an answer gets weaker."""

from pathlib import Path
from typing import Any

import pytest

pytestmark = pytest.mark.mostly_slow(13)

Folder = Any
MODULE = r"""EXTENDS Integers, Sequences, Apalache
CONSTANT N
VARIABLES x, q
ConstInit == N \in 2..3
Init == x = 0 /\ q = <<>>
Next == x' = (IF x < N THEN x + 1 ELSE 0) /\ q' = q
Spec == Init /\ [][Next]_<<x, q>>
Inv == x \in 0..3
Typed == q \in {<<>>}
Listed == q \in Seq({0})
IndInit == q = Gen(3) /\ Inv /\ Listed"""
TABLE = '[[inductive]]\nmodule = "M.tla"\nname = "safe"\ninvariants = ["Inv", "Typed"]\ncinit = "ConstInit"\n'
FIXED = TABLE + "fixed-constants = true\n"
BOUNDED = FIXED.replace("Typed", "Listed") + 'init = "IndInit"\n'
SETTINGS, LEDGER = "tlaverify.toml", "ledgers/inductive/M.tla.json"


def record(folder: Folder, settings: str) -> None:
    folder.module("M", MODULE)
    Path(SETTINGS).write_text(settings, encoding="utf-8")
    assert folder.verify("ledger update") == 0, folder.output


@pytest.mark.parametrize(
    ("settings", "strength"), [(TABLE, "proved"), (FIXED, "holds"), (BOUNDED, "bounded")]
)
def test_an_unchanged_check_passes(folder: Folder, settings: str, strength: str) -> None:
    record(folder, settings)
    assert f'"strength": "{strength}"' in Path(LEDGER).read_text(encoding="utf-8")
    assert folder.verify("ledger check M.tla --json") == 0, folder.output


@pytest.mark.parametrize(
    ("settings", "file", "old", "new"),
    [
        (TABLE, SETTINGS, TABLE, FIXED),
        (TABLE, SETTINGS, TABLE, ""),
        (TABLE, SETTINGS, ', "Typed"', ""),
        (TABLE, SETTINGS, "cinit", 'assume = ["N = 2"]\ncinit'),
        (TABLE, "M.tla", "2..3", "2..2"),
        (FIXED, "M.tla", "2..3", "1..2"),
        (BOUNDED, "M.tla", "Gen(3)", "Gen(2)"),
    ],
    ids=["strength", "table", "invariant", "assumption", "initialiser", "constants", "bound"],
)
def test_a_weaker_check_is_a_regression(folder: Folder, settings: str, file: str, old: str, new: str) -> None:
    record(folder, settings)
    folder.edit(file, old, new)
    before = Path(LEDGER).read_bytes()
    assert folder.verify("ledger check") == 13, folder.output
    assert folder.verify("ledger update") == 13, folder.output
    assert Path(LEDGER).read_bytes() == before


def test_more_constants_and_another_statement_need_a_review(folder: Folder) -> None:
    record(folder, FIXED)
    folder.edit("M.tla", "2..3", "1..3")
    assert folder.verify("ledger check") == 13 and "constants N = 1 is new" in folder.output
    assert folder.verify("ledger update") == 0, folder.output
    folder.edit("M.tla", "0..3", "0..9")
    assert folder.verify("ledger check") == 13
    assert folder.verify("ledger update") == 0


def test_no_ledger_excuses_a_failure(folder: Folder) -> None:
    record(folder, FIXED)
    folder.edit("M.tla", "x + 1", "x + 2")
    assert folder.gate() == 10, folder.output


def test_a_damaged_ledger_fails(folder: Folder) -> None:
    record(folder, FIXED)
    folder.edit(LEDGER, "holds", "fine")
    assert folder.verify("ledger check") == 13, folder.output
