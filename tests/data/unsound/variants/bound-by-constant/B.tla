---- MODULE B ----
EXTENDS Naturals
CONSTANTS Jobs, Max
VARIABLE todo
Init == todo = Jobs
Next == \E j \in todo : todo' = todo \ {j}
Spec == Init /\ [][Next]_todo
TypeOK == todo \subseteq 1..Max
====
