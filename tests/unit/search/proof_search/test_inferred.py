"""Proofs that need types or lemmas which no theorem of the module states."""

import subprocess
from pathlib import Path

import pytest
from searching import found, is_proved_by_whole_search

from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

pytestmark = pytest.mark.slow

COUNTER = r"""---- MODULE Counter ----
EXTENDS Integers, TLAPS
VARIABLE x
Init == x = 0
Next == x' = x + 1
Spec == Init /\ [][Next]_x
THEOREM Wrong == Spec => [](x = 0)
THEOREM Fine == Spec => [](x >= 0)
====
"""
LAMP = r"""---- MODULE Lamp ----
EXTENDS TLAPS
VARIABLE c
Init == c = "red"
Next == (c = "red" /\ c' = "green") \/ (c = "green" /\ c' = "amber") \/ (c = "amber" /\ c' = "red")
Spec == Init /\ [][Next]_c /\ WF_c(Next)
THEOREM Amber == Spec => (c = "red" ~> c = "amber")
THEOREM Blue == Spec => (c = "red" ~> c = "blue")
====
"""
STAY = r"""---- MODULE Stay ----
EXTENDS Sequences, TLAPS
VARIABLE phase
Init == phase \in Seq({"run", "end"})
Stop(i) == phase' = [phase EXCEPT ![i] = "end"]
Start(i) == phase' = [phase EXCEPT ![i] = "run"]
Next == \E i \in DOMAIN phase : Stop(i)
Spec == Init /\ [][Next]_phase
Either == Init /\ [][Next \/ \E i \in DOMAIN phase : Start(i)]_phase
THEOREM Ended == Spec => [](\A i \in DOMAIN phase : phase[i] = "end" => [](phase[i] = "end"))
THEOREM Again == Either => [](\A i \in DOMAIN phase : phase[i] = "end" => [](phase[i] = "end"))
====
"""
LOCK = r"""---- MODULE Lock ----
EXTENDS TLAPS
CONSTANT Proc
VARIABLES pc, owner
Init == pc = [p \in Proc |-> "start"] /\ owner = {}
Take(p) == pc[p] = "start" /\ owner = {} /\ owner' = {p} /\ pc' = [pc EXCEPT ![p] = "write"]
Leave(p) == pc[p] = "write" /\ owner' = {} /\ pc' = [pc EXCEPT ![p] = "start"]
Next == \E p \in Proc : Take(p) \/ Leave(p)
Spec == Init /\ [][Next]_<<pc, owner>>
THEOREM Alone == Spec => [](\A p, q \in Proc : pc[p] = "write" /\ pc[q] = "write" => p = q)
====
"""


@pytest.mark.parametrize(
    ("text", "name", "true"),
    [
        (COUNTER, "Fine", True),
        (COUNTER, "Wrong", False),
        (LAMP, "Blue", False),
        (STAY, "Ended", True),
        (STAY, "Again", False),
        (LOCK, "Alone", True),
        (LOCK.replace(r"/\ owner = {} /\ owner'", r"/\ owner'"), "Alone", False),
    ],
    ids=lambda value: None if isinstance(value, str) and "\n" in value else value,
)
def test_what_infer_knows_is_used(
    text: str, name: str, true: bool, tmp_path: Path, answers: SqliteCache
) -> None:
    path = tmp_path / f"{text.split()[2]}.tla"
    path.write_text(text, encoding="utf-8")
    proof, proved = found(path, name, answers)
    assert proved is true, proof


def test_liveness_in_two_steps_needs_no_stated_types(tmp_path: Path) -> None:
    (tmp_path / "Lamp.tla").write_text(LAMP, encoding="utf-8")
    assert is_proved_by_whole_search(tmp_path / "Lamp.tla", "Amber")


def test_a_proof_without_an_open_theorem_is_preferred(loaded: str, tmp_path: Path) -> None:
    """``Wrong`` would imply ``Fine``, and is no more than omitted."""
    (tmp_path / "Counter.tla").write_text(COUNTER, encoding="utf-8")
    said = subprocess.run(
        [loaded, "prove", "Counter!Fine", "--no-cache", "--jobs", "1"], cwd=tmp_path, capture_output=True,
        text=True, check=False,
    ).stdout  # fmt: skip
    assert "Counter!Fine: proved\n" in said


PORTER = r"""---- MODULE Porter ----
EXTENDS TLAPS
CONSTANTS Door, Guest, Barred, Nobody
VARIABLES pc, card, inside
Init == pc = [d \in Door |-> "free"] /\ card = [d \in Door |-> Nobody] /\ inside = {}
Go(d, from, to) == pc[d] = from /\ pc' = [pc EXCEPT ![d] = to]
Show(d) == Go(d, "free", "look") /\ UNCHANGED inside /\ \E g \in Guest : card' = [card EXCEPT ![d] = g]
Look(d) == Go(d, "look", IF card[d] \in Barred THEN "free" ELSE "unlock") /\ UNCHANGED <<card, inside>>
Unlock(d) == Go(d, "unlock", "open") /\ UNCHANGED <<card, inside>>
Enter(d) == Go(d, "open", "free") /\ inside' = inside \cup {card[d]} /\ UNCHANGED card
Next == \E d \in Door : Show(d) \/ Look(d) \/ Unlock(d) \/ Enter(d)
Spec == Init /\ [][Next]_<<pc, card, inside>>
THEOREM Strict == Spec => [](\A g \in inside : g \notin Barred)
====
"""


@pytest.mark.parametrize(("turned_away", "true"), [("free", True), ("open", False)])
def test_a_lemma_recalls_the_test_of_a_constant_set(
    tmp_path: Path, turned_away: str, true: bool, answers: SqliteCache
) -> None:
    path = tmp_path / "Porter.tla"
    path.write_text(PORTER.replace('THEN "free"', f'THEN "{turned_away}"'), encoding="utf-8")
    assert found(path, "Strict", answers)[1] == true
