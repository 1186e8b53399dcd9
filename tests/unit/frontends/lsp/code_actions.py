"""Ask the server for code actions, and apply their edits."""

from typing import Any

from wire import Editor

MODULE = """---- MODULE Offers ----
EXTENDS Integers, TLAPS
CONSTANT a
ASSUME Big == a = 7
Low(x) == x < 5
LEMMA Forgot == a # 8
<1>5. a # 9
  BY Big
<1>7. a # 8
  OBVIOUS
<1> QED
  BY <1>7
LEMMA Spare == a + 1 = 8
  BY Big, Forgot DEF Low
LEMMA Unproved == a \\in Nat
====
"""


def edited(text: str, edits: list[dict[str, Any]]) -> str:
    """The text after edits, as an editor makes them (all characters here are one unit wide)."""
    lines = text.split("\n")
    starts = [0]
    for line in lines:
        starts.append(starts[-1] + len(line) + 1)

    def offset(at: dict[str, int]) -> int:
        return starts[at["line"]] + at["character"]

    for edit in sorted(edits, key=lambda e: -offset(e["range"]["start"])):
        start, end = offset(edit["range"]["start"]), offset(edit["range"]["end"])
        text = text[:start] + edit["newText"] + text[end:]
    return text


def at(line: int, column: int = 1) -> dict[str, Any]:
    position = {"line": line - 1, "character": column - 1}
    return {"start": position, "end": position}


def actions(editor: Editor, uri: str, line: int) -> dict[str, Any]:
    params = {"textDocument": {"uri": uri}, "range": at(line), "context": {"diagnostics": []}}
    return {action["title"]: action for action in editor.request("textDocument/codeAction", params)}
