---- MODULE Minutes ----
(* An hour has N + 1 minutes. *)
EXTENDS Naturals
CONSTANT N
VARIABLES minute, past
vars == <<minute, past>>
Init == minute = 0 /\ past = 0
Next == IF minute < N THEN minute' = minute + 1 /\ past' = past ELSE minute' = 0 /\ past' = past + 1
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Hours == INSTANCE Clock WITH hour <- past
Refines == Hours!Spec
Early == past <= 2
Bounded == [][past' <= 20]_vars
Short == [][minute' < 50]_vars
====
