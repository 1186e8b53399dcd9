"""Where two extended modules define a name differently, a warning says that it cannot be used."""

from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.tolerated import tolerated_text

MODULES = {
    "Pairs": "a + b == <<a, b>>\nTwice(x) == <<x, x>>\nLOCAL Hidden == 1\nThird(s) == s[3]",
    "Numbers": "EXTENDS Naturals\nTwice(x) == x + x\nLOCAL Hidden == 2\nThird(tuple) == tuple[3]",
    "Copy": "EXTENDS Naturals\nHelp(x) == x\nTwice(x) == Help(x) + Help(x)",
    "Same": "EXTENDS Naturals\nHelp(y) == y\nTwice(y) == Help(y) + Help(y)",
    "Other": "INSTANCE Copy\nLOCAL INSTANCE Pairs",
}


@pytest.mark.parametrize(
    ("extends", "messages"),
    [
        ("Naturals, Pairs", ["`+` has two different meanings"]),
        ("Pairs, Naturals", ["`+` has two different meanings"]),
        ("Numbers, Pairs", [
            "`+` has two different meanings",
            "`Twice` has two different meanings",
        ]),
        ("Copy, Same", []),
        ("Copy, Other", []),
        ("Integers, Naturals, FiniteSets, Sequences, FiniteSetTheorems, SequencesExt, Functions", []),
    ],
)  # fmt: skip
def test_clashes(extends: str, messages: list[str], tmp_path: Path) -> None:
    for name, body in {**MODULES, "M": f"EXTENDS {extends}"}.items():
        (tmp_path / f"{name}.tla").write_text(f"---- MODULE {name} ----\n{body}\n====\n", encoding="utf-8")
    found = list(tolerated_text(load_module(tmp_path / "M.tla")))
    assert sorted(d.message for d in found) == messages
    assert all(d.severity == "warning" and len(d.annotations) == 3 for d in found)
