"""The size of the compiled code grows with the specification, not with a power of its depth.

Python 3.15.1 compiles the argument of ``all`` and ``any`` twice where they are called by these names.
"""

import re
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.models.states.compile.source import GeneratedCode

MODULE = r"""---- MODULE Pairs ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == (\A a \in 0..x : a < 9 \/ a = x) /\ x' = (x + 1) % 3
Inv == \A a \in 0..x : \E b \in a..x : a * b <= x * x
====
"""


def test_quantifiers_do_not_call_builtins_by_name(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    texts: list[str] = []
    compiled = GeneratedCode.compiled

    def record(code: GeneratedCode, text: str) -> object:
        texts.append(text)
        return compiled(code, text)

    monkeypatch.setattr(GeneratedCode, "compiled", record)
    (tmp_path / "Pairs.tla").write_text(MODULE, encoding="utf-8")
    (tmp_path / "Pairs.cfg").write_text("INIT Init NEXT Next INVARIANT Inv", encoding="utf-8")
    assert run(["check", str(tmp_path / "Pairs.tla"), "--no-cache", "--jobs", "1"]) == 0
    assert any(" for " in text for text in texts)
    assert not [text for text in texts if re.search(r"\b(all|any)\((?!\[)", text)]
