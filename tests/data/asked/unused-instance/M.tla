---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME N \in Nat
VARIABLE x
A == INSTANCE Abs
Init == x = 1
Next == x' = N
Spec == Init /\ [][Next]_x
Inv == x \in 1..N
====
