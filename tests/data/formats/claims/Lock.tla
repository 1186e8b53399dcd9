---- MODULE Lock ----
CONSTANT Node
VARIABLES free, inside
vars == <<free, inside>>
Init == free = TRUE /\ inside = {}
Enter(n) == free /\ free' = FALSE /\ inside' = inside \cup {n}
Leave(n) == n \in inside /\ free' = TRUE /\ inside' = inside \ {n}
Next == \E n \in Node : Enter(n) \/ Leave(n)
Spec == Init /\ [][Next]_vars
TypeOK == free \in BOOLEAN /\ inside \subseteq Node
Mutex == \A a, b \in inside : a = b
Empty == free => inside = {}
====
