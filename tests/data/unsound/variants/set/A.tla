---- MODULE A ----
EXTENDS Naturals
CONSTANTS Level, Modes
VARIABLE x
Retries == 1
MCLevel == 1
MCModes == {1}
Init == x = 0
Next == x' = IF Level = 2 \/ Retries = 2 \/ 2 \in Modes THEN 1 ELSE 0
Spec == Init /\ [][Next]_x
Inv == x = 0
Two == 2
====
