---- MODULE UncitedLemmas ----
\* The true twins of invalid/UncitedLemmas.tla.
EXTENDS Integers, Sequences, FiniteSets, TLAPS
CONSTANTS S, T, a, n
VARIABLES x, y
Same(e) == e' = e
Is(e) == x = e

THEOREM Size01 == IsFiniteSet(S) => Cardinality(S \cup {a}) >= Cardinality(S) OBVIOUS
THEOREM Size04 == a \in Int /\ n \in Int /\ a <= n => Cardinality(a .. n) = (n - a) + 1 OBVIOUS
THEOREM Size07 == IsFiniteSet(S) => Cardinality({i \in S : i <= x'}) <= Cardinality(S) OBVIOUS
THEOREM Size08 == ASSUME IsFiniteSet(S), x \notin S, \A i : Same(i)
       PROVE Cardinality({i \in S \cup {x} : Same(i)}) = Cardinality({i \in S : Same(i)}) + 1 OBVIOUS
THEOREM Size10 == ASSUME IsFiniteSet(S), \A i, j \in S : x'[i] = x'[j] => i = j
       PROVE Cardinality({x'[i] : i \in S}) = Cardinality(S) OBVIOUS
THEOREM Least01 == ASSUME S \subseteq Nat, S # {} PROVE (CHOOSE i \in S : \A j \in S : i <= j) \in S OBVIOUS
THEOREM Least03 == ASSUME S # {}, \A i \in S : x'[i] \in Nat
       PROVE (CHOOSE i \in S : \A j \in S : x'[i] <= x'[j]) \in S OBVIOUS
THEOREM Power01 == n \in Nat /\ n > 0 => 2 ^ (n + 1) = 2 * 2 ^ n OBVIOUS
====
