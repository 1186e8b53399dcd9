---- MODULE Restricted ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 6
Spec == Init /\ [][Next]_x /\ [](x < 3)
Inv == x \in 0..3
====
