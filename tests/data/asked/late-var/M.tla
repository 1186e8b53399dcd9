---- MODULE M ----
EXTENDS Integers
VARIABLE x
Init == x = 0
VARIABLE y
Next == x' = x + y /\ y' = y
Spec == Init /\ [][Next]_<<x,y>>
Inv == x \in Nat /\ y \in Nat
IndInit == Inv
====
