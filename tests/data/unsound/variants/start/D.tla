---- MODULE D ----
EXTENDS Integers
VARIABLE x, y
Init == x = 0 /\ y = 0
Next == UNCHANGED <<x,y>>
Ordered == x <= y
Recovered == x \in 0..9 /\ y \in 0..9 /\ Ordered
Inv == x \in 0..3 /\ y \in 0..3 /\ Ordered
====
