"""What the light bulb offers: each edit leaves a module that is read, and says the same."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from code_actions import MODULE, actions, edited
from wire import Editor

pytestmark = pytest.mark.mostly_slow(4)

Edit = Callable[[], Editor]


@pytest.mark.slow
def test_a_citation_that_was_forgotten_is_added_and_the_step_is_proved(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Offers.tla", MODULE)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 9)
    offered: dict[str, Any] = {}
    while "Cite Big" not in offered:  # it is offered once it has been confirmed
        editor.until(lambda m: m.get("method") == "tlaplus/tlaps/proofStepMarkers")
        offered = actions(editor, uri, 9)
    text = edited(MODULE, offered["Cite Big"]["edit"]["changes"][uri])
    assert text == MODULE.replace("OBVIOUS", "BY Big")
    editor.change(uri, text, 2)
    editor.marks(uri, lambda m: m[9] == "pending")
    editor.check(uri, 9)
    editor.marks(uri, lambda m: m[9] == "proved")


@pytest.mark.slow
def test_a_step_whose_own_assumptions_are_not_cited_is_cited(edit: Edit, tmp_path: Path) -> None:
    text = """---- MODULE Own ----
EXTENDS Integers, TLAPS
VARIABLE x
Up == x' = x + 1
THEOREM T == TRUE
<1>a. ASSUME x \\in Nat, Up PROVE x' > 0
  BY DEF Up
<1> QED OBVIOUS
====
"""
    editor = edit()
    uri = editor.open(tmp_path / "Own.tla", text)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 6)
    offered: dict[str, Any] = {}
    while "Cite <1>a" not in offered:
        editor.until(lambda m: m.get("method") == "tlaplus/tlaps/proofStepMarkers")
        offered = actions(editor, uri, 6)
    assert edited(text, offered["Cite <1>a"]["edit"]["changes"][uri]) == text.replace("BY DEF", "BY <1>a DEF")


@pytest.mark.parametrize(
    ("line", "title", "expected"),
    [
        (13, "Drop citations that this proof does not need", MODULE.replace(", Forgot DEF Low", "")),
        (15, "Find a proof of this theorem", MODULE.replace("a \\in Nat\n", "a \\in Nat\n  BY Big\n")),
    ],
)
def test_a_text_that_is_worked_out_is_sent_as_an_edit(
    edit: Edit, tmp_path: Path, line: int, title: str, expected: str
) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Offers.tla", MODULE)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 13)
    editor.marks(uri, lambda m: m[13] == "proved")
    command = actions(editor, uri, line)[title]
    editor.request(
        "workspace/executeCommand", {"command": command["command"], "arguments": command["arguments"]}
    )
    asked = editor.until(lambda m: m.get("method") in ("workspace/applyEdit", "window/showMessage"))
    assert asked["method"] == "workspace/applyEdit", json.dumps(asked)
    assert edited(MODULE, asked["params"]["edit"]["changes"][uri]) == expected


def test_steps_are_renamed_and_renumbered_with_their_uses(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Offers.tla", MODULE)
    editor.marks(uri, lambda m: True)
    edits = actions(editor, uri, 9)["Renumber the steps of this proof"]["edit"]["changes"][uri]
    assert edited(MODULE, edits) == MODULE.replace("<1>5", "<1>1").replace("<1>7", "<1>2")
    params = {"textDocument": {"uri": uri}, "position": {"line": 11, "character": 6}, "newName": "<1>last"}
    edits = editor.request("textDocument/rename", params)["changes"][uri]
    assert edited(MODULE, edits) == MODULE.replace("<1>7", "<1>last")
    editor.send({"id": 500, "method": "textDocument/rename", "params": {**params, "newName": "<1>5"}})
    assert "there is already a step" in str(editor.until(lambda m: m.get("id") == 500)["error"])


def test_names_lead_to_where_they_come_from(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Offers.tla", MODULE)
    editor.marks(uri, lambda m: True)
    document = {"uri": uri}

    def ask(method: str, line: int, column: int, **more: object) -> Any:
        position = {"line": line - 1, "character": column - 1}
        return editor.request(method, {"textDocument": document, "position": position, **more})

    assert ask("textDocument/definition", 14, 24)["range"]["start"]["line"] == 4  # Low
    assert ask("textDocument/definition", 12, 7)["range"]["start"]["line"] == 8  # <1>7
    assert "Low(x) == x < 5" in ask("textDocument/hover", 14, 24)["contents"]["value"]
    uses = ask("textDocument/references", 4, 9, context={"includeDeclaration": True})
    assert [u["range"]["start"]["line"] + 1 for u in uses] == [4, 8, 14]
    named = {item["label"] for item in ask("textDocument/completion", 12, 6)}
    assert {"<1>5", "<1>7", "Big", "Low", "a"} <= named
    names = [s["name"] for s in editor.request("textDocument/documentSymbol", {"textDocument": document})]
    assert names == ["Low", "Forgot", "Spare", "Unproved"]
    found = editor.request("workspace/symbol", {"query": "cardinality subset finite"})
    assert "FS_Subset" in {s["name"] for s in found}
    folds = editor.request("textDocument/foldingRange", {"textDocument": document})
    assert (5, 11) in {(f["startLine"], f["endLine"]) for f in folds}
