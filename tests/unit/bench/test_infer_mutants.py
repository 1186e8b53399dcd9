"""Mutants of specifications: one guard less, and everything else in its place."""

import importlib.util
from pathlib import Path

from tlaverify.language.semantics.load import load_module

TOOL = Path(__file__).parents[3] / "bench" / "infer_mutants.py"
MODULE = r"""---- MODULE Lock ----
EXTENDS Naturals
CONSTANT Proc
VARIABLES busy, free
Init == busy = {} /\ free = TRUE
Enter(p) == /\ free
            /\ \/ p \notin busy
               \/ free = TRUE
            /\ busy' = busy \cup {p} /\ free' = FALSE
Leave(p) == p \in busy /\ busy' = busy \ {p} /\ free' = TRUE
Next == \E p \in Proc : Enter(p) \/ Leave(p)
Mutex == \A p, q \in busy : p = q
====
"""


def test_each_guard_can_be_left_out(tmp_path: Path) -> None:
    spec = importlib.util.spec_from_file_location("infer_mutants", TOOL)
    assert spec is not None and spec.loader is not None
    tool = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(tool)
    path = tmp_path / "Lock.tla"
    path.write_text(MODULE, encoding="utf-8")
    spans = list(tool.guards(load_module(path).main))
    assert [(s.line, s.column) for s in spans] == [(6, 16), (7, 16), (10, 13)]
    lines = [line.rstrip() for line in tool.without(MODULE, spans[1]).splitlines()]
    assert lines[6:8] == [r"            /\ TRUE", ""]
    folder = tmp_path / "mutant"
    folder.mkdir()
    assert tool.mutant(path, ["-p", "Mutex"], folder) == (folder / "Lock.tla", "6: free")
