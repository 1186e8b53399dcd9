"""A theorem that rests on one of another module that was not checked is no green mark."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from wire import Editor

pytestmark = pytest.mark.mostly_slow(3)

BASE = "---- MODULE Base ----\nLEMMA Bad == 1 = 2\n  OBVIOUS\n====\n"
MAIN = """---- MODULE Main ----
I == INSTANCE Base
THEOREM T == 1 = 2
  BY I!Bad
====
"""


def test_a_theorem_that_cites_an_unchecked_one_is_not_marked_proved(
    edit: Callable[[], Editor], tmp_path: Path
) -> None:
    (tmp_path / "Base.tla").write_text(BASE, encoding="utf-8")
    editor = edit()
    uri = editor.open(tmp_path / "Main.tla", MAIN)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 3)

    def wanted(message: dict[str, Any]) -> bool:
        if message.get("method") == "tlaplus/tlaps/proofStepMarkers":
            assert all(mark["status"] != "proved" for mark in message["params"][1])
        found = message["params"]["diagnostics"] if "diagnostics" in (message.get("params") or {}) else []
        return any(d["code"] == "conditional" for d in found)

    said = next(d for d in editor.until(wanted)["params"]["diagnostics"] if d["code"] == "conditional")
    assert "not checked" in said["message"]


def test_the_text_of_an_open_module_counts_until_it_is_closed(
    edit: Callable[[], Editor], tmp_path: Path
) -> None:
    """Whether it is saved or not."""
    (tmp_path / "Base.tla").write_text(BASE, encoding="utf-8")
    editor = edit()
    uri = editor.open(tmp_path / "Main.tla", MAIN)
    editor.marks(uri, lambda m: bool(m))
    base = editor.open(tmp_path / "Base.tla", BASE.replace("Bad", "Renamed"))
    (problem,) = editor.diagnostics(uri, bool)
    assert "Bad" in problem["message"]
    editor.change(base, BASE.replace("LEMMA", "LEMMA ="), 2)
    editor.change(base, BASE.replace("MODULE Base ----", "MODULE Base ----\nN =="), 3)
    assert editor.diagnostics(uri, lambda found: any("Base.tla, line" in d["message"] for d in found))
    editor.notify("textDocument/didClose", {"textDocument": {"uri": base}})
    assert editor.diagnostics(uri, lambda found: not found) == []


ABSURD = """---- MODULE Absurd ----
EXTENDS Integers
CONSTANT K
ASSUME Pos == K \\in Int /\\ K > 0
ASSUME Neg == K \\in Int /\\ K < 0
THEOREM T == K = 5
  BY Pos, Neg
====
"""


@pytest.mark.slow
def test_what_follows_from_a_contradiction_is_no_green_mark(
    edit: Callable[[], Editor], tmp_path: Path
) -> None:
    """Nor is it when the module is opened again."""
    for _ in range(2):
        editor = edit()
        uri = editor.open(tmp_path / "Absurd.tla", ABSURD)
        editor.marks(uri, lambda m: True)
        editor.check(uri, 6)
        found = editor.diagnostics(uri, lambda ds: any(d["code"] == "conditional" for d in ds))
        said = next(d["message"] for d in found if d["code"] == "conditional")
        assert "Pos and Neg cannot both hold" in said
        assert editor.leave() == 0


def test_no_proof_from_a_contradiction_is_written(edit: Callable[[], Editor], tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Absurd.tla", ABSURD.replace("  BY Pos, Neg\n", ""))
    place = {"line": 5, "character": 0}
    for command in ("tlaverify.findProof", "tlaverify.splitStep"):
        editor.request(
            "workspace/executeCommand",
            {"command": command, "arguments": [{"uri": uri}, {"start": place, "end": place}]},
        )
        asked = editor.until(lambda m: m.get("method") in ("workspace/applyEdit", "window/showMessage"))
        assert asked["method"] == "window/showMessage", asked
        assert "Pos and Neg cannot both hold" in asked["params"]["message"]


STATED = "---- MODULE X ----\nTHEOREM T == 1 # 2\nTHEOREM U == 2 # 1\n====\n"
PROOFS = "---- MODULE X_proofs ----\nEXTENDS X\nTHEOREM T BY U\nTHEOREM U OBVIOUS\n====\n"


def await_marks(editor: Editor, uri: str, statuses: list[str]) -> None:
    editor.until(
        lambda message: (
            message.get("method") == "tlaplus/tlaps/proofStepMarkers"
            and message["params"][0] == uri
            and [mark["status"] for mark in message["params"][1]] == statuses
        )
    )


@pytest.mark.slow
def test_a_theorem_has_the_mark_of_its_proof_in_another_module(
    edit: Callable[[], Editor], tmp_path: Path
) -> None:
    for name, text in (("X", STATED), ("X_proofs", PROOFS)):
        (tmp_path / f"{name}.tla").write_text(text, encoding="utf-8")
    editor = edit()
    stated = editor.open(tmp_path / "X.tla", STATED)
    editor.diagnostics(stated, lambda found: any("not checked" in d["message"] for d in found))
    proofs = editor.open(tmp_path / "X_proofs.tla", PROOFS)
    await_marks(editor, proofs, ["pending", "pending"])
    editor.check(proofs, 1)
    await_marks(editor, stated, ["proved", "proved"])
    editor.change(proofs, PROOFS.replace("U OBVIOUS", "V == 2 # 3 OBVIOUS"), 2)
    await_marks(editor, stated, ["omitted", "missing"])


@pytest.mark.slow
def test_a_theorem_loses_its_mark_when_the_proof_of_its_lemma_goes(
    edit: Callable[[], Editor], tmp_path: Path
) -> None:
    citing = "---- MODULE Main ----\nEXTENDS X\nTHEOREM M == 2 # 1 /\\ 3 # 1 BY U\n====\n"
    for name, text in (("X", STATED), ("X_proofs", PROOFS), ("Main", citing)):
        (tmp_path / f"{name}.tla").write_text(text, encoding="utf-8")
    editor = edit()
    proofs = editor.open(tmp_path / "X_proofs.tla", PROOFS)
    await_marks(editor, proofs, ["pending", "pending"])
    editor.check(proofs, 1)
    await_marks(editor, proofs, ["proved", "proved"])
    main = editor.open(tmp_path / "Main.tla", citing)
    await_marks(editor, main, ["pending"])
    editor.check(main, 1)
    await_marks(editor, main, ["proved"])
    editor.change(proofs, PROOFS.replace("U OBVIOUS", "U OMITTED"), 2)
    await_marks(editor, main, ["omitted"])
