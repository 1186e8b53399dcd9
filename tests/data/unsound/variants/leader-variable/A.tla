---- MODULE A ----
CONSTANTS Correct, Faulty, Leader
Node == Correct \cup Faulty
ASSUME Leader \in Node
VARIABLE got, ldr
Init == got = {} /\ ldr = Leader
Sent == IF ldr \in Faulty THEN {1, 2} ELSE {1}
Next == \E v \in Sent : got' = got \cup {v} /\ UNCHANGED ldr
Spec == Init /\ [][Next]_<<got,ldr>>
Inv == got \subseteq {1} /\ ldr = Leader
====
