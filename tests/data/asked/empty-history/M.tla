---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME N \in Nat
VARIABLES x, h
Init == x = 0
Next == x' = IF x + 1 < N THEN x + 1 ELSE 0
HInit == Init /\ h \in 1..N
HNext == Next /\ h' = h
Inv == x \in Nat /\ x < N
====
