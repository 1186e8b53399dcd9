"""What is offered for single steps, for selections and for names; and how the view of a step reads."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from code_actions import actions, at, edited
from wire import Editor

pytestmark = pytest.mark.slow

Edit = Callable[[], Editor]

MODULE = r"""---- MODULE Parts ----
EXTENDS Integers, TLAPS
CONSTANTS a, b, S
ASSUME Big == a = 7
ASSUME Either == b = 1 \/ b = 2
Low == a < 8
High == a > 5
Both == Low /\ High
THEOREM Whole == Both
<1>1. b < 3
  BY Either
<1>2. Both
<1>3. \A n \in Nat : n + a > 6
  OMITTED
<1>4. b = 1 \/ b = 2
  BY Either
<1>5. b * b < 5
<1>6. a = 8 \/ a = 7
<1> QED
  BY <1>2
LEMMA After == a # 8
  BY Big
LEMMA Last == a # 9
  BY Big
====
"""


def taken(editor: Editor, uri: str, line: int, title: str) -> str:
    """The module's text after what the light bulb offers at a line."""
    offered = actions(editor, uri, line)
    assert title in offered, [*offered]
    command = offered[title]
    editor.request("workspace/executeCommand", {k: command[k] for k in ("command", "arguments")})
    asked = editor.until(lambda m: m.get("method") in ("workspace/applyEdit", "window/showMessage"))
    assert asked["method"] == "workspace/applyEdit", asked
    return edited(MODULE, asked["params"]["edit"]["changes"][uri])


@pytest.mark.parametrize(
    ("line", "title", "parts"),
    [
        (12, "Prove each conjunct of the goal by itself", ["<2>1. Low", "<2>2. High", "<2> QED"]),
        pytest.param(
            13,
            "Assume what the goal assumes",
            ["SUFFICES ASSUME  NEW n \\in Nat", "PROVE   6 < n + a"],
            marks=pytest.mark.slow,
        ),
        pytest.param(
            17,
            "Use Either: a case for each disjunct",
            ["<2>1. CASE b = 1", "<2>2. CASE b = 2"],
            marks=pytest.mark.slow,
        ),
        pytest.param(
            18,
            "Prove a = 7, assuming the rest of the goal is false",
            ["SUFFICES ASSUME  a # 8", "PROVE "],
            marks=pytest.mark.slow,
        ),
        (12, "Find a proof of this step", ["BY Big DEF "]),
    ],
)
def test_a_step_is_taken_apart_and_its_parts_are_proved(
    edit: Edit, tmp_path: Path, line: int, title: str, parts: list[str]
) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Parts.tla", MODULE)
    text = taken(editor, uri, line, title)
    rest = text
    for part in parts:
        assert part in rest, text
        rest = rest[rest.index(part) :]
    new = text.split("\n")[line - 1 : line - 1 + text.count("\n") - MODULE.count("\n") + 1]
    assert not any("OMITTED" in said for said in new), text
    editor.change(uri, text, 2)
    editor.marks(uri, lambda m: m.get(line) == "proved")


def test_a_definition_is_opened_where_nothing_is_proved_yet(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Parts.tla", MODULE)
    offered = actions(editor, uri, 12)["Open the definition of Both"]["edit"]["changes"][uri]
    assert edited(MODULE, offered) == MODULE.replace("<1>2. Both\n", "<1>2. Both\n  BY DEF Both\n")


def test_all_steps_of_a_selection_are_checked(edit: Edit, tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Parts.tla", MODULE)
    editor.marks(uri, lambda m: True)
    editor.request(
        "workspace/executeCommand",
        {
            "command": "tlaplus.tlaps.check-step.lsp",
            "arguments": [{"uri": uri, "version": 1}, {"start": at(19)["start"], "end": at(24)["start"]}],
        },
    )
    marks = editor.marks(uri, lambda m: m[21] == m[23] == m[19] == "proved")
    assert marks[10] == "pending"


def test_the_view_of_a_step_has_lines_and_no_names_from_inside(edit: Edit, tmp_path: Path) -> None:
    text = MODULE.replace("Last == a # 9", "Last == a # 7").replace("<1>2. Both\n", "<1>2. Both OMITTED\n")
    editor = edit()
    uri = editor.open(tmp_path / "Parts.tla", text)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 23)
    editor.marks(uri, lambda m: m[23] == "failed")

    def view(line: int) -> dict[str, Any]:
        editor.send(
            {
                "id": 900 + line,
                "method": "workspace/executeCommand",
                "params": {
                    "command": "tlaplus.tlaps.currentProofStep.set.lsp",
                    "arguments": [{"uri": uri}, at(line)],
                },
            }
        )
        while True:  # an update for the previous cursor may still be on its way
            (step,) = editor.until(lambda m: m.get("method") == "tlaplus/tlaps/currentProofStep")["params"]
            if step and step["location"]["range"]["start"]["line"] == line - 1:
                return dict(step)

    (obligation,) = view(23)["obligations"]
    assert not any("\n" in note["text"] for note in obligation["notes"])
    assert "/" not in f"{obligation['results'][0]['prover']}{obligation['results'][0]['meth']}"
    assert view(12)["kind"] == "omitted"


def test_definitions_are_renamed_in_all_modules(edit: Edit, tmp_path: Path) -> None:
    text = MODULE.replace("High ==", 'Row == [Low : {1}, b : S]\nSaid == "Low"\nHigh ==')
    head = "---- MODULE More ----\nEXTENDS Parts\nP == INSTANCE Parts\n"
    more = f"{head}LEMMA Low /\\ P!Low <=> P!Low /\\ Low\n====\n"
    (tmp_path / "More.tla").write_text(more, encoding="utf-8")
    editor = edit()
    uri = editor.open(tmp_path / "Parts.tla", text)
    place = {"textDocument": {"uri": uri}, "position": {"line": 5, "character": 1}}
    assert editor.request("textDocument/prepareRename", place)["placeholder"] == "Low"
    changes = editor.request("textDocument/rename", {**place, "newName": "Under"})["changes"]
    assert edited(text, changes[uri]) == text.replace("Low ==", "Under ==").replace("== Low /", "== Under /")
    assert edited(more, changes[(tmp_path / "More.tla").as_uri()]) == more.replace("Low", "Under")
    for taken_name in ("High", "S", "8"):
        editor.send({"id": 800, "method": "textDocument/rename", "params": {**place, "newName": taken_name}})
        assert "already in use" in str(editor.until(lambda m: m.get("id") == 800)["error"])
    editor.send(
        {
            "id": 801,
            "method": "textDocument/prepareRename",
            "params": {"textDocument": {"uri": uri}, "position": {"line": 1, "character": 10}},
        }
    )
    assert "can be renamed" in str(editor.until(lambda m: m.get("id") == 801)["error"])
