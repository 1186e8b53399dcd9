---- MODULE Owner ----
CONSTANT Proc
VARIABLE inside
Init == inside = {}
Enter(p) == inside = {} /\ inside' = {p}
Leave == inside # {} /\ inside' = {}
Next == Leave \/ \E p \in Proc : Enter(p)
Spec == Init /\ [][Next]_inside
Fair == Spec /\ WF_inside(Leave)
====
