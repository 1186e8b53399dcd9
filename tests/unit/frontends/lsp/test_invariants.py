"""The quick fix that finds an inductive invariant."""

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from code_actions import actions, at, edited
from server_processes import children, gone
from wire import Editor

pytestmark = pytest.mark.slow

Edit = Callable[[], Editor]

LOCK = r"""---- MODULE Lock ----
CONSTANT Proc
VARIABLES pc, free
vars == <<pc, free>>
TypeOK == pc \in [Proc -> {"idle", "critical"}] /\ free \in BOOLEAN
Init == pc = [p \in Proc |-> "idle"] /\ free = TRUE
Enter(p) == pc[p] = "idle" /\ free /\ free' = FALSE /\ pc' = [pc EXCEPT ![p] = "critical"]
Leave(p) == pc[p] = "critical" /\ free' = TRUE /\ pc' = [pc EXCEPT ![p] = "idle"]
Next == \E p \in Proc : Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Safe == \A p, q \in Proc : pc[p] = "critical" /\ pc[q] = "critical" => p = q
THEOREM Spec => [](TypeOK /\ Safe)
LEMMA Kept == TypeOK /\ Safe /\ [Next]_vars => Safe'
  BY DEF TypeOK, Safe, Next, Enter, Leave, vars
====
"""


def begin(editor: Editor, uri: str, line: int, title: str) -> None:
    """Take what the light bulb offers."""
    offered = actions(editor, uri, line)[f"Find an inductive invariant that {title}"]
    editor.request(
        "workspace/executeCommand", {"command": offered["command"], "arguments": offered["arguments"]}
    )


def came_of_it(editor: Editor) -> dict[str, Any]:
    return editor.until(lambda m: m.get("method") in ("workspace/applyEdit", "window/showMessage"))


def test_a_theorem_without_a_proof_gets_one(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Lock.tla", LOCK)
    begin(editor, uri, 12, "proves this theorem")
    asked = came_of_it(editor)
    assert asked["method"] == "workspace/applyEdit", asked
    text = edited(LOCK, asked["params"]["edit"]["changes"][uri])
    left = iter(text.splitlines())
    assert all(line in left for line in LOCK.splitlines()), "all that stood there stands there, in its order"
    editor.change(uri, text, 2)
    line = text.splitlines().index(r"THEOREM Spec => [](TypeOK /\ Safe)") + 1
    marks = editor.marks(uri, lambda m: m.get(line) == "proved")  # without being asked for again
    assert "pending" not in {marks[n] for n in marks if n <= line}


@pytest.mark.slow
def test_a_search_can_be_stopped_and_the_view_names_the_lemma_that_it_finds(
    edit: Edit, tmp_path: Path
) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Lock.tla", LOCK)
    editor.check(uri, 13)
    editor.marks(uri, lambda m: m.get(13) == "failed")
    begin(editor, uri, 13, "implies Safe")
    while "Stop checking" not in actions(editor, uri, 13):
        pass
    editor.request("workspace/executeCommand", {"command": "tlaverify.stop", "arguments": []})
    begin(editor, uri, 13, "implies Safe")
    asked = came_of_it(editor)
    assert asked["method"] == "workspace/applyEdit", asked
    editor.send(
        {
            "id": 999,
            "method": "workspace/executeCommand",
            "params": {
                "command": "tlaplus.tlaps.currentProofStep.set.lsp",
                "arguments": [{"uri": uri}, at(13)],
            },
        }
    )
    (step,) = editor.until(lambda m: m.get("method") == "tlaplus/tlaps/currentProofStep")["params"]
    (obligation,) = step["obligations"]
    assert any("CriticalImpliesNotFree ==" in note["text"] for note in obligation["notes"])


def test_a_false_property_is_said_to_be_false(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Lock.tla", LOCK.replace(r"/\ free /\ ", r"/\ "))
    begin(editor, uri, 12, "proves this theorem")
    asked = came_of_it(editor)
    assert "false after 2 steps of Spec (Enter, Enter)" in asked["params"]["message"]


def test_the_way_to_a_false_property_is_shown_state_by_state(start: Edit, tmp_path: Path) -> None:
    editor = start()
    capabilities = {"window": {"showDocument": {"support": True}}}
    editor.request("initialize", {"processId": None, "rootUri": None, "capabilities": capabilities})
    editor.notify("initialized", {})
    uri = editor.open(tmp_path / "Lock.tla", LOCK.replace(r"/\ free /\ ", r"/\ "))
    begin(editor, uri, 12, "proves this theorem")
    shown = editor.until(lambda m: m.get("method") == "window/showDocument")["params"]["uri"]
    text = Path(shown.removeprefix("file://")).read_text(encoding="utf-8")
    assert "false after 2 steps of Spec" in text.split("\n")[0]
    assert re.findall(r"^State (\d: \w+)", text, re.MULTILINE) == ["1: initial", "2: Enter", "3: Enter"]
    changed = re.findall(r"^  (\*?) *(\w+) = ", text.split("State 3")[1], re.MULTILINE)
    assert changed == [("*", "pc"), ("", "free")]
    page = shown_page(editor)
    assert "<svg" in page and "false after 2 steps of Spec" in page and "verify infer Lock.tla" in page


def shown_page(editor: Editor) -> str:
    """The page in the browser, after a click on the message's button."""
    editor.grant = lambda request: (request["params"].get("actions") or [None])[0]  # type: ignore[method-assign]
    opened = editor.until(
        lambda m: m.get("method") == "window/showDocument" and m["params"].get("external") is True
    )
    return Path(opened["params"]["uri"].removeprefix("file://")).read_text(encoding="utf-8")


@pytest.mark.usefixtures("installed")
def test_no_search_outlives_the_editor(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Lock.tla", LOCK)
    begin(editor, uri, 12, "proves this theorem")
    while not (searching := children(editor.process.pid)):
        pass
    editor.process.kill()
    assert all(gone(pid) for pid in searching)


@pytest.mark.slow
def test_a_definition_offers_its_table_of_conjuncts_and_actions(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Lock.tla", LOCK)
    assert not any("inductive" in title for title in actions(editor, uri, 7)), "an action is no invariant"
    offered = actions(editor, uri, 11)
    assert "Check whether Safe is inductive" in offered
    typed = offered[r"Check whether TypeOK /\ Safe is inductive"]
    editor.request("workspace/executeCommand", {"command": typed["command"], "arguments": typed["arguments"]})
    message = came_of_it(editor)["params"]["message"]
    assert message.startswith("the invariant is not inductive")
    text, page = (Path(name).read_text(encoding="utf-8") for name in re.findall(r" in (\S+\.\w+)", message))
    assert re.search(r"Init +Enter +Leave +stuttering\n +TypeOK( +ok){4}\n +Safe +ok +CTI +ok +ok\n", text)
    assert "breaks Safe" in text and "breaks Safe" in page


@pytest.mark.slow
def test_a_definition_offers_to_write_its_proof(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    (tmp_path / "Lock.tla").write_text(LOCK, encoding="utf-8")
    offered = actions(editor, editor.open(tmp_path / "Lock.tla", LOCK), 11)
    assert offered["Find the first counterexample to induction of Safe"]["arguments"][-1] == {
        "fail_fast": True
    }
    write = offered["Write the proof of Safe, with a lemma for each open cell"]
    editor.request("workspace/executeCommand", {"command": write["command"], "arguments": write["arguments"]})
    assert came_of_it(editor)["params"]["message"].startswith("the invariant is not inductive")
    assert "LEMMA Safe_Enter" in (tmp_path / "LockInductive.tla").read_text(encoding="utf-8")
