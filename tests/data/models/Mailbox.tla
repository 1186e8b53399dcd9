---- MODULE Mailbox ----
\* The type of a box depends on the control state, and None is a value outside a set.
CONSTANTS Client, Item
VARIABLES pc, box, last
None == CHOOSE v : v \notin Item
TypeOK == /\ pc \in [Client -> {"idle", "asked"}]
          /\ box \in [Client -> [item : Item] \cup {None}]
          /\ last \in Item \cup {None}
Init == pc = [c \in Client |-> "idle"] /\ box = [c \in Client |-> None] /\ last = None
Ask(c, i) == pc' = [pc EXCEPT ![c] = "asked"] /\ box' = [box EXCEPT ![c] = [item |-> i]] /\ last' = last
Serve(c) == /\ pc[c] = "asked" /\ last' = box[c].item
            /\ pc' = [pc EXCEPT ![c] = "idle"] /\ box' = [box EXCEPT ![c] = None]
Next == \E c \in Client : Serve(c) \/ \E i \in Item : Ask(c, i)
Spec == Init /\ [][Next]_<<pc, box, last>>
====
