---- MODULE Far ----
EXTENDS Integers, TLAPS
CONSTANT N
ASSUME A1 == N \in Nat
VARIABLE x
Init == x = 0
Next == x < N /\ x' = x + 1
Spec == Init /\ [][Next]_x
Inv == x \in Nat
LEMMA S == Spec => []Inv
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\ [Next]_x => Inv' BY DEF Inv, Next
<1> QED BY <1>1, <1>2, PTL DEF Spec
Big == x = 5
THEOREM T == Spec /\ <>Big => <>(Big /\ Inv) BY S, PTL
====
