---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME N \in Nat
VARIABLES x, h
H == INSTANCE H
Init == H!Init /\ h = 0
Next == H!Next /\ h' = h + 1
Spec == Init /\ [][Next]_<<x,h>>
Inv == x \in Nat /\ x < N /\ h \in Nat
====
