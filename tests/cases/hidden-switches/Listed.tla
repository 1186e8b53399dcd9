---- MODULE Listed ----
EXTENDS Integers
CONSTANTS Mode
ASSUME Mode = "safe" \/ Mode = "fast"
VARIABLES x, cfg
Init == x = 0 /\ cfg = Mode
Next == x' = (IF cfg = "fast" THEN 9 ELSE 1 - x) /\ UNCHANGED cfg
Spec == Init /\ [][Next]_<<x, cfg>>
Inv == x \in {0, 1}
====
