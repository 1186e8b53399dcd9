---- MODULE Parity ----
EXTENDS Integers
VARIABLES x, bad
Init == x = 0 /\ bad = FALSE
Next == x' = x + 6 /\ bad' = (x = 1000001)
Spec == Init /\ [][Next]_<<x, bad>>
TypeOK == x \in Int /\ bad \in BOOLEAN
Even == \E k \in Int : x = 2 * k
Good == ~bad
====
