---- MODULE M ----
EXTENDS Integers
VARIABLES pending, p
Init == pending = {1,2,3}
Next == \E i \in pending : pending' = pending \ {i}
PInit == Init /\ p \in pending
PNext == Next /\ UNCHANGED p
PSpec == PInit /\ [][PNext]_<<pending,p>>
Inv == pending \subseteq 1..3 /\ p \in 1..3
====
