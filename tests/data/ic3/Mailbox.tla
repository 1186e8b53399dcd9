---- MODULE Mailbox ----
(* Stairway, with letters that bear the time.  The model lists only the early states. *)
EXTENDS Naturals, Sequences
CONSTANT Switch
VARIABLES up, lit, clock, box
Letter(time) == [kind |-> "letter", time |-> time]
TypeOK == up \subseteq Switch /\ lit \in BOOLEAN /\ clock \in Nat /\ box \in Seq({Letter(t) : t \in Nat})
Init == up = {} /\ lit = FALSE /\ clock = 0 /\ box = <<>>
Post == box = <<>> /\ box' = Append(box, Letter(clock)) /\ clock' = clock + 1 /\ UNCHANGED <<up, lit>>
Toggle(s) == /\ box # <<>>
             /\ up' = IF s \in up THEN up \ {s} ELSE up \cup {s}
             /\ lit' = IF Head(box).time < clock THEN ~lit ELSE lit
             /\ box' = Tail(box)
             /\ UNCHANGED clock
Next == Post \/ \E s \in Switch : Toggle(s)
Spec == Init /\ [][Next]_<<up, lit, clock, box>>
Safe == up = {} => ~lit
Early == clock < 3
Short == Len(box) <= 2
====
