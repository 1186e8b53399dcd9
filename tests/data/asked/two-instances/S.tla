---- MODULE S ----
EXTENDS Integers
CONSTANT K
VARIABLE x
C == INSTANCE Core
H == INSTANCE Helper
Init == C!Init
Next == C!Next
Spec == Init /\ [][Next]_x
Inv == x \in Nat /\ x > 5
====
