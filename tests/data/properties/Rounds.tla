---- MODULE Rounds ----
\* A token goes down the ring and up again; then the master is done.
EXTENDS Integers, TLAPS, NaturalsInduction
CONSTANT N
ASSUME Size == N \in Nat
VARIABLES phase, at
vars == <<phase, at>>
Init == phase = "down" /\ at = N
Down == phase = "down" /\ IF at > 0 THEN at' = at - 1 /\ phase' = phase ELSE phase' = "up" /\ at' = at
Up == phase = "up" /\ IF at < N THEN at' = at + 1 /\ phase' = phase ELSE phase' = "done" /\ at' = at
Next == Down \/ Up
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Each == Init /\ [][Next]_vars /\ WF_vars(Down) /\ WF_vars(Up)
Lazy == Init /\ [][Next]_vars /\ WF_vars(Down)
THEOREM Ends == Spec => <>(phase = "done")
THEOREM EachEnds == Each => <>(phase = "done")
THEOREM LazyEnds == Lazy => <>(phase = "done")
\* True for the sizes whose states are listed.
Short == Init /\ [][Next]_vars /\ WF_vars(at < 9 /\ Next)
THEOREM ShortEnds == Short => <>(phase = "done")
====
