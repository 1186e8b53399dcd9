"""A cell uses the user's proved lemmas about operators, and keeps those operators folded."""

import json
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from module_edits import edit_module

from tlaverify.frontends.cli.start import run

Ask = Callable[[str], Any]
QUESTION = "Roster.tla -p Inv"

pytestmark = pytest.mark.slow


edit = partial(edit_module, "Roster.tla")


def test_the_written_proof_cites_the_lemma_and_checks(ask: Ask) -> None:
    found = ask(f"{QUESTION} --write --trace tried.jsonl")
    assert found["exit"] == 0
    tried = map(json.loads, Path("tried.jsonl").read_text(encoding="utf-8").splitlines())
    assert {"tactic": "apply_data_lemmas", "result": "proved"} in [
        {key: entry[key] for key in ("tactic", "result")} for entry in tried
    ]
    assert "PayGrows" in Path(found["written"]).read_text(encoding="utf-8")
    assert run(["check", found["written"], "--jobs", "1", "--no-cache"]) == 0


def test_unproved_lemmas_do_not_displace_a_proved_one(ask: Ask) -> None:
    claims = "".join(f"LEMMA Claim{k} == \\A n \\in Nat : Pay(n) <= Pay(n + {k})\n" for k in range(2, 12))
    edit("LEMMA PayGrows", f"{claims}LEMMA PayGrows")
    found = ask(f"{QUESTION} --write")
    assert found["exit"] == 0
    assert "Claim" not in Path(found["written"]).read_text(encoding="utf-8")


def test_a_false_lemma_hides_no_counterexample(ask: Ask) -> None:
    edit("Pay(days[d])] /\\", "Pay(days[d] + 1)] /\\")
    edit("LEMMA PayGrows", "LEMMA Flat == \\A n \\in Nat : Pay(n + 1) = Pay(n)\nLEMMA PayGrows")
    found = ask(f"{QUESTION} -x")
    assert (found["exit"], found["false"]) == (10, {"NotOverpaid/Settle"})
