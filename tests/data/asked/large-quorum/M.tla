---- MODULE M ----
EXTENDS Integers, FiniteSets, TLAPS
CONSTANT Node, F
ASSUME IsFiniteSet(Node) /\ F \in Nat /\ F > 1
VARIABLES q
Init == q \in {s \in SUBSET Node : Cardinality(s) > 3 * F}
Next == \E n \in Node : q' = q \cup {n}
Spec == Init /\ [][Next]_q
Inv == q \subseteq Node
THEOREM Safe == Spec => []Inv
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\ [Next]_q => Inv' BY DEF Inv, Next
<1> QED BY <1>1, <1>2, PTL DEF Spec
====
