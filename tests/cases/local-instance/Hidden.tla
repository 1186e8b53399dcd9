---- MODULE Hidden ----
EXTENDS Naturals
VARIABLES a, b
LOCAL Secret == b >= 0
Init == a = 0 /\ b = 0
Next == a' = a + 1 /\ b' = b + a
Spec == Init /\ [][Next]_<<a, b>>
TypeOK == a \in Nat /\ b \in Nat
Above == b + 1 > 0
Inv == TypeOK /\ Secret /\ Above
====
