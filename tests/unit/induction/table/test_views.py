"""An action that keeps a view of the invariant is shown to do so once, for all cells of its column."""

import shutil
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from module_edits import edit_module

from tlaverify.frontends.cli.start import run

Ask = Callable[[str], Any]
VOTES = Path(__file__).parents[3] / "cases/unchanged-view/Votes.tla"
QUESTION = "Votes.tla -p Inv --spec Spec"

pytestmark = pytest.mark.slow


edit = partial(edit_module, "Votes.tla")


def test_two_cells_cite_one_lemma_and_the_proof_checks(ask: Ask) -> None:
    shutil.copy(VOTES, "Votes.tla")
    claim = "wire[m][k].ahead => Heard(m) < Heard(wire[m][k].from) + 1"
    second = rf"Weaker == \A m \in Node : \A k \in 1..Len(wire[m]) : {claim}"
    edit(r"Inv == TypeOK /\ Honest", f"{second}\nInv == TypeOK /\\ Honest /\\ Weaker")
    found = ask(f"{QUESTION} --write")
    assert found["exit"] == 0
    proof = Path(found["written"]).read_text(encoding="utf-8")
    assert proof.count("LEMMA KeptView") == 1 and proof.count("KeptView") >= 3
    assert run(["check", found["written"], "--jobs", "1", "--no-cache"]) == 0


def test_an_action_that_changes_the_view_gets_no_lemma(ask: Ask) -> None:
    shutil.copy(VOTES, "Votes.tla")
    edit(r"IN  (R \ {old}) \cup", r"IN  IF old.term = 77 THEN R \ {old} ELSE (R \ {old}) \cup")
    found = ask(f"{QUESTION} --budget 0.3")
    assert found["exit"] in (10, 11) and found["cells"]["Honest/Mute"]["status"] != "proved"
