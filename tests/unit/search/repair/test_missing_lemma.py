"""After a harmless edit that needs a new lemma, ``verify repair`` ends with an answer."""

import json
import shlex
from pathlib import Path

import pytest

from tlaverify import api
from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow

CUBES = r"""---- MODULE Cubes ----
EXTENDS Integers, TLAPS
VARIABLES n, sum, left
Init == n = 0 /\ sum = 0 /\ left = 0
Add == n' = n + 1 /\ sum' = sum + (n + 1) * (n + 1) * (n + 1) /\ left' = 0
Spec == Init /\ [][Add]_<<n, sum, left>>
TypeOK == n \in Nat /\ sum \in Int /\ left \in Int
Balanced == left = 0
====
"""
BY_HAND = r"""Inv == TypeOK /\ Balanced
THEOREM Safe == Spec => []Inv
<1>1. Init => Inv BY DEF Init, Inv, TypeOK, Balanced
<1>2. Inv /\ [Add]_<<n, sum, left>> => Inv' BY DEF Add, Inv, TypeOK, Balanced
<1> QED BY <1>1, <1>2, PTL DEF Spec
===="""
LEMMA = "4 * sum = n * n * (n + 1) * (n + 1)"
EDITED = CUBES.replace("left' = 0", "left' = 4 * sum - n * n * (n + 1) * (n + 1)")
REPAIR = ["repair", "--jobs", "1", "--budget", "0.05"]


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def test_the_printed_command_finishes_a_written_proof(capsys: pytest.CaptureFixture[str]) -> None:
    Path("specs").mkdir()
    module = Path("specs/Cubes.tla")
    module.write_text(CUBES, "utf-8")
    assert run(["inductive", str(module), "-p", "Balanced", "--lemma", "TypeOK", "--write", "-j", "1"]) == 0
    module.write_text(EDITED, "utf-8")
    capsys.readouterr()
    assert run([*REPAIR, "specs"]) == 11
    printed = capsys.readouterr().out
    assert printed.index("Add breaks Balanced") < printed.index("searching for lemmas")
    command = shlex.split(printed.rstrip().rpartition("\n")[2])
    assert run([*command[1:], "--lemma", LEMMA, "-j", "1"]) == 0
    assert run(["all", "-j", "1"]) == 0


def test_a_proof_by_hand_without_a_ledger_is_handed_over(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Cubes.tla").write_text(EDITED.replace("====", BY_HAND), "utf-8")
    assert run([*REPAIR, "--json"]) == 11
    document = json.loads(capsys.readouterr().out)
    assert "Add no longer preserves Balanced" in document["diagnostics"][0]["message"]
    (command,) = (step["command"] for step in document["next"] if "--lemma" in step["text"])
    assert run([*shlex.split(command)[1:], "--lemma", LEMMA, "-j", "1"]) == 0


def test_a_cancelled_repair_keeps_its_counterexample() -> None:
    token = api.Cancellation()

    def stop_the_search(line: str) -> None:
        if "lemmas" in line:
            token.cancel()

    module = api.ModuleText(Path("Cubes.tla"), EDITED.replace("====", BY_HAND))
    job = api.Job(api.Options(jobs=1, budget=0.05), on_progress=stop_the_search, token=token)
    result = api.repair(module, job=job)
    assert result.interrupted and result.refuted is not None
    assert result.refuted.command.startswith("verify inductive Cubes.tla")
