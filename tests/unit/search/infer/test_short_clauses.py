"""The search among short clauses, and majorities of a set that is part of the state."""

from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.frontends.cli.start import run
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.load import load_module
from tlaverify.search.infer.cti.oracle import Consecution
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Stop, Synthesis

pytestmark = pytest.mark.slow

PAUSED_AT_ONCE = replace(STRATEGIES["general"], first_rounds=0)  # as if the general search were long
PROTOCOLS = Path(__file__).parents[4] / "specs" / "protocols"
MODULE = r"""---- MODULE Boards ----
EXTENDS Naturals, FiniteSets
CONSTANT Person
ASSUME IsFiniteSet(Person)
VARIABLES board, vote, chair
Majorities(S) == {Q \in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)}
Init == board \in SUBSET Person /\ vote = [p \in Person |-> {}] /\ chair = {}
Vote(p, q) == vote[p] = {} /\ vote' = [vote EXCEPT ![p] = {q}] /\ UNCHANGED <<board, chair>>
Elect(q) == /\ \E Q \in Majorities(board) : \A p \in Q : q \in vote[p]
            /\ chair' = chair \cup {q} /\ UNCHANGED <<board, vote>>
Renew(B) == chair # {} /\ board' = B /\ chair' = {} /\ UNCHANGED vote
Next == \/ \E p, q \in Person : Vote(p, q)
        \/ \E q \in Person : Elect(q)
        \/ \E B \in SUBSET Person : Renew(B)
Spec == Init /\ [][Next]_<<board, vote, chair>>
OneChair == \A p, q \in chair : p = q
====
"""


def infer(text: str, tmp_path: Path) -> int:
    """The module and its false twins get the same budget."""
    (tmp_path / "Boards.tla").write_text(text)
    flags = ["--verbose", "--jobs", "1", "--budget", "0.2", "--write", str(tmp_path / "Proof.tla")]
    flags += ["--without", "ic3"]  # it would be first
    return run(["infer", str(tmp_path / "Boards.tla"), "-p", "OneChair", *flags])


@pytest.mark.slow
def test_majorities_of_any_set_overlap(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setitem(STRATEGIES, "general", PAUSED_AT_ONCE)
    assert infer(MODULE, tmp_path) == 0
    said = capsys.readouterr()
    assert "trying short lemmas only" in said.err
    assert "OneChair is proved for constants of every size" in said.out
    overlap = r"\A S \in SUBSET Person : \A Q \in Majorities(S) : \A R \in Majorities(S) : Q \cap R # {}"
    assert overlap in (tmp_path / "Proof.tla").read_text()


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("> Cardinality(S)", ">= Cardinality(S)"),
        ("chair' = {} /\\ UNCHANGED vote", "UNCHANGED <<chair, vote>>"),
    ],
)
def test_false_twins(old: str, new: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(STRATEGIES, "general", PAUSED_AT_ONCE)
    assert old in MODULE
    assert infer(MODULE.replace(old, new), tmp_path) in (10, 11)


def test_an_invariant_with_few_open_cells_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """This false twin is true of all instances that are searched.  The other learner finds no lemma."""
    monkeypatch.setitem(STRATEGIES, "general", replace(PAUSED_AT_ONCE, max_rounds=0))
    twin = MODULE.replace("> Cardinality(S)", "> Cardinality(S) - (IF Cardinality(S) > 7 THEN 1 ELSE 0)")
    assert infer(twin, tmp_path) == 11
    assert "OneChair is inductive with these lemmas" in capsys.readouterr().out


def _search(synthesis: Synthesis) -> LemmaProposal | Stop:
    while True:
        found = synthesis.find_candidate()
        if isinstance(found, Stop) or synthesis.passes_tests(found):
            return found


def test_short_clauses_that_are_inductive_are_found() -> None:
    problem = read_problem(load_module(PROTOCOLS / "TicketLock.tla").main, "MutualExclusion")
    synthesis = Synthesis(problem, STRATEGIES["short-clauses"])
    found = _search(synthesis)
    assert isinstance(found, LemmaProposal)
    assert all(len(lemma.literals) <= 3 for lemma in found.lemmas)
    assert all(found.check(oracle) is Consecution.HOLDS for oracle in synthesis.oracles)


@pytest.mark.slow
def test_a_state_that_no_short_clause_excludes_counts_as_reachable() -> None:
    problem = read_problem(load_module(PROTOCOLS / "RaftElection.tla").main, "ElectionSafety")
    synthesis = Synthesis(problem, STRATEGIES["short-clauses"])
    sample = synthesis.oracles[0].sample
    listed = len(sample.states)
    _search(synthesis)
    assert len(sample.states) > listed and synthesis.state.banned
    assert not any(lemma.holds_in(sample) for lemma in synthesis.state.banned)
    assert all(lemma.holds_in(sample) for lemma in synthesis.state.lemmas)
    assert [sample.compute_row(state) for state in sample.states[listed:]] == sample.rows[listed:]
