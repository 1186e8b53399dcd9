---- MODULE A ----
CONSTANTS Correct, Faulty, Leader
Node == Correct \cup Faulty
ASSUME Leader \in Node
VARIABLE got
Init == got = {}
Send(n) == n = Leader /\ got' = got \cup {1}
Lie(n) == n = Leader /\ got' = got \cup {2}
Next == (\E n \in Correct : Send(n)) \/ (\E n \in Faulty : Lie(n))
Spec == Init /\ [][Next]_got
Inv == got \subseteq {1}
====
