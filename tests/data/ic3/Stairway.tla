---- MODULE Stairway ----
(* Each switch toggles one lamp.  No clause states that for all numbers of switches. *)
CONSTANT Switch
VARIABLES up, lit
TypeOK == up \subseteq Switch /\ lit \in BOOLEAN
Init == up = {} /\ lit = FALSE
Raise(s) == s \notin up /\ up' = up \cup {s} /\ lit' = ~lit
Lower(s) == s \in up /\ up' = up \ {s} /\ lit' = ~lit
Next == \E s \in Switch : Raise(s) \/ Lower(s)
Spec == Init /\ [][Next]_<<up, lit>>
Safe == up = {} => ~lit
====
