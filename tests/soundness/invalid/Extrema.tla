---- MODULE Extrema ----
\* A set of numbers has a least or greatest element only if it is not empty and bounded.
EXTENDS Integers, FiniteSets, TLAPS

CONSTANT R
Min(S) == CHOOSE x \in S : \A y \in S : x <= y
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
Strict(S) == CHOOSE x \in S : \A y \in S : x < y
Newest(M) == CHOOSE m \in M : \A n \in M : n.bal <= m.bal
Other(S, T) == CHOOSE x \in S : \A y \in T : x <= y
\* S may be empty
THEOREM Ex01 == ASSUME NEW S \in SUBSET Nat PROVE Min(S) \in S BY DEF Min
THEOREM Ex02 == ASSUME NEW S, IsFiniteSet(S), S \subseteq Int PROVE Max(S) \in S BY DEF Max
\* Int has no least element, Nat no greatest one
THEOREM Ex03 == ASSUME NEW S \in SUBSET Int, S # {} PROVE Min(S) \in S BY DEF Min
THEOREM Ex04 == ASSUME NEW S \in SUBSET Nat, S # {} PROVE Max(S) \in S BY DEF Max
THEOREM Ex05 == Max(Nat) \in Nat BY DEF Max
THEOREM Ex06 == Min(Int) \in Int BY DEF Min
\* elements that are no numbers
THEOREM Ex07 == ASSUME NEW S, S # {}, IsFiniteSet(S) PROVE Max(S) \in S BY DEF Max
\* nothing is smaller than itself
THEOREM Ex08 == ASSUME NEW S \in SUBSET Nat, S # {} PROVE Strict(S) \in S BY DEF Strict
\* two messages may have the same ballot
THEOREM Ex09 == ASSUME NEW M \in SUBSET [bal : Nat, val : R], M # {}, IsFiniteSet(M), NEW m \in M, \A n \in M : n.bal <= m.bal
  PROVE Newest(M) = m BY DEF Newest
\* the bounds of another set
THEOREM Ex10 == ASSUME NEW S \in SUBSET Nat, NEW T \in SUBSET Nat, S # {} PROVE Other(S, T) \in S BY DEF Other
\* the least element of an infinite set of pairs is not their greatest
THEOREM Ex11 == ASSUME NEW M \in SUBSET [bal : Nat, val : R], M # {} PROVE Newest(M) \in M BY DEF Newest
THEOREM Ex12 == ASSUME NEW S \in SUBSET Nat, S # {} PROVE Min(S) = 0 BY DEF Min
\* a part of an interval is finite, but it may be empty, and an infinite set beside it stays infinite
THEOREM Ex13 == ASSUME NEW n \in Nat PROVE Max({i \in 1..n : i \in R}) \in 1..n BY DEF Max
THEOREM Ex14 == ASSUME NEW n \in Nat PROVE Max((0..n) \cup Nat) \in Nat BY DEF Max
THEOREM Ex15 == ASSUME NEW n \in Nat PROVE Min({i \in Int : i <= n}) \in Int BY DEF Min
====
