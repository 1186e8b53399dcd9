---- MODULE Words ----
\* An operator with a recursive function over subsets in a LET.
EXTENDS Integers, Sequences, FiniteSets, FiniteSetTheorems, TLAPS
Words(S) == LET w[T \in SUBSET S] == IF T = {} THEN {<<>>}
                                     ELSE UNION {{Append(u, c) : u \in w[T \ {c}]} : c \in T}
            IN w[S]
THEOREM Spelled == ASSUME NEW A, NEW S \in SUBSET A, IsFiniteSet(S), NEW u \in Words(S) PROVE u \in Seq(A)
THEOREM Foreign == ASSUME NEW A, NEW S, IsFiniteSet(S), NEW u \in Words(S) PROVE u \in Seq(A)
====
