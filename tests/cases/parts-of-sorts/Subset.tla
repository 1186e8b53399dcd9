---- MODULE Subset ----
EXTENDS Integers
CONSTANTS Node, Good
ASSUME Good \subseteq Node
VARIABLES x, bad
Init == x \in Good /\ bad = FALSE
Go == x' \in Good /\ UNCHANGED bad
Oops == x \in Node \ Good /\ bad' = TRUE /\ UNCHANGED x
Next == Go \/ Oops
Spec == Init /\ [][Next]_<<x,bad>>
Inv == ~bad
====
