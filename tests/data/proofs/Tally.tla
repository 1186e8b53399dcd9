---- MODULE Tally ----
\* A product over a subset of which no fact says that it is finite.
EXTENDS Integers, FiniteSets, FiniteSetTheorems, TLAPS
CONSTANTS N, Keys
ASSUME Size == N \in Nat
Node == 1 .. N
Prod(f, S) == LET part[T \in SUBSET S] == IF T = {} THEN 1
                                          ELSE LET e == CHOOSE e \in T : TRUE IN f[e] * part[T \ {e}]
              IN part[S]
LEMMA None == ASSUME NEW f PROVE Prod(f, {}) = 1
LEMMA One == ASSUME NEW D, NEW f \in [D -> Int], NEW S \in SUBSET D, IsFiniteSet(S), NEW e \in D, f[e] = 1
             PROVE  Prod(f, S \cup {e}) = Prod(f, S)
THEOREM Ones == ASSUME NEW f \in [Node -> Int], NEW S \in SUBSET Node, \A i \in S : f[i] = 1 PROVE Prod(f, S) = 1
THEOREM Any == ASSUME NEW f \in [Keys -> Int], NEW S \in SUBSET Keys, \A i \in S : f[i] = 1 PROVE Prod(f, S) = 1
====
