"""What an editor is told while proofs go on: no more than is new, and all of that."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from code_actions import MODULE, actions, edited
from wire import Editor

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.frontends.lsp.messages import Messages
from tlaverify.frontends.lsp.reading import ReadText
from tlaverify.frontends.lsp.results import Results
from tlaverify.frontends.lsp.state import States
from tlaverify.kernel.verdict import Unknown
from tlaverify.solvers.schedule.result import result_for

pytestmark = pytest.mark.mostly_slow(2)

Edit = Callable[[], Editor]

SHOWS = {"window": {"workDoneProgress": True}, "workspace": {"codeLens": {"refreshSupport": True}}}


def greeted(editor: Editor) -> Editor:
    editor.request("initialize", {"processId": None, "rootUri": None, "capabilities": SHOWS})
    editor.notify("initialized", {})
    return editor


def test_code_lenses_follow_what_is_proved(start: Edit, tmp_path: Path) -> None:
    editor = greeted(start())
    uri = editor.open(tmp_path / "Offers.tla", MODULE)
    titles: list[str] = []

    def ask() -> None:
        lenses = editor.request("textDocument/codeLens", {"textDocument": {"uri": uri}})
        titles[:] = [lens["command"]["title"] for lens in lenses]

    ask()
    assert titles[1] == "Check this theorem (not checked)"
    editor.check(uri, 13)
    while titles[1] != "Check this theorem (proved)":
        editor.until(lambda m: m.get("method") == "workspace/codeLens/refresh")
        ask()


@pytest.mark.slow
def test_progress_counts_obligations_and_ends_when_it_is_stopped(
    start: Edit, endless: str, tmp_path: Path
) -> None:
    editor = greeted(start())
    uri = editor.open(tmp_path / "Hard.tla", endless)
    editor.marks(uri, lambda m: True)
    editor.check(uri, 1)

    def shown(message: dict[str, Any]) -> str:
        value = message["params"]["value"] if message.get("method") == "$/progress" else {}
        return value.get("message") or value.get("kind") or ""

    editor.until(lambda m: shown(m) == "1 of 2 obligations")
    editor.request("workspace/executeCommand", {"command": "tlaverify.stop", "arguments": []})
    editor.until(lambda m: shown(m) == "end")


@pytest.mark.slow
def test_what_was_proved_for_an_edit_is_known_once_it_is_made(edit: Edit, tmp_path: Path) -> None:
    """Nobody has to ask for it again."""
    editor = edit()
    uri = editor.open(tmp_path / "Offers.tla", MODULE)
    editor.check(uri, 9)
    offered: dict[str, Any] = {}
    while "Cite Big" not in offered:
        editor.until(lambda m: m.get("method") == "tlaplus/tlaps/proofStepMarkers")
        offered = actions(editor, uri, 9)
    text = edited(MODULE, offered["Cite Big"]["edit"]["changes"][uri])
    editor.change(uri, text, 2)
    editor.marks(uri, lambda m: m[9] == "proved")
    command = actions(editor, uri, 15)["Find a proof of this theorem"]
    editor.request("workspace/executeCommand", {k: command[k] for k in ("command", "arguments")})
    asked = editor.until(lambda m: m.get("method") == "workspace/applyEdit")
    editor.change(uri, edited(text, asked["params"]["edit"]["changes"][uri]), 3)
    editor.marks(uri, lambda m: m[15] == "proved")


def test_of_steps_without_news_nothing_is_made_anew(tmp_path: Path) -> None:
    """A module may have hundreds of steps, and a result comes for each."""
    snapshot = Workspace().change(tmp_path / "Offers.tla", MODULE)
    reading = ReadText(MODULE, 1, snapshot, cited=(), links={}, renamed={}, premises={})
    states, messages, known = States(), Messages("file:///Offers.tla"), Results()
    before = [*states.state(reading, known).steps()]
    marks, _ = messages.of(states.state(reading, known))
    first = next(iter(snapshot.theorems.values()))
    known.keep(first.digests[0], result_for(first.obligations[0], Unknown("too hard")))
    now = states.state(reading, known)
    changed = [n for n, (old, new) in enumerate(zip(before, now.steps(), strict=True)) if old is not new]
    assert [before[n].outline.name for n in changed] == ["Forgot", "<1>5"]
    others = [new is old for new, old in zip(messages.of(now)[0], marks, strict=True)]
    assert [n for n, same in enumerate(others) if not same] == changed
