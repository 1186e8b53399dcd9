"""Invariants of loops and of sums, which no theorem states; false ones are not proved."""

from pathlib import Path

import pytest
from searching import found

from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

pytestmark = pytest.mark.slow

LOOP = r"""---- MODULE Loop ----
EXTENDS Integers, TLAPS
CONSTANTS A, N
ASSUME Array == N \in Nat /\ A \in [1..N -> Int]
RECURSIVE UpTo(_)
UpTo(k) == IF k = 0 THEN 0 ELSE A[k] + UpTo(k - 1)
VARIABLES i, sum
Init == i = 0 /\ sum = 0
Step == i < N /\ i' = i + 1 /\ sum' = sum + A[i + 1]
Spec == Init /\ [][Step]_<<i, sum>>
Right == i = N => sum = UpTo(N)
TooMuch == i = N => sum = UpTo(N) + N
THEOREM Fine == Spec => []Right
THEOREM False == Spec => []TooMuch
====
"""

BANK = r"""---- MODULE Bank ----
EXTENDS Integers, FiniteSets, TLAPS
CONSTANTS Account, Start
ASSUME Finite == IsFiniteSet(Account) /\ Start \in [Account -> Nat]
VARIABLE balance
RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})
Move(a, b, n) == n <= balance[a] /\ balance' = [balance EXCEPT ![a] = @ - n, ![b] = @ + n]
Pay(a, n) == n <= balance[a] /\ balance' = [balance EXCEPT ![a] = @ - n]
Init == balance = Start
Spec == Init /\ [][\E a, b \in Account, n \in Nat : a # b /\ Move(a, b, n)]_balance
Leaky == Init /\ [][\E a \in Account, n \in Nat : Pay(a, n)]_balance
Kept == Sum(balance, Account) = Sum(Start, Account)
THEOREM Fine == Spec => []Kept
THEOREM False == Leaky => []Kept
====
"""


@pytest.mark.parametrize("text", [LOOP, BANK], ids=["loop", "bank"])
@pytest.mark.parametrize("name", [pytest.param("Fine", marks=pytest.mark.slow), "False"])
def test_a_lemma_is_found_where_there_is_one(
    text: str, name: str, tmp_path: Path, answers: SqliteCache
) -> None:
    path = tmp_path / f"{text.split()[2]}.tla"
    path.write_text(text, encoding="utf-8")
    proof, proved = found(path, name, answers)
    assert proved == (name == "Fine"), proof
