"""The editor calls a theorem proved only after its premise was examined."""

import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from wire import WITH_CACHE, Editor

pytestmark = pytest.mark.slow

Edit = Callable[[], Editor]
DATA = Path(__file__).parents[3] / "data" / "vacuity"


def read_lenses(editor: Editor, uri: str) -> list[str]:
    lenses = editor.request("textDocument/codeLens", {"textDocument": {"uri": uri}})
    return [lens["command"]["title"].removeprefix("Check this theorem ") for lens in lenses]


def test_a_vacuous_theorem_is_failed_when_its_module_is_opened(
    edit: Edit, loaded: str, tmp_path: Path
) -> None:
    text = (DATA / "Gap.tla").read_text(encoding="utf-8")
    (tmp_path / "Gap.tla").write_text(text, encoding="utf-8")
    command = [loaded, "check", "Gap.tla"]
    assert (
        subprocess.run(command, cwd=tmp_path, env=WITH_CACHE, capture_output=True, check=False).returncode
        == 11
    )
    editor = edit()
    uri = editor.open(tmp_path / "Gap.tla", text)
    editor.diagnostics(uri, lambda found: any("only vacuously" in one["message"] for one in found))
    assert read_lenses(editor, uri) == ["(failed)"]


def test_a_cancelled_check_leaves_a_theorem_unchecked(edit: Edit, endless: str, tmp_path: Path) -> None:
    first = "CONSTANT N ASSUME Pos == N > 3 ASSUME Low == N \\in 0..1 THEOREM N = 7\n<1> QED BY Pos, Low"
    text = endless.replace("LEMMA 1 + 1 = 2 OBVIOUS", first)
    for is_first in (True, False):
        editor = edit()
        uri = editor.open(tmp_path / "Hard.tla", text)
        if is_first:
            editor.marks(uri, lambda marks: True)
            editor.check(uri, 1)
        editor.marks(uri, lambda marks: marks[4] == "proved")
        if is_first:
            editor.notify("window/workDoneProgress/cancel", {"token": "any"})
            editor.marks(uri, lambda marks: marks[5] == "pending")
        assert read_lenses(editor, uri) == ["(not checked)", "(not checked)"]
        assert editor.leave() == 0


def test_a_lens_names_a_bound(edit: Edit, tmp_path: Path) -> None:
    text = (DATA / "One.tla").read_text(encoding="utf-8")
    text = text.replace("\n====", "\nTHEOREM \\A p, q \\in Proc : p = q BY IdType, Unique\n====")
    editor = edit()
    uri = editor.open(tmp_path / "One.tla", text)
    editor.marks(uri, lambda marks: True)
    editor.check(uri, 1)
    editor.diagnostics(uri, lambda found: any(one["code"] == "bounded-set" for one in found))
    assert read_lenses(editor, uri) == ["(proved; Proc has at most 1 element)"]
