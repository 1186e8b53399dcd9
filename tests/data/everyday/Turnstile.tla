---- MODULE Turnstile ----
CONSTANT Proc
VARIABLES pc, holder
None == CHOOSE v : v \notin Proc
Init == pc = [p \in Proc |-> "idle"] /\ holder = None
Ask(p) == pc[p] = "idle" /\ pc' = [pc EXCEPT ![p] = "wait"] /\ UNCHANGED holder
Enter(p) == pc[p] = "wait" /\ holder = None /\ holder' = p /\ pc' = [pc EXCEPT ![p] = "in"]
Leave(p) == pc[p] = "in" /\ holder' = None /\ pc' = [pc EXCEPT ![p] = "idle"]
Next == \E p \in Proc : Ask(p) \/ Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_<<pc, holder>>
NeverStuck == ENABLED Next
====
