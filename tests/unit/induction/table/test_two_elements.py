"""A table whose cells need a set to have just two elements."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

PEERS = r"""---- MODULE Peers ----
EXTENDS Naturals, FiniteSets
CONSTANT Peer
ASSUME Two == IsFiniteSet(Peer) /\ Cardinality(Peer) = 2
VARIABLE busy
Init == busy = {}
Enter == \E p, q \in Peer : p # q /\ q \notin busy /\ busy' = busy \cup {p}
Leave == \E p \in Peer : busy' = busy \ {p}
Spec == Init /\ [][Enter \/ Leave]_busy
Inv == busy \subseteq Peer /\ \A p, q \in busy : p = q
====
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def test_a_whole_column_cites_the_law_and_the_written_proof_checks() -> None:
    Path("Peers.tla").write_text(PEERS, encoding="utf-8")
    assert run(["inductive", "Peers.tla", "-p", "Inv", "-j", "1", "--write", "Proof.tla"]) == 0
    assert "TwoElements" in Path("Proof.tla").read_text(encoding="utf-8")
    assert run(["check", "Proof.tla", "-j", "1"]) == 0


def test_two_of_something_else_do_not_help() -> None:
    text = PEERS.replace("CONSTANT Peer", "CONSTANTS Peer, Door")
    text = text.replace("Cardinality(Peer) = 2", r"IsFiniteSet(Door) /\ Cardinality(Door) = 2")
    text = text.replace(r"Leave == \E p \in Peer", r"Leave == \E d \in Door, p \in Peer")
    Path("Peers.tla").write_text(text, encoding="utf-8")
    assert run(["inductive", "Peers.tla", "-p", "Inv", "-j", "1"]) == 10
