"""The loop tries cheap proofs first, and does no work that no open cell needs."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from tlaverify.frontends.cli.start import run

Ask = Callable[[str], Any]


def write_checklist(labels: int, broken: int | None = None) -> None:
    """Each label has an action and a conjunct.  The action ``broken`` forgets to count."""
    lines = ["---- MODULE Steps ----", "EXTENDS Naturals", "CONSTANT Proc", "VARIABLES pc, n"]
    lines.append(r"Init == pc = [p \in Proc |-> 0] /\ n = [p \in Proc |-> 0]")
    for i in range(labels):
        count = "n" if i == broken else "[n EXCEPT ![p] = @ + 1]"
        lines.append(rf"Step{i}(p) == pc[p] = {i} /\ pc' = [pc EXCEPT ![p] = {i + 1}] /\ n' = {count}")
        lines.append(rf"At{i} == \A p \in Proc : pc[p] = {i} => n[p] = {i}")
    lines.append(r"Next == \E p \in Proc : " + r" \/ ".join(f"Step{i}(p)" for i in range(labels)))
    lines.append(r"TypeOK == pc \in [Proc -> Nat] /\ n \in [Proc -> Nat]")
    lines.append("Inv == " + r" /\ ".join(["TypeOK", *(f"At{i}" for i in range(labels))]))
    Path("Steps.tla").write_text("\n".join([*lines, "===="]), encoding="utf-8")


def test_an_easy_table_needs_about_one_query_for_each_column(ask: Ask) -> None:
    write_checklist(12)
    found = ask("Steps.tla -p Inv")
    assert found["exit"] == 0 and len(found["cells"]) == 13 * 14
    assert found["asked"] <= 14 + 6
    assert not found["constants"], "no cell needed small constants"


@pytest.mark.slow
def test_one_false_cell_does_not_keep_the_others_open(ask: Ask) -> None:
    write_checklist(8, broken=5)
    found = ask("Steps.tla -p Inv")
    assert found["exit"] == 10 and found["false"] == {"At6/Step5"}
    assert sum(cell["status"] == "proved" for cell in found["cells"].values()) == len(found["cells"]) - 1


@pytest.mark.slow
def test_a_proof_file_keeps_its_added_types_although_no_cell_needs_them(ask: Ask) -> None:
    module = ["---- MODULE Up ----", "EXTENDS Integers", "VARIABLES x, y", "Init == x = 0 /\\ y = 0"]
    module += ["Next == x' = x + 1 /\\ y' = y", "Inv == y = 0", "CONSTANT Unused", "===="]
    Path("Up.tla").write_text("\n".join(module), encoding="utf-8")
    assert ask("Up.tla -p Inv")["added_types"] is None
    assert ask("Up.tla -p Inv --only Types")["added_types"] == "Types"
    assert ask("Up.tla -p Inv --write")["added_types"] == ask("Up.tla -p Inv")["added_types"] == "Types"


@pytest.mark.slow
@pytest.mark.parametrize("module", ["Stamps", "TopStamps"])
def test_witnesses_in_other_conjuncts_do_not_mislead_a_cell(ask: Ask, module: str) -> None:
    found = ask(f"{module}.tla -p Inv")
    assert found["exit"] == 0 and found["added_types"] is None
    found = ask(f"{module}.tla -p Inv --write")
    assert run(["check", found["written"], "--only", "proofs", "--jobs", "1", "--no-cache"]) == 0
