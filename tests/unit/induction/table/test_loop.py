"""The order in which cells are decided, as ``--trace`` shows it."""

import json
import shutil
from collections.abc import Callable
from itertools import groupby
from pathlib import Path
from typing import Any

import pytest
from commands import Finished

pytestmark = pytest.mark.slow

type Run = Callable[[str], Finished]
type Traced = Callable[[str], tuple[Finished, list[dict[str, Any]]]]

DATA = Path(__file__).parents[3] / "data" / "induction"
DESKS = r"""---- MODULE Desks ----
EXTENDS Integers
CONSTANT Desk
VARIABLES waiting, served, lamp, clock
vars == <<waiting, served, lamp, clock>>
Init == waiting = [d \in Desk |-> 0] /\ served = [d \in Desk |-> 0] /\ lamp = FALSE /\ clock = 0
Arrive(d) == waiting' = [waiting EXCEPT ![d] = @ + 1] /\ UNCHANGED <<served, lamp, clock>>
Serve(d) == /\ served[d] < waiting[d]
            /\ served' = [served EXCEPT ![d] = @ + 1]
            /\ UNCHANGED <<waiting, lamp, clock>>
Tick == clock' = clock + 1 /\ lamp' = ~lamp /\ UNCHANGED <<waiting, served>>
Next == Tick \/ \E d \in Desk : Arrive(d) \/ Serve(d)
Spec == Init /\ [][Next]_vars
Queues == waiting \in [Desk -> Nat] /\ served \in [Desk -> Nat]
Clock == clock \in Nat
Lamp == lamp \in BOOLEAN
Behind == \A d \in Desk : served[d] <= waiting[d]
Short == \A d \in Desk : waiting[d] < 2
Slow == \A d \in Desk : served[d] < 2
Inv == Queues /\ Clock /\ Lamp /\ Behind
====
"""


@pytest.fixture
def traced(run_verify: Run, tmp_path: Path) -> Traced:
    (tmp_path / "Desks.tla").write_text(DESKS, encoding="utf-8")

    def run(command: str) -> tuple[Finished, list[dict[str, Any]]]:
        done = run_verify(f"{command} --jobs 1 --trace tried.jsonl")
        lines = (tmp_path / "tried.jsonl").read_text(encoding="utf-8").splitlines()
        return done, [json.loads(line) for line in lines]

    return run


def select(entries: list[dict[str, Any]], **wanted: str) -> list[str]:
    return [entry["cell"] for entry in entries if wanted.items() <= entry.items()]


def test_the_trace_has_the_cell_the_tactic_the_work_and_the_result(traced: Traced) -> None:
    done, entries = traced("inductive Desks.tla -p Inv --no-cache")
    assert done.code == 0
    assert {tuple(entry) for entry in entries} == {("cell", "tactic", "work", "result")}
    assert all(entry["work"] > 0 for entry in entries)
    columns = select(entries, tactic="prove_column", result="proved")
    assert columns == ["/Tick", "/Arrive", "/Serve", "/Init", "/stuttering"]


def test_each_tactic_goes_over_all_cells_and_unaffected_ones_share_a_step(traced: Traced) -> None:
    done, entries = traced("inductive Desks.tla -p Inv --no-cache --without prove_column")
    assert done.code == 0
    proving = [entry["tactic"] for entry in entries if not entry["tactic"].startswith("decide")]
    assert [tactic for tactic, _ in groupby(proving)] == ["preserve_unaffected", "assume_own_conjunct"]
    alone = select(entries, tactic="assume_own_conjunct")
    assert "Behind/Serve" in alone
    assert not {"Behind/Tick", "Clock/Serve", "Lamp/Arrive"}.intersection(alone)


def test_a_false_cell_is_refuted_before_all_columns_are_tried(traced: Traced) -> None:
    done, entries = traced("inductive Desks.tla -p Inv -p Short --no-cache")
    assert done.code == 10
    assert select(entries, result="counterexample") == ["Short/Arrive"]
    cells = [entry["cell"] for entry in entries]
    assert cells.index("Short/Arrive") < cells.index("/Init")


def test_types_wait_for_a_cell_that_needs_them_and_keep_the_proofs(traced: Traced) -> None:
    done, _ = traced("inductive Desks.tla -p Queues -p Behind --no-cache --json")
    assert done.code == 0
    assert [row["name"] for row in done.json["conjuncts"]] == ["Queues", "Behind"]

    done, entries = traced("inductive Desks.tla -p Queues -p Behind -p Slow --no-cache --json")
    assert done.code == 10
    assert [row["name"] for row in done.json["conjuncts"]] == ["Types", "Queues", "Behind", "Slow"]
    assert select(entries, result="counterexample") == ["Slow/Serve"]
    proved = select(entries, result="proved")
    assert "/Tick" in proved
    assert len(proved) == len(set(proved))


def test_a_round_with_one_more_lemma_works_no_more_than_a_cold_one(traced: Traced) -> None:
    more = "inductive Desks.tla -p Inv --lemma 'clock + 1 > 0' --json"
    cold, cold_entries = traced(f"{more} --no-cache")
    traced("inductive Desks.tla -p Inv --cache-dir cache")
    warm, warm_entries = traced(f"{more} --cache-dir cache")
    assert cold.code == warm.code == 0
    assert select(warm_entries) == select(cold_entries)


@pytest.mark.parametrize("name", ["Chain", "Parcels", "Polls"])
def test_infer_begins_with_the_table(name: str, traced: Traced, run_verify: Run, tmp_path: Path) -> None:
    shutil.copy(DATA / f"{name}.tla", tmp_path)
    done, entries = traced(f"infer {name}.tla -p IndInv --no-cache --write Proof.tla")
    assert done.code == 0
    assert entries[-1] | {"work": 0} == {"cell": "IndInv", "tactic": "table", "work": 0, "result": "proved"}
    assert run_verify("check Proof.tla --only proofs --no-cache").code == 0


def test_the_table_of_infer_drops_a_false_invariant(traced: Traced) -> None:
    done, _ = traced("infer Desks.tla -p Inv -p Short -p Slow --no-cache --json --without no-lemmas")
    assert done.code == 10
    statuses = {check["name"]: check["status"] for check in done.json["checks"] if check["selected"]}
    assert statuses == {"Inv": "proved", "Short": "violated", "Slow": "violated"}


@pytest.mark.parametrize(
    ("flags", "message"),
    [
        ("--trace Desks.tla", "must end with .jsonl"),
        ("--trace missing/tried.jsonl", "No such file"),
        ("--without guessing", "no such tactic"),
    ],
)
def test_refused_flags(flags: str, message: str, run_verify: Run, tmp_path: Path) -> None:
    (tmp_path / "Desks.tla").write_text(DESKS, encoding="utf-8")
    done = run_verify(f"inductive Desks.tla -p Inv {flags}")
    assert (done.code, message in done.text) == (2, True)
    assert (tmp_path / "Desks.tla").read_text(encoding="utf-8") == DESKS
