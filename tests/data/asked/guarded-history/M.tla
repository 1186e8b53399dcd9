---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME N \in Nat
VARIABLES x, h
Init == x = 0
Next == x' = IF x + 1 < N THEN x + 1 ELSE 0
HInit == Init /\ h = 0 /\ N > 0
HNext == Next /\ h' = x
Inv == x \in Nat /\ x < N
====
