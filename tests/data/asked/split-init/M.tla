---- MODULE M ----
EXTENDS Integers
VARIABLES x, clock
Init == x = 0
InitClock == clock = 0
Next == x' = x + 1 /\ clock' = clock + 1
Spec == Init /\ InitClock /\ [][Next]_<<x, clock>>
Inv == x \in Nat /\ clock = x
====
