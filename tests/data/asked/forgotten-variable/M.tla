---- MODULE M ----
EXTENDS Integers
VARIABLE x, y
Init == x = 0
Next == x' = x /\ y' = y
Inv == x = 0 /\ y = 0
IndInit == x \in 0..1 /\ y \in 0..1 /\ Inv
====
