"""An editor's session with ``verify lsp``: what it sees of proofs while texts change."""

import json
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from server_processes import children, gone
from wire import DATA, WITH_CACHE, Editor

pytestmark = pytest.mark.slow

Edit = Callable[[], Editor]

STEPS = (13, 14, 16, 17, 19, 21, 23, 25, 28, 31)
CHECKED = {
    13: "failed",
    14: "proved",
    16: "failed",
    17: "proved",
    19: "failed",
    21: "proved",
    23: "proved",
    25: "proved",
    28: "proved",
    31: "omitted",
}


def settled(marks: dict[int, str]) -> bool:
    return not {"progress", "pending"} & set(marks.values())


@pytest.mark.usefixtures("installed")
def test_a_session_as_the_extension_of_vscode_holds_it(start: Edit, gauge: str, tmp_path: Path) -> None:
    editor = start()
    uri = (tmp_path / "Gauge.tla").as_uri()
    script = (DATA / "vscode.jsonl").read_text(encoding="utf-8").replace('"FILE"', json.dumps(uri))
    answers = []
    for line in script.replace('"TEXT"', json.dumps(gauge)).splitlines():
        message = json.loads(line)
        if message["method"] in ("initialized", "textDocument/didOpen"):
            editor.notify(message["method"], message["params"])
        else:
            answers.append(editor.request(message["method"], message.get("params")))
        if message["method"] == "textDocument/didOpen":
            assert set(editor.marks(uri, lambda m: True)) == set(STEPS)
        if "check-step" in line:
            assert editor.marks(uri, settled) == CHECKED
    capabilities = answers[0]["capabilities"]
    assert {
        f"tlaplus.tlaps.{name}.lsp"
        for name in (
            "check-step",
            "currentProofStep.set",
            "proofStepMarkers.fetch",
            "moduleSearchPaths.updated",
        )
    } <= set(capabilities["executeCommandProvider"]["commands"])
    (folder,) = capabilities["experimental"]["moduleSearchPaths"]
    assert answers[-1] is None and "documentSymbolProvider" not in capabilities
    assert folder


def test_the_view_of_a_step_says_what_is_to_be_proved_and_why_it_is_not(
    edit: Edit, gauge: str, tmp_path: Path
) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Gauge.tla", gauge)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 19)
    marks = editor.marks(uri, lambda m: m[19] == "failed")
    assert marks[17] == marks[28] == "pending"  # only the step was asked for
    at = {"line": 18, "character": 4}
    editor.notify("workspace/executeCommand", None)  # no request at all: it is passed over
    editor.send(
        {
            "id": 999,
            "method": "workspace/executeCommand",
            "params": {
                "command": "tlaplus.tlaps.currentProofStep.set.lsp",
                "arguments": [{"uri": uri}, {"start": at, "end": at}],
            },
        }
    )
    (step,) = editor.until(lambda m: m.get("method") == "tlaplus/tlaps/currentProofStep")["params"]
    assert (step["kind"], step["status"]) == ("leaf", "failed")
    (obligation,) = step["obligations"]
    assert "Inv /\\ [Next]_mark => Inv'" in obligation["normalized"]
    assert "a counterexample was found and checked" in [n["text"] for n in obligation["notes"]]


def test_a_failed_step_leads_to_the_conjunct_that_it_violates(edit: Edit, gauge: str, tmp_path: Path) -> None:
    """Also where the invariant is defined in a module that this one extends."""
    inside = "Inv  ==\n  /\\ Small\n  /\\ mark \\in Int"
    (tmp_path / "Bounds.tla").write_text(
        "---- MODULE Bounds ----\nEXTENDS Integers\nCONSTANT Top\nVARIABLE mark\n"
        "Small ==\n  /\\ mark <= Top\n  /\\ mark >= 0\n====\n",
        encoding="utf-8",
    )
    text = gauge.replace("Inv  == mark \\in 0 .. Top", inside).replace("DEF Inv", "DEF Inv, Small")
    text = text.replace("Integers,", "Bounds,").replace("CONSTANT Top", "").replace("VARIABLE mark", "")
    editor = edit()
    uri = editor.open(tmp_path / "Gauge.tla", text)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 21)

    (found,) = editor.diagnostics(uri, lambda found: len(found) == 1)
    places = [
        (Path(i["location"]["uri"]).name, i["location"]["range"]["start"]["line"] + 1)
        for i in found["relatedInformation"]
    ]
    assert places == [("Bounds.tla", 7), ("Gauge.tla", 12)]


def test_an_edit_keeps_every_verdict_that_is_still_about_the_same(
    edit: Edit, gauge: str, tmp_path: Path
) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Gauge.tla", gauge)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 1)
    editor.marks(uri, settled)
    # Somebody types a step, two lines further down: the other theorems and steps stay as they are.
    editor.change(uri, gauge.replace("VARIABLE mark", "\n\nVARIABLE mark"), 2)
    assert editor.marks(uri, lambda m: 15 in m) == {line + 2: status for line, status in CHECKED.items()}
    editor.change(uri, gauge.replace("BY <2>1, Positive DEF Inv, Up", "BY <2>1, (Positive"), 3)
    expected = {13: "failed", 28: "proved", 31: "omitted"}
    assert editor.marks(uri, lambda m: m == expected)
    # What a definition says changes the steps whose statements reach it, and nothing else.
    editor.change(uri, gauge.replace("mark + 1", "mark + 2"), 4)
    assert editor.marks(uri, lambda m: {n for n, status in m.items() if status != "pending"} == {14, 28, 31})
    # In the midst of a definition nothing can be said, and nothing is taken away.
    editor.change(uri, gauge.replace("mark + 1", "mark +"), 5)
    assert editor.diagnostics(uri, lambda found: "syntax" in {d["code"] for d in found})
    # Taken back, all is known again.
    editor.change(uri, gauge, 6)
    assert editor.marks(uri, lambda m: m.get(17) == "proved") == CHECKED


def test_a_theorem_without_a_name_keeps_its_verdicts_on_another_line(edit: Edit, tmp_path: Path) -> None:
    text = (
        "---- MODULE Plain ----\nEXTENDS Integers\n"
        "THEOREM 1 + 1 = 2\n<1> 1 = 1\n  OBVIOUS\n<1> QED\n  OBVIOUS\nTHEOREM 1 = 2\n  OBVIOUS\n====\n"
    )
    editor = edit()
    uri = editor.open(tmp_path / "Plain.tla", text)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 1)
    assert editor.marks(uri, settled) == {3: "proved", 4: "proved", 6: "proved", 8: "failed"}
    editor.change(uri, text.replace("THEOREM 1 + 1", "\nTHEOREM 1 + 1"), 2)
    assert editor.diagnostics(uri, lambda found: [d["range"]["start"]["line"] for d in found] == [8])
    editor.check(uri, 1)
    assert editor.marks(uri, settled) == {4: "proved", 5: "proved", 7: "proved", 9: "failed"}


@pytest.mark.usefixtures("installed")
def test_what_was_proved_stands_there_on_opening_without_a_solver(
    edit: Edit, loaded: str, gauge: str, tmp_path: Path
) -> None:
    file = tmp_path / "Gauge.tla"
    file.write_text(gauge, encoding="utf-8")
    command = [loaded, "all", "Gauge.tla"]
    subprocess.run(command, cwd=tmp_path, env=WITH_CACHE, capture_output=True, check=False)
    editor = edit()
    uri = editor.open(file, gauge)
    marks = editor.marks(uri, lambda m: True)
    assert marks == CHECKED
    assert not children(editor.process.pid)


@pytest.mark.usefixtures("installed")
def test_it_goes_when_it_is_told_to_and_when_the_editor_dies(edit: Edit, gauge: str, tmp_path: Path) -> None:
    def die(editor: Editor) -> int:
        assert editor.process.stdin is not None
        editor.process.stdin.close()
        return editor.process.wait(60)

    for number, leave in enumerate((Editor.leave, die)):
        editor = edit()
        uri = editor.open(tmp_path / "Gauge.tla", gauge.replace("Top + 1 >", f"Top + 1{number} >"))
        editor.marks(uri, lambda m: True)
        editor.check(uri, 28)
        editor.marks(uri, lambda m: m[28] == "proved")
        workers = children(editor.process.pid)
        assert workers
        leave(editor)
        assert all(gone(pid) for pid in workers)


def test_a_bad_message_gets_an_error_and_no_exit(edit: Edit, gauge: str, tmp_path: Path) -> None:
    editor = edit()
    editor.send({"id": 70, "method": "workspace/executeCommand", "params": {"command": "nothing"}})
    assert "error" in editor.until(lambda m: m.get("id") == 70)
    editor.send({"id": 71, "method": "textDocument/hover", "params": {"textDocument": 3}})
    assert "error" in editor.until(lambda m: m.get("id") == 71)
    editor.send({"id": 72, "method": "no/such/method", "params": None})
    assert "error" in editor.until(lambda m: m.get("id") == 72)
    uri = editor.open(tmp_path / "Gauge.tla", gauge)
    assert editor.marks(uri, lambda m: True)


@pytest.mark.parametrize(("number", "status"), [(2, "failed"), (1, "proved")])
def test_a_theorem_is_shown_as_proved_only_if_what_it_rests_on_is(
    edit: Edit, tmp_path: Path, number: int, status: str
) -> None:
    text = f"LEMMA L == 1 = {number} OBVIOUS\nTHEOREM T == 1 = {number} BY L"
    editor = edit()
    uri = editor.open(tmp_path / "Rests.tla", f"---- MODULE Rests ----\n{text}\n====\n")
    editor.marks(uri, lambda m: set(m) == {2, 3})
    editor.check(uri, 1)
    assert editor.marks(uri, settled) == {2: status, 3: status}


def test_a_check_that_is_stopped_leaves_what_it_did_not_finish_pending(
    edit: Edit, endless: str, tmp_path: Path
) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Hard.tla", endless)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 4)
    editor.marks(uri, lambda m: m[4] == "progress")
    editor.request("workspace/executeCommand", {"command": "tlaverify.stop", "arguments": []})
    assert editor.marks(uri, lambda m: m[4] != "progress")[4] == "pending"
    editor.check(uri, 4)  # a newer check takes the place of the older
    editor.marks(uri, lambda m: m[4] == "progress")
    editor.check(uri, 3)
    assert editor.marks(uri, lambda m: m[3] == "proved")[4] == "pending"
