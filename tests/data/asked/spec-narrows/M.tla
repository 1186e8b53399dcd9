---- MODULE M ----
EXTENDS Integers
VARIABLE x
Init == x \in {0, -5}
Next == x' = x + 1
Spec == Init /\ x = 0 /\ [][Next]_x
Inv == x \in Nat
IndInit == Inv
====
