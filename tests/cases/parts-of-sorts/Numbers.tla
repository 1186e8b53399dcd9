---- MODULE Numbers ----
EXTENDS Integers
Slot == 0..1
VARIABLES f, n
Init == f = [i \in Slot |-> FALSE] /\ n = 0
Go == \E i \in Slot : n' = i /\ f' = [f EXCEPT ![i] = TRUE]
Jump == n = 4 /\ n' = 9 /\ UNCHANGED f
Next == Go \/ Jump
Spec == Init /\ [][Next]_<<f,n>>
Inv == n # 9
====
