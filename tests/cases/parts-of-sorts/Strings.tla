---- MODULE Strings ----
EXTENDS Integers
Proc == {"a", "b"}
VARIABLES f, who, bad
Init == f = [p \in Proc |-> 0] /\ who \in Proc /\ bad = FALSE
Go == \E p \in Proc : who' = p /\ f' = [f EXCEPT ![p] = 1] /\ UNCHANGED bad
Oops == who = "intruder" /\ bad' = TRUE /\ UNCHANGED <<f, who>>
Next == Go \/ Oops
Spec == Init /\ [][Next]_<<f,who,bad>>
Inv == ~bad
====
