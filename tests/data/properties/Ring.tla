---- MODULE Ring ----
EXTENDS Integers, TLAPS, NaturalsInduction
CONSTANT N
ASSUME Size == N \in Nat /\ N > 0
VARIABLE token
Pass(p) == token = p /\ token' = IF p = N THEN 1 ELSE p + 1
Init == token = 1
Next == \E p \in 1..N : Pass(p)
Spec == Init /\ [][Next]_token /\ WF_token(Next)
Each == Init /\ [][Next]_token /\ \A p \in 1..N : WF_token(Pass(p))
THEOREM Turn == Spec => \A i \in 1..N : []<>(token = i)
THEOREM EachTurn == Each => []<>(token = N)
THEOREM Stuck == Init /\ [][Next]_token /\ WF_token(Pass(1)) => []<>(token = N)
====
