---- MODULE A ----
EXTENDS Naturals, Apalache
CONSTANT N
VARIABLE x
MCN == Guess(1..6)
Init == x = N
Next == x' = x
Spec == Init /\ [][Next]_x
Inv == x < 6
====
