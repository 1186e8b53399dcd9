"""A model changes no file without consent."""

import json
from pathlib import Path

import pytest

from tlaverify.api.model_files import save_output
from tlaverify.check.ledger.coverage import ConfiguredModel
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.models.modelcheck.resources import ONE_PROCESS
from tlaverify.models.states.tlc.record import ModelRecord


def read(name: str) -> str:
    return Path(name).read_text(encoding="utf-8")


def snapshot(top: Path) -> dict[Path, bytes]:
    return {f: f.read_bytes() for f in top.rglob("*") if f.is_file() and ".tlaverify" not in f.parts}


def test_output_goes_beside_the_module_and_may_be_replaced_until_it_is_edited(folder, monkeypatch) -> None:
    folder.copy("wrong/01-*")
    monkeypatch.chdir("app/specs")
    for count in (2, 3):
        folder.edit("Export.tla", "|-> 2", f"|-> {count}")
        assert folder.verify("check Export.cfg") == 0
        assert json.loads(read("results.json")) == {"states": count}
    folder.edit("results.json", "}", "} mine")
    folder.verify("check Export.cfg")
    assert "mine" in read("results.json") and "add --writable ." in folder.output
    folder.verify("check Export.cfg --writable .")
    assert "mine" not in read("results.json") and "measured" in read("../results.json")


@pytest.mark.parametrize("flags", ["", "--data app", "--writable app/specs"])
def test_a_stranger_changes_nothing(folder, tmp_path: Path, flags: str) -> None:
    folder.copy("wrong/01-*")
    before = snapshot(tmp_path)
    folder.verify(f"check app/vendor/Guest.tla {flags}")
    assert snapshot(tmp_path) == before and folder.output.count("is not written") == 3


@pytest.mark.parametrize("name", ["ledgers", "records"])
def test_ledgers_are_never_written(folder, tmp_path: Path, monkeypatch, name: str) -> None:
    folder.copy("wrong/01-*")
    monkeypatch.chdir("app")
    folder.edit("vendor/Guest.tla", "ledgers", name)
    with monkeypatch.context() as patch:  # the later run does not know the folder
        patch.setenv("TLAVERIFY_LEDGERS", name)
        assert folder.verify("ledger update specs") == 0
    before = snapshot(tmp_path / "app" / name)
    monkeypatch.chdir("..")
    folder.verify("check app/vendor/Guest.tla --writable app")
    assert snapshot(tmp_path / "app" / name) == before and "hello" in read("app/package.json")


@pytest.mark.parametrize(("writable", "added"), [((), ""), ((Path(),), "this run\n")])
def test_rows_that_arrive_during_the_run_stay(folder, writable, added: str) -> None:
    folder.copy("wrong/02-*")
    record = ModelRecord(writable=writable)
    model = ConfiguredModel(Workspace(), Path("Rows.cfg"), (), ONE_PROCESS, overrides=record)
    model.outcomes((), 5)
    folder.edit("rows.csv", "earlier\n", "earlier\nother\n")
    save_output(model.exploration, Path("ledgers"))
    assert read("rows.csv") == f"earlier\nother\n{added}"


def test_a_model_appends_to_its_own_table(folder) -> None:
    folder.module("M", 'EXTENDS CSV\nASSUME CSVWrite("%s", <<CSVRecords("t.csv")>>, "t.csv")', "")
    folder.verify("check M.cfg")
    folder.edit("t.csv", "\n", "\nother\n")
    folder.verify("check M.cfg")
    assert read("t.csv") == "0\nother\n2\n"


def test_exported_traces(folder) -> None:
    folder.copy("wrong/12-*")
    assert folder.verify("check Dump_json.cfg") == 10
    assert "trace.json is not written" in folder.output
    assert folder.verify("check Dump_alias.cfg") == 10
    assert read("trace.csv") == "0\n1\n2\n"
    folder.edit("Dump.tla", "Trace)", "[i \\in DOMAIN Trace |-> Trace[i].n])")
    assert folder.verify("check Dump_json.cfg") == 10
    folder.edit("Dump.tla", "DOMAIN Trace", 'DOMAIN JsonDeserialize("none.json")')
    assert folder.verify("check Dump_json.cfg") == 11


@pytest.mark.parametrize(
    "relation", ["Heads \\/ Tails", "\\E k \\in {1, 2} : IF k = 1 THEN Heads ELSE Tails"]
)
def test_in_a_simulation_only_the_drawn_action_writes(folder, relation: str) -> None:
    folder.copy("wrong/06-*")
    folder.edit("Toss.tla", "Heads \\/ Tails", relation)
    assert folder.verify("check Toss.tla --simulate --runs 10 --seed 1") == 0
    rows = read("tosses.csv").split()
    assert len(rows) == 10 and set(rows) == {"heads", "tails"}
