"""Proofs that need a lemma which nobody wrote, and their false twins (``tests/data/proofs``)."""

import re
import shutil
from pathlib import Path

import pytest
from sampling import sample
from searching import found, is_proved_by_whole_search

from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

pytestmark = pytest.mark.slow

PROOFS = Path(__file__).parents[3] / "data" / "proofs"


def alone(module: str, name: str, folder: Path) -> Path:
    """A copy of the module without its other theorems, because a false one would prove anything."""
    path = shutil.copytree(PROOFS, folder, dirs_exist_ok=True) / f"{module}.tla"
    path.write_text(re.sub(rf"THEOREM (?!{name} ).*\n", "", path.read_text("utf-8")), "utf-8")
    return path


@pytest.mark.parametrize(
    ("module", "name", "words"),
    sample(
        [
            ("Ballots", "Safe", "GeneralNatInduction"),
            ("Ballots", "Flipped", r"P(k) == \A a1 \in Int : Flip(k, a1) \in {a1, 1 - a1}"),
            ("Ballots", "Paid", "DEF Charge, Fee"),
            ("Lamp", "Hot", "BY <1>1, <1>2, Step, PTL"),
            ("Lamp", "Shines", r"<1>1. heat = 3 => heat \in 3..4"),
            ("Tally", "Ones", "<1>1. IsFiniteSet(S)"),
            ("Premise", "IsCheap", r"<1>1. \A n \in Nat : Fee[n] = 2 * n"),
            ("Census", "Asked", r"<2> \A t, n : Living(t, n)' = Living(t, n)"),
            ("Words", "Spelled", "BY <1>1, FS_WFInduction"),
            ("Scribe", "Written", r"\A u \in Words(Left) : u \in Seq(Letter)"),
            ("Seats", "Traded", r"<1>1. Trade(a, b) \in Moves"),
            ("Seats", "Twice", r"[x \in Seat |-> m[n[x]]]"),
            ("Seats", "Stay", "DEFINE s == <<a>>"),
            ("Seats", "Outside", r"{x \in S : x \notin x}"),
            ("Ballots", "Added", "BY DEF Add"),
        ],
        every=4,
    ),
)
@pytest.mark.slow
def test_the_lemma_is_found(module: str, name: str, words: str, tmp_path: Path, answers: SqliteCache) -> None:
    proof, proved = found(alone(module, name, tmp_path), name, answers)
    assert proved and words in proof, proof


@pytest.mark.parametrize(
    ("module", "name"),
    [
        ("Ballots", "Later"),
        ("Ballots", "Lost"),
        ("Ballots", "Owed"),
        ("Locking", "Careless"),
        ("Locking", "Unfair"),
        ("Lamp", "Cool"),
        ("Lamp", "Burns"),
        ("Tally", "Any"),
        ("Premise", "IsDear"),
        ("Census", "Moved"),
        ("Words", "Foreign"),
        ("Scribe", "Scrawled"),
        ("Seats", "Doubled"),
        ("Seats", "Back"),
        ("Seats", "Jump"),
        ("Seats", "Inside"),
        ("Lamp", "Half"),
        ("Respelled", "Drifts"),
    ],
)
def test_its_false_twin_stays_open(module: str, name: str, tmp_path: Path, answers: SqliteCache) -> None:
    proof, proved = found(alone(module, name, tmp_path), name, answers)
    assert not proved, proof


@pytest.mark.parametrize(("module", "name"), sample([("Fork", "Either"), ("Locking", "RefinesFairly")], 2))
def test_liveness_that_no_tactic_proves_is_proved(module: str, name: str, tmp_path: Path) -> None:
    assert is_proved_by_whole_search(alone(module, name, tmp_path), name)


def test_a_step_lemma_may_spell_the_subscript_differently(tmp_path: Path, answers: SqliteCache) -> None:
    proof, proved = found(alone("Respelled", "Kept", tmp_path), "Kept", answers)
    assert proved and "[Next]_<<x, y>> => [Next]_vars" in proof, proof


def test_no_generalisation_proves_a_false_claim_about_an_accumulator(
    tmp_path: Path, answers: SqliteCache, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A counterexample would end the search before any strategy has run."""
    monkeypatch.setattr("tlaverify.search.proof_search.prover.REFUTER", "")
    proof, proved = found(alone("Ballots", "Lost", tmp_path), "Lost", answers)
    assert not proved, proof
