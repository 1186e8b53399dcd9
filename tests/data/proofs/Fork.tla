---- MODULE Fork ----
EXTENDS Integers, TLAPS
VARIABLES x, done
vars == <<x, done>>
Init == x \in Int /\ done = FALSE
Low == x < 0 /\ done' = TRUE /\ x' = x
High == x >= 0 /\ done' = TRUE /\ x' = x
Spec == Init /\ [][Low \/ High]_vars /\ WF_vars(Low) /\ WF_vars(High)
THEOREM Either == Spec => (done = FALSE ~> done = TRUE)
====
