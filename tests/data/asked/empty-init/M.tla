---- MODULE M ----
EXTENDS Integers, FiniteSets
CONSTANT Node
ASSUME IsFiniteSet(Node)
VARIABLE up, down, x
Init == /\ up \in SUBSET Node /\ down \in SUBSET Node /\ up \cap down = {} /\ x = 0
        /\ 2 * Cardinality(up) > Cardinality(Node) /\ 2 * Cardinality(down) > Cardinality(Node)
Next == x' = x + 1 /\ UNCHANGED <<up, down>>
Spec == Init /\ [][Next]_<<up, down, x>>
Inv == x \in Nat /\ up \in SUBSET Node /\ down \in SUBSET Node
====
