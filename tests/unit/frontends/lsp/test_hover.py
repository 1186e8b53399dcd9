"""What a hover says, and what is known of a module that was closed and is opened again."""

from collections.abc import Callable
from pathlib import Path

import pytest
from code_actions import MODULE, actions, edited
from wire import Editor

Edit = Callable[[], Editor]

HINTS = """---- MODULE Hints ----
EXTENDS Integers, TLAPS
Low(x) == x < 5
LEMMA Fine == 1 < 2
  OBVIOUS
LEMMA Later == \\A n \\in Int : n < n + 1
  OMITTED
THEOREM Wrong == \\A n \\in Int : Low(n)
  BY DEF Low
THEOREM Rests == 3 < 3 + 1
  BY Later
====
"""


def hovered(editor: Editor, uri: str, line: int, column: int = 1) -> str:
    """The text of the hover at a place; empty if there is none."""
    position = {"line": line - 1, "character": column - 1}
    found = editor.request("textDocument/hover", {"textDocument": {"uri": uri}, "position": position})
    return "" if found is None else str(found["contents"]["value"])


@pytest.mark.slow
def test_a_hover_says_what_became_of_a_step(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Hints.tla", HINTS)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 4)
    editor.marks(uri, lambda m: m[4] == "proved")
    assert hovered(editor, uri, 4) == "Fine: proved"
    editor.check(uri, 8)
    editor.marks(uri, lambda m: m[8] == "failed")
    wrong = hovered(editor, uri, 8)
    assert "does not follow" in wrong and len(set(wrong.splitlines())) == len(wrong.splitlines())
    editor.check(uri, 10)
    editor.marks(uri, lambda m: m[10] not in ("pending", "progress"))
    assert "Rests is proved if Later holds, which is omitted" in hovered(editor, uri, 10)
    assert "Low(x) == x < 5" in hovered(editor, uri, 9, 11), "a name is more than the status of its step"


def test_an_editor_that_shows_marks_is_not_told_twice(start: Edit, tmp_path: Path) -> None:
    editor = start()
    options = {"moduleSearchPaths": []}
    editor.request(
        "initialize",
        {"processId": None, "rootUri": None, "capabilities": {}, "initializationOptions": options},
    )
    editor.notify("initialized", {})
    uri = editor.open(tmp_path / "Hints.tla", HINTS)
    editor.marks(uri, lambda m: True)
    assert hovered(editor, uri, 4) == ""


@pytest.mark.slow
def test_the_proofs_of_an_edit_are_known_when_the_module_is_opened_again(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    path = tmp_path / "Offers.tla"
    uri = editor.open(path, MODULE)
    editor.marks(uri, lambda m: True)
    command = actions(editor, uri, 15)["Find a proof of this theorem"]
    editor.request(
        "workspace/executeCommand", {"command": command["command"], "arguments": command["arguments"]}
    )
    asked = editor.until(lambda m: m.get("method") == "workspace/applyEdit")
    text = edited(MODULE, asked["params"]["edit"]["changes"][uri])
    editor.change(uri, text, 2)
    editor.marks(uri, lambda m: m.get(15) == "proved")
    editor.notify("textDocument/didClose", {"textDocument": {"uri": uri}})
    path.write_text(text, encoding="utf-8")
    for other in (editor, edit()):  # nobody asks for a check, neither here nor in another editor
        other.open(path, text, 3)
        other.marks(uri, lambda m: m.get(15) == "proved")
