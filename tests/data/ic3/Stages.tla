---- MODULE Stages ----
(* A critical section of several labels. *)
CONSTANT Proc
VARIABLES pc, locked
TypeOK == pc \in [Proc -> {"add", "idle", "leave", "read", "wait", "write"}] /\ locked \in BOOLEAN
Init == pc = [p \in Proc |-> "idle"] /\ locked = FALSE
Go(p, to) == pc' = [pc EXCEPT ![p] = to]
Step(p) == \/ pc[p] = "idle" /\ Go(p, "wait") /\ UNCHANGED locked
           \/ pc[p] = "wait" /\ ~locked /\ Go(p, "read") /\ locked' = TRUE
           \/ pc[p] = "read" /\ Go(p, "add") /\ UNCHANGED locked
           \/ pc[p] = "add" /\ Go(p, "write") /\ UNCHANGED locked
           \/ pc[p] = "write" /\ Go(p, "leave") /\ UNCHANGED locked
           \/ pc[p] = "leave" /\ Go(p, "idle") /\ locked' = FALSE
Next == \E p \in Proc : Step(p)
Spec == Init /\ [][Next]_<<pc, locked>>
Safe == \A p, q \in Proc : pc[p] = "write" /\ pc[q] = "write" => p = q
====
