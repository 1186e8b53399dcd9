---- MODULE M ----
EXTENDS Integers, Vars
VARIABLES x
Init == x = 0
Next == x' = x + y /\ y' = y
Spec == Init /\ [][Next]_<<x,y>>
Inv == x \in Nat /\ y \in Nat
IndInit == Inv
====
