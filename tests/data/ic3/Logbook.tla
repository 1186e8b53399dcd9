---- MODULE Logbook ----
(* Stairway, with a lamp that flickers in its old age.  No search gets that far. *)
EXTENDS Naturals
CONSTANT Switch
VARIABLES up, lit, age
TypeOK == up \subseteq Switch /\ lit \in BOOLEAN /\ age \in Nat
Init == up = {} /\ lit = FALSE /\ age = 0
Raise(s) == s \notin up /\ up' = up \cup {s} /\ lit' = ~lit /\ age' = age + 1
Lower(s) == s \in up /\ up' = up \ {s} /\ lit' = ~lit /\ age' = age
Flicker == age >= 100000 /\ up # {} /\ lit' = ~lit /\ UNCHANGED <<up, age>>
Next == (\E s \in Switch : Raise(s) \/ Lower(s)) \/ Flicker
Spec == Init /\ [][Next]_<<up, lit, age>>
Safe == up = {} => ~lit
Young == age < 100000
Old == age <= 100000
Honest == lit' # lit => up' # up
====
