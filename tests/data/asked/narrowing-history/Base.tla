---- MODULE Base ----
EXTENDS Integers
VARIABLE x
Init == x \in {0,5}
Next == x' = x
Spec == Init /\ [][Next]_x
Inv == x = 0
====
