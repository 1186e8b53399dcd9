---- MODULE M ----
EXTENDS Integers
CONSTANT Node, Cost(_)
ASSUME \A n \in Node : Cost(n) \in Int
VARIABLE x
Init == x = 0
Next == x < 3 /\ \E n \in Node : x' = x + Cost(n)
Spec == Init /\ [][Next]_x
Inv == x \in Nat
W(n) == 1
====
