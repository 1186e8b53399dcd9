---- MODULE M ----
EXTENDS Integers, FiniteSets, TLAPS
CONSTANT N
ASSUME A == N \in Nat
VARIABLE on
Init == on \in [1..N -> BOOLEAN] /\ Cardinality({i \in 1..N : on[i]}) = 80
Next == \E i \in 1..N : on' = [on EXCEPT ![i] = FALSE]
Spec == Init /\ [][Next]_on
Inv == on \in [1..N -> BOOLEAN]
THEOREM T == Spec => []Inv
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\ [Next]_on => Inv' BY DEF Next, Inv
<1> QED BY <1>1, <1>2, PTL DEF Spec
====
