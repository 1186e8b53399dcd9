"""The gate's outcomes in the editor, and the quick fix that repairs a module."""

import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from code_actions import actions, edited
from wire import Editor

pytestmark = pytest.mark.slow

COUNTER = r"""---- MODULE Counter ----
EXTENDS Integers, TLAPS
VARIABLE n
Up == n' = n + 1
Next == Up
Spec == n = 0 /\ [][Next]_n
Inv == n \in Nat
THEOREM Safe == Spec => []Inv
<1>1. n = 0 => Inv BY DEF Inv
<1>2. Inv /\ [Next]_n => Inv' BY DEF Inv, Next, Up
<1> QED BY <1>1, <1>2, PTL DEF Spec
====
"""
CHANGES = {
    "the property Inv is now false, after 1 step": ("n + 1", "n - 1"),
    "no violation was found, and the proof needs repair": (
        "Next == Up",
        "Zero == n' = 0 Next == Up \\/ Zero",
    ),
    "all proofs pass, but the specification changed": ("n + 1", "n + 2"),
}


def test_the_editor_says_what_the_gate_says_and_repairs(
    edit: Callable[[], Editor], loaded: str, tmp_path: Path
) -> None:
    (tmp_path / "Counter.tla").write_text(COUNTER)
    subprocess.run([loaded, "ledger", "update", "--jobs", "1"], cwd=tmp_path, check=True, capture_output=True)
    editor = edit()
    uri = editor.open(tmp_path / "Counter.tla", COUNTER)
    for version, (said, change) in enumerate(CHANGES.items(), 2):
        editor.change(uri, text := COUNTER.replace(*change), version)
        editor.check(uri, 8)
        editor.until(
            lambda m, said=said: m.get("method") == "textDocument/publishDiagnostics" and said in str(m)
        )
        if "repair" in said:
            command = actions(editor, uri, 10)["Repair the proofs of this module"]["command"]
            editor.request("workspace/executeCommand", {k: command[k] for k in ("command", "arguments")})
            asked = editor.until(lambda m: m.get("method") in ("workspace/applyEdit", "window/showMessage"))
            assert edited(text, asked["params"]["edit"]["changes"][uri]) == text.replace(
                "Up\n<1>", "Up, Zero\n<1>"
            )
