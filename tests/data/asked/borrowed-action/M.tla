---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME N \in Nat
VARIABLE x
H == INSTANCE H
Init == x = 0
Inc == x + 1 < N /\ x' = x + 1
Next == Inc \/ H!Reset
Spec == Init /\ [][Next]_x
Inv == x \in Nat /\ x < N
====
