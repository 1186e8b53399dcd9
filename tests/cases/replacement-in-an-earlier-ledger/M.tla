---- MODULE M ----
EXTENDS Integers
CONSTANT N
VARIABLE x
Step == 0
Real == 1
Init == x = 0
Next == x' = IF x < N THEN x + Step ELSE 0
Spec == Init /\ [][Next]_x
Ty == x \in 0..N
====
