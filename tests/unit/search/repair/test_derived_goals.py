"""A goal that other conjuncts imply leaves the invariant of the written proof."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

MODULE = r"""---- MODULE Parts ----
EXTENDS Naturals
VARIABLES x, y
Next == x < 3 /\ x' = x + 1 /\ y' = x
Spec == x = 0 /\ y = 0 /\ [][Next]_<<x, y>>
TypeOK == x \in Nat /\ y \in Nat
Low == y <= 3
Both == x <= 3 /\ Low
====
"""


def test_a_conjunct_may_still_mention_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Parts.tla").write_text(MODULE, encoding="utf-8")
    assert run(["infer", "Parts.tla", "-p", "Both", "-p", "Low", "--write", "Proof.tla", "--jobs", "1"]) == 0
    assert "IndInv ==\n  /\\ TypeOK\n  /\\ Both\n\n" in Path("Proof.tla").read_text(encoding="utf-8")
