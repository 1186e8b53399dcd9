"""Each format says how often an action was taken, and how many new states it found."""

import json
from pathlib import Path
from typing import Any

import pytest

BODY = r"""VARIABLE x
Init == x = 0
Up == x < 3 /\ x' = x + 1
Reset == x' = 0
Never == x > 3 /\ x' = 0
Next == Up \/ Reset \/ Never"""


@pytest.mark.parametrize("command", ["check", "infer"])
def test_coverage_is_in_text_json_and_html(folder: Any, command: str) -> None:
    folder.module("M", BODY, "INIT Init NEXT Next")
    assert folder.verify(f"{command} M.tla --verbose") == 0
    assert "action line taken new states Up 5 3 3 Reset 6 4 0 Never 7 0 0" in folder.output

    folder.verify(f"{command} M.tla --json")
    document, _ = json.JSONDecoder().raw_decode(folder.output)
    rows = document["coverage"] if command == "infer" else document["model_coverage"]["M.cfg"]
    assert rows[1] == {"action": "Reset", "line": 6, "taken": 4, "new_states": 0}

    folder.verify(f"{command} M.tla --report M.html")
    assert "new states" not in folder.output
    assert "Reset</th><td>6</td><td>4</td><td>0</td>" in Path("M.html").read_text(encoding="utf-8")
