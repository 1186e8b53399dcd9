---- MODULE C ----
EXTENDS Naturals, Apalache
VARIABLE x
Init == x = 1
Next == x' = x
Spec == Init /\ [][Next]_x
Inv == x < 6
MCInit == x = Guess(1..6)
====
