"""A proof of ``1 = 2`` shows a contradiction that the search for one may miss."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

MODULE = r"""---- MODULE M ----
EXTENDS Integers, FiniteSets, FiniteSetTheorems
CONSTANT S
ASSUME A == IsFiniteSet(S)
ASSUME B == S = Nat
LEMMA LA == ASSUME NEW k, k = S PROVE IsFiniteSet(k) BY A
LEMMA LB == ASSUME NEW k, k = S PROVE k = Nat BY B
THEOREM T == 1 = 2
<1>1. IsFiniteSet(Nat) BY LA, LB
<1> DEFINE c == Cardinality(Nat)
<1>2. c \in Nat BY <1>1, FS_CardinalityType
<1>3. Cardinality(0..c) = c+1 BY <1>2, FS_Interval
<1>4. 0..c \in SUBSET Nat BY <1>2
<1>5. Cardinality(0..c) <= c BY <1>1, <1>4, FS_Subset
<1> QED BY <1>2, <1>3, <1>5
====
"""


@pytest.mark.slow
def test_a_proved_falsehood_fails_also_from_the_cache(tmp_path: Path) -> None:
    (tmp_path / "M.tla").write_text(MODULE, encoding="utf-8")
    words = ["check", str(tmp_path / "M.tla"), "--jobs", "1", "--cache-dir", str(tmp_path / "cache")]
    assert [run(words), run(words)] == [10, 10]


def test_a_falsehood_about_a_cardinality_fails(tmp_path: Path) -> None:
    text = r"""---- MODULE M ----
EXTENDS Integers, FiniteSets, Sequences
CONSTANT f
ASSUME A == \A S \in SUBSET Nat : \E n \in Nat : f[n] = S
THEOREM T == Cardinality({}) = 1
<1> DEFINE D == {n \in Nat : n \notin f[n]}
<1>0. D \in SUBSET Nat OBVIOUS
<1>1. PICK n \in Nat : f[n] = D BY A, <1>0
<1>2. n \in D <=> n \notin f[n] OBVIOUS
<1> QED BY <1>1, <1>2
====
"""
    (tmp_path / "M.tla").write_text(text, encoding="utf-8")
    assert run(["check", str(tmp_path / "M.tla"), "--jobs", "1", "--no-cache"]) == 10
