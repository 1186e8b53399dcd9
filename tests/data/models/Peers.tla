---- MODULE Peers ----
\* The domain of seen[i] depends on i, so the module's own predicates say the types.
EXTENDS Naturals
CONSTANT Node
VARIABLES clock, seen
TypeOK == /\ clock \in [Node -> Nat]
          /\ seen = [i \in Node |-> seen[i]]
          /\ \A i \in Node : seen[i] \in [Node \ {i} -> Nat]
Init == clock = [i \in Node |-> 0] /\ seen = [i \in Node |-> [j \in Node \ {i} |-> 0]]
Tick(i) == clock' = [clock EXCEPT ![i] = @ + 1] /\ seen' = seen
Look(i, j) == seen' = [seen EXCEPT ![i][j] = clock[j]] /\ clock' = clock
Next == \E i \in Node : Tick(i) \/ \E j \in Node \ {i} : Look(i, j)
Spec == Init /\ [][Next]_<<clock, seen>>
Behind == \A i \in Node : \A j \in Node \ {i} : seen[i][j] <= clock[j]
NeverNext == \A i \in Node : \A j \in Node \ {i} : seen[i][j] # clock[j] + 1
====
