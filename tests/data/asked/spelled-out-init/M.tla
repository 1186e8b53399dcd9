---- MODULE M ----
EXTENDS Integers, TLAPS
CONSTANT N
ASSUME A == N \in Nat /\ N > 5
VARIABLE x
Init == x \in 0..N /\ x > N
Next == x' = x
Spec == Init /\ [][Next]_x
Inv == x \in Nat
THEOREM T == Init /\ [][Next]_x => []Inv
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\ [Next]_x => Inv' BY DEF Next, Inv
<1> QED BY <1>1, <1>2, PTL
====
