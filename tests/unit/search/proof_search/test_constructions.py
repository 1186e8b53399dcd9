"""Functions, sequences and numbers that a proof has to construct, and induction over indices."""

from pathlib import Path

import pytest
from searching import found

from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

pytestmark = pytest.mark.slow

MAPS = r"""---- MODULE Maps ----
EXTENDS TLAPS
CONSTANTS A, B
OneToOne(f, S, T) == f \in [S -> T] /\ \A x, y \in S : f[x] = f[y] => x = y
Onto(f, S, T) == f \in [S -> T] /\ \A y \in T : \E x \in S : f[x] = y
Both(f, S, T) == OneToOne(f, S, T) /\ Onto(f, S, T)
THEOREM Inverse == \A f : Both(f, A, B) => \E g : Both(g, B, A)
THEOREM NoInverse == \A f : OneToOne(f, A, B) => \E g : Both(g, B, A)
THEOREM Cantor == ~ \E f : Onto(f, A, SUBSET A)
THEOREM NotCantor == ~ \E f : OneToOne(f, A, SUBSET A)
====
"""

LISTS = r"""---- MODULE Lists ----
EXTENDS Integers, Sequences, NaturalsInduction
CONSTANT S
Begins(s, t) == Len(s) <= Len(t) /\ \A i \in 1..Len(s) : s[i] = t[i]
Sorted(s) == \A i, j \in 1..Len(s) : i < j => s[i] <= s[j]
THEOREM Rest == \A s, t \in Seq(S) : Begins(s, t) => \E u \in Seq(S) : t = s \o u
THEOREM NoRest == \A s, t \in Seq(S) : Begins(s, t) => \E u \in Seq(S) : t = u \o s
THEOREM Neighbours == \A s \in Seq(Int) : (\A i \in 1..Len(s) - 1 : s[i] <= s[i + 1]) => Sorted(s)
THEOREM NextButOne == \A s \in Seq(Int) : (\A i \in 1..Len(s) - 2 : s[i] <= s[i + 2]) => Sorted(s)
====
"""


@pytest.mark.parametrize(
    ("text", "name", "true"),
    [
        (MAPS, "Inverse", True),
        (MAPS, "NoInverse", False),
        (MAPS, "Cantor", True),
        (MAPS, "NotCantor", False),
        pytest.param(LISTS, "Rest", True, marks=pytest.mark.slow),
        (LISTS, "NoRest", False),
        pytest.param(LISTS, "Neighbours", True, marks=pytest.mark.slow),
        (LISTS, "NextButOne", False),
    ],
    ids=lambda value: value if isinstance(value, str) and "\n" not in value else "",
)
def test_what_exists_is_constructed(
    text: str, name: str, true: bool, tmp_path: Path, answers: SqliteCache
) -> None:
    path = tmp_path / f"{text.split()[2]}.tla"
    path.write_text(text, encoding="utf-8")
    proof, proved = found(path, name, answers)
    assert proved is true, proof
