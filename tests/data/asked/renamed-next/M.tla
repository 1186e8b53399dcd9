---- MODULE M ----
EXTENDS Integers
VARIABLES x, y
Init == x = 0
Step == x' = x + y /\ y' = y
Spec == Init /\ [][Step]_<<x,y>>
Inv == x \in Nat /\ y \in Nat
IndInit == Inv
====
