"""The loop of counterexample and lemma: rounds, the user's model, and the user's theorems."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from sampling import long_search

from tlaverify import api
from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(7)

Ask = Callable[[str], Any]


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text(encoding="utf-8")
    assert old in text
    Path(name).write_text(text.replace(old, new, 1), encoding="utf-8")


@pytest.mark.slow
def test_types_hold_in_the_model_and_cover_all_variables(ask: Ask) -> None:
    for module in ("Kiln.tla", "Laundry.tla"):
        found = ask(module)
        assert not found["untyped"] and len(found["false"]) == 1
        assert {cell["status"] for cell in found["conjuncts"][0]["cells"]} == {"proved"}


def test_a_module_of_lemmas_finds_the_model(ask: Ask) -> None:
    assert "Low is false in a reachable state" in ask("StairsLemmas.tla -p Inv")["summary"]
    Path("Stairs.cfg").rename("MCStairs.cfg")
    Path("MCStairs.tla").write_text("---- MODULE MCStairs ----\nEXTENDS Stairs\n====\n", encoding="utf-8")
    assert "Low is false in a reachable state" in ask("StairsLemmas.tla -p Inv")["summary"]


def test_a_counterexample_has_the_names_of_the_model(ask: Ask) -> None:
    assert "filed' = {Nothing}" in ask("Desk.tla")["cells"]["TypeOK/File"]["counterexample"]["text"]


@pytest.mark.slow
def test_columns_have_their_outer_names_and_can_be_selected(ask: Ask) -> None:
    found = ask("Order.tla -p Inv --only TypeOK/Answer --only NotEmpty/Ask")
    assert [column["name"] for column in found["columns"]][1:3] == ["Ask", 'Answer("ask", "offer")']
    assert sum(cell["status"] == "proved" for cell in found["cells"].values()) == 6
    assert found["exit"] == 11 and {one["reason"] for one in found["not_checked"]} == {"not tried"}
    assert ask("Order.tla -p Inv --only Nothing")["exit"] == 2


def test_the_first_failure_ends_the_run_and_shows_what_the_cell_reads(ask: Ask) -> None:
    found = ask("ViewChange.tla -x")
    assert found["exit"] == 10 and found["false"] == {"Agreement_2/Advance"}
    text = found["cells"]["Agreement_2/Advance"]["counterexample"]["text"]
    assert "    lastNormal =" not in text and "the goal" not in text and "r_1" not in text


def test_a_counterexample_waits_for_no_proof_of_a_later_column(ask: Ask) -> None:
    def list_events() -> list[str]:
        events: list[str] = []
        api.inductive(
            Path("Desk.tla"),
            cache=Path("rounds"),
            on_counterexample=lambda cell: events.append(cell.name),
            on_cells=lambda rows: events.extend("last" for status in rows["TypeOK"][-1:] if status),
            job=api.Job(api.Options(jobs=1)),
        )
        return events

    assert list_events()[0] == list_events()[0] == "TypeOK/File"


@pytest.mark.slow
def test_a_round_says_what_it_has_fixed(ask: Ask) -> None:
    assert not ask("Desk.tla")["round"]
    assert ask("Desk.tla")["round"].endswith("still failing: TypeOK/File")
    found = ask(r"Desk.tla --lemma '\A c \in Clerk : busy[c] => hand[c] \in Form'")
    assert found["exit"] == 0 and found["round"].endswith("fixed: TypeOK/File")
    suggested = found["next"][0]["command"]
    assert "--lemma" in suggested and ask(suggested.removeprefix("verify inductive "))["written"]


TARIFF = "Tariff.tla -p TypeOK -p Fair -p Billed"


@pytest.mark.slow
def test_the_modules_own_lemmas_are_used(ask: Ask) -> None:
    found = ask(f"{TARIFF} --write")
    assert found["exit"] == 0 and run(["check", found["written"], "--jobs", "1"]) == 0


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new"), [("  BY Rising\n", "  OMITTED\n"), ("[n] <= Price", "[n] >= Price")])
def test_an_unproved_lemma_proves_no_cell(ask: Ask, old: str, new: str) -> None:
    edit("Tariff.tla", old, new)
    found = ask(f"{TARIFF} --only Fair/Wait --budget 0.05")
    assert found["cells"]["Fair/Wait"]["status"] != "proved"
    assert any("Cell is not used" in diagnostic["message"] for diagnostic in found["diagnostics"])


@pytest.mark.slow
def test_view_changes_from_the_first_counterexample_to_the_gate(ask: Ask) -> None:
    assert run(["check", "Missed.tla", "--jobs", "1"]) == 10
    Path("Missed.cfg").unlink()  # or it would be the model of Lemmas
    first = ask("ViewChange.tla")
    assert len(first["false"]) == 6 and ask("Lemmas.tla -p Round1")["false"] == first["false"]
    second = ask("Lemmas.tla -p Round2")
    assert second["false"] == {*first["false"], "OneEntry/Request"}
    assert "new counterexamples: OneEntry/Request;" in second["round"]

    last = ask("Lemmas.tla -p Round4 --only Safe/Init --write")  # so that cells are left for the user
    assert last["exit"] == 11 and not last["false"] and last["cells"]["Safe/Elect"]["lemma"] == "Safe_Elect"
    by_hand = Path("round4_by_hand.txt").read_text(encoding="utf-8")
    edit(last["written"], "EXTENDS Lemmas,", "EXTENDS Lemmas, FiniteSetTheorems,")
    edit(last["written"], "\\* An open cell", f"{by_hand}\n\\* An open cell")
    assert ask("Lemmas.tla -p Round4 --write")["exit"] == 0
    assert set(by_hand.splitlines()) <= set(Path(last["written"]).read_text(encoding="utf-8").splitlines())
    Path("ViewChange.cfg").unlink()  # exploring it takes longer than the proof
    for command in ("update", "check"):  # to record hints, ``update`` would prove everything twice
        assert run(["ledger", command, last["written"], "--jobs", "1", "--no-proof-hints"]) == 0


@pytest.mark.parametrize("text", ["AXIOM Odd == Form = {}", "LEMMA Bad == FALSE\nUSE Bad", "USE FALSE"])
def test_the_proof_file_cannot_assume_anything(ask: Ask, text: str) -> None:
    edit(ask("Desk.tla --write")["written"], "\\* An open cell", f"{text}\n\\* An open cell")
    found = ask("Desk.tla")
    assert found["exit"] != 0 and not found["cells"] and "no cell" in found["diagnostics"][0]["message"]


@long_search
def test_view_changes_need_no_proof_by_hand(ask: Ask) -> None:
    Path("Missed.cfg").unlink()  # or it would be the model of Lemmas
    found = ask("Lemmas.tla -p Round4 --write")
    assert found["exit"] == 0 and "inductive for constants of every size" in found["summary"]
    assert run(["check", found["written"], "--only", "proofs", "--jobs", "1", "--no-cache"]) == 0


@pytest.mark.slow
def test_a_failed_search_hands_over_no_false_lemma(ask: Ask, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["infer", "ViewChange.tla", "--budget", "0.15", "--max-states", "3000", "--jobs", "1"]) == 11
    command = capsys.readouterr().out.partition("verify inductive ")[2].splitlines()[0]
    assert all(name.startswith("Agreement") for name in ask(command)["false"])
