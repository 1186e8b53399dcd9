"""A proof for tlapm cites laws that the encoder knows anyway.  Citing them must not cost the proof."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

PAIR = r"""---- MODULE Pair ----
EXTENDS Integers, FiniteSetTheorems
THEOREM ASSUME NEW S, IsFiniteSet(S), NEW a \in S, NEW b \in S, a # b
        PROVE  Cardinality(S \ {a, b}) = Cardinality(S) - 2
BY FS_Difference, FS_Union, FS_Singleton
====
"""


def check(folder: Path, text: str) -> int:
    (folder / "Pair.tla").write_text(text, encoding="utf-8")
    return run(["check", str(folder / "Pair.tla"), "--jobs", "1", "--budget", "0.1"])


def test_the_theorem_is_proved_despite_its_citations(tmp_path: Path) -> None:
    assert check(tmp_path, PAIR) == 0


@pytest.mark.slow
def test_its_false_twin_is_not_proved(tmp_path: Path) -> None:
    assert check(tmp_path, PAIR.replace(", a # b", "")) in (10, 11)
