---- MODULE M ----
EXTENDS Integers
CONSTANT Mode
ASSUME Mode # "off"
VARIABLE x
Init == x = 0
Next == IF Mode = "safe" THEN x' = 1 ELSE x' = -1
Spec == Init /\ [][Next]_x
Inv == x \in Nat
====
