---- MODULE Pooled ----
EXTENDS Integers, TLAPS
VARIABLES x, y
vars == <<x, y>>
Init == x = 0 /\ y = 0
Inc == x < 3 /\ x' = x + 1 /\ y' = y
Next == Inc
Spec == Init /\ [][Next]_vars
A == x \in Nat
B == y \in Nat
THEOREM AStep == A /\ [Next]_vars => A' BY DEF A, Next, Inc, vars
THEOREM BStep == B /\ [Next]_vars => B' BY DEF B, Next, Inc, vars
THEOREM Safe == Spec => [](A /\ B)
<1>1. Init => A /\ B BY DEF Init, A, B
<1> QED BY <1>1, AStep, BStep, PTL DEF Spec
====
