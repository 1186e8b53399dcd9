---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME N \in Nat
VARIABLES x
A == INSTANCE Abs
Init == x = 0
Next == A!Set(x, A!Max(x, N - 1))
Spec == Init /\ [][Next]_x
Inv == x \in Nat /\ x < N
====
