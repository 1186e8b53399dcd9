---- MODULE EmptyDomain ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES n, f
Init == n = 0 /\ f = <<>>
Next == n < 700 /\ n' = n + 1 /\ f' = f
Cap == [i \in 0..650 |-> {1}]
Inv == f \in [1..Len(f) -> Cap[n]]
====
