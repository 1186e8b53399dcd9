---- MODULE Subscript ----
EXTENDS Integers
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x' = 1 - x /\ y' = 1 - y
Spec == Init /\ [][Next]_x
Inv == x \in 0..1 /\ y \in 0..1
====
