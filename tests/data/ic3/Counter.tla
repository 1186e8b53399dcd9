---- MODULE Counter ----
(* A ticket lock.  Its lemmas order numbers that grow without a bound. *)
EXTENDS Naturals
CONSTANT Client
VARIABLES pc, ticket, issued, serving
TypeOK == /\ pc \in [Client -> {"away", "waiting", "served"}] /\ ticket \in [Client -> Nat]
          /\ issued \in Nat /\ serving \in Nat
Init == pc = [c \in Client |-> "away"] /\ ticket = [c \in Client |-> 0] /\ issued = 0 /\ serving = 0
Draw(c) == /\ pc[c] = "away" /\ pc' = [pc EXCEPT ![c] = "waiting"]
           /\ ticket' = [ticket EXCEPT ![c] = issued] /\ issued' = issued + 1 /\ UNCHANGED serving
Enter(c) == /\ pc[c] = "waiting" /\ pc' = [pc EXCEPT ![c] = "served"]
            /\ ticket[c] = serving
            /\ UNCHANGED <<ticket, issued, serving>>
Leave(c) == /\ pc[c] = "served" /\ pc' = [pc EXCEPT ![c] = "away"]
            /\ serving' = serving + 1 /\ UNCHANGED <<ticket, issued>>
Next == \E c \in Client : Draw(c) \/ Enter(c) \/ Leave(c)
Spec == Init /\ [][Next]_<<pc, ticket, issued, serving>>
Safe == \A c, d \in Client : pc[c] = "served" /\ pc[d] = "served" => c = d
====
