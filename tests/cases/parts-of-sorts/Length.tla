---- MODULE Length ----
EXTENDS Integers, Sequences
VARIABLES q, bad
Init == q = <<>> /\ bad = FALSE
Put == Len(q) < 1 /\ q' = Append(q, 0) /\ UNCHANGED bad
Oops == Len(q) = 2 /\ bad' = TRUE /\ UNCHANGED q
Next == Put \/ Oops
Spec == Init /\ [][Next]_<<q,bad>>
TypeOK == q \in UNION {[1..k -> {0}] : k \in 0..1} /\ bad \in BOOLEAN
Inv == ~bad
====
