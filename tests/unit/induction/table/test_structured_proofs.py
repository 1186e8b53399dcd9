"""Thresholds, counts, sums, variants and queues are proved for every size, and their false twins are not."""

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from tlaverify.frontends.cli.start import run

Ask = Callable[[str], Any]
BROADCAST = Path(__file__).parents[4] / "specs/broadcast/ReliableBroadcast.tla"

pytestmark = pytest.mark.slow


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text(encoding="utf-8")
    assert old in text
    Path(name).write_text(text.replace(old, new, 1), encoding="utf-8")


@pytest.mark.parametrize(
    ("question", "old", "new"),
    [
        ("Seal.tla -p IndInv --assume Enough", "2 * Need > N + T", "2 * Need > T"),
        ("Bracha.tla -p Inv", ">= T + 1", ">= T"),
        ("Notary.tla -p IndInv", "+ 2 * F", "+ 3 * F"),
        ("Tally.tla -p IndInv", "top' = top + 1", "top' = top"),
        ("Polls.tla -p IndInv", "THEN @ ELSE", "THEN @ + 1 ELSE"),
        ("Audit.tla -p IndInv", "b > at", "b >= at"),
        ("Bids.tla -p IndInv", r"<<b, l>> \notin done", "TRUE"),
        ("Parcels.tla -p IndInv", "day + 1", "day"),
        ("Calls.tla -p IndInv", "![a][b] = Tail(@), ", ""),
        ("Pagers.tla -p IndInv", "paged[n] = {} /\\ ", ""),
        pytest.param("Even.tla -p Inv", "2 * y", "y", marks=pytest.mark.slow),
    ],
)
def test_the_written_proof_checks_and_the_twin_is_refuted(
    ask: Ask, question: str, old: str, new: str
) -> None:
    found = ask(f"{question} --write")
    assert found["exit"] == 0 and {cell["status"] for cell in found["cells"].values()} == {"proved"}
    assert "every size" in found["summary"] or question.startswith("Bids")  # which has no constants
    assert run(["check", found["written"], "--jobs", "1", "--no-cache"]) == 0
    edit(question.split(maxsplit=1)[0], old, new)
    assert ask(f"{question} -x")["exit"] == 10


def test_a_count_that_is_wrong_only_for_large_numbers_stays_open(ask: Ask) -> None:
    edit("Polls.tla", r"IF v \in Voted(r) THEN", r"IF v \in Voted(r) \/ Cardinality(Voted(r)) > 40 THEN")
    found = ask("Polls.tla -p IndInv --budget 0.3")
    assert found["exit"] == 11 and found["cells"]["Counted/Cast"]["status"] != "proved"


def test_a_low_threshold_is_refuted_with_more_processes_than_the_model_has(ask: Ask) -> None:
    edit("Notary.tla", "N >= 5 * F + 1", r"N > 0 /\ N >= 5 * F")
    model = "INIT Init NEXT Next CONSTANTS N = 3 F = 0 Bad = {} Deed = {a, b}"
    Path("Notary.cfg").write_text(model, encoding="utf-8")
    found = ask("Notary.tla -p IndInv")
    assert found["exit"] == 10 and "N = 5" in found["cells"]["Unique/File"]["counterexample"]["text"]


def test_a_consequence_is_proved_once_but_not_for_an_action_that_breaks_its_premise(ask: Ask) -> None:
    text = Path(ask("Notary.tla -p IndInv --write")["written"]).read_text(encoding="utf-8")
    assert "LEMMA UniqueFollows ==" in text and "UniqueAfterFile" not in text
    edit(
        "Notary.tla",
        "File(d) == Enough(stamps[d])",
        r"File(d) == (Enough(stamps[d]) \/ Cardinality(stamps[d]) > 40)",
    )
    found = ask("Notary.tla -p IndInv --budget 0.3")
    assert found["exit"] == 11 and found["cells"]["Unique/File"]["status"] != "proved"


def test_the_module_may_have_its_own_cardinality(ask: Ask) -> None:
    edit("Tally.tla", "Cardinality(Hits", "FS!Cardinality(Hits")
    edit("Tally.tla", ", FiniteSets", "\nFS == INSTANCE FiniteSets\nCardinality(S) == 0")
    assert ask("Tally.tla -p IndInv")["exit"] == 0


def test_a_recursive_predicate_stays_true_only_if_no_link_is_lost(ask: Ask) -> None:
    found = ask("Chain.tla -p IndInv --write")
    assert "every size" in found["summary"] and run(["check", found["written"], "--jobs", "1"]) == 0
    edit("Chain.tla", r"@ \cup {<<k, j>>}", "{<<k, j>>}")
    found = ask("Chain.tla -p IndInv --budget 0.2")
    assert found["exit"] in (10, 11) and found["cells"]["IndInv_2/Link"]["status"] != "proved"


def test_a_constant_may_be_infinite(ask: Ask) -> None:
    edit("Tally.tla", "CONSTANT Words", "CONSTANT Words\nASSUME Words = Nat \\ {0}")
    assert ask("Tally.tla -p IndInv")["exit"] == 0
    # This holds for the few words of the instance, and must not pass.
    assert ask(r"Tally.tla -p TypeOK --lemma 'prev \subseteq 1..9' --budget 0.2")["exit"] in (10, 11)


def test_reliable_broadcast_needs_more_than_three_times_the_faults(ask: Ask) -> None:
    shutil.copy(BROADCAST, ".")
    assert "every size" in ask(f"{BROADCAST.name} -p Inv")["summary"]
    edit(BROADCAST.name, "N > 3 * T", "N = 3 * T")
    found = ask(f"{BROADCAST.name} -p TypeOK -p Agreement --max-states 100000")
    assert found["exit"] == 10 and "Agreement is false in a reachable state" in found["summary"]
