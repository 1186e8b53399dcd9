"""What has few parts can have any length when it is written out: that ends an encoding, not the machine."""

from __future__ import annotations

from pathlib import Path

import pytest

from tlaverify.encodings import smt
from tlaverify.encodings.encode import NotApplicable, encode
from tlaverify.encodings.smt import U
from tlaverify.encodings.statement import TooLong, text
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of

DOUBLINGS = 60


def test_an_expression_that_shares_its_parts() -> None:
    e = smt.app("a", (), U)
    for _ in range(DOUBLINGS):
        e = smt.app("f", (e, e), U)
    with pytest.raises(TooLong, match="million characters"):
        text(e)


def test_definitions_that_use_one_another_twice(tmp_path: Path) -> None:
    lets = "\n".join(f"  a{n + 1} == <<a{n}, a{n}>>" for n in range(DOUBLINGS))
    path = tmp_path / "Twice.tla"
    theorem = f"THEOREM ASSUME NEW a0 PROVE LET\n{lets}\n  IN a{DOUBLINGS} # a0\nOBVIOUS"
    path.write_text(f"---- MODULE Twice ----\n{theorem}\n====\n", encoding="utf-8")
    program = load_module(path)
    ((obligation,),) = (t.obligations for t in obligations_of(program.main, program))
    with pytest.raises(NotApplicable, match="more than a million subterms"):
        encode(obligation, "typed-def")
