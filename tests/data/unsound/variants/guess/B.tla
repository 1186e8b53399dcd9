---- MODULE B ----
EXTENDS Naturals, Apalache
CONSTANT Pick(_)
VARIABLE x
Init == x = Pick(1..6)
Next == x' = x
Spec == Init /\ [][Next]_x
Inv == x < 6
====
