---- MODULE Locking ----
EXTENDS TLAPS
CONSTANT Proc
VARIABLES inside, granted, free
vars == <<inside, granted, free>>
Init == inside = {} /\ granted = {} /\ free = TRUE
Grant(p) == free /\ free' = FALSE /\ granted' = granted \cup {p} /\ inside' = inside
Enter(p) == p \in granted /\ granted' = granted \ {p} /\ inside' = inside \cup {p} /\ free' = free
Leave == \E p \in inside : inside' = inside \ {p} /\ free' = TRUE /\ granted' = granted
Next == Leave \/ \E p \in Proc : Grant(p) \/ Enter(p)
Spec == Init /\ [][Next]_vars
Fair == Spec /\ WF_vars(Leave)
O == INSTANCE Owner
THEOREM RefinesFairly == Fair => O!Fair
THEOREM Careless == Init /\ [][Next \/ (free' = TRUE /\ UNCHANGED <<inside, granted>>)]_vars => O!Spec
THEOREM Unfair == Spec => O!Fair
====
