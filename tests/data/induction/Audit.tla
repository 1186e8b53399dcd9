---- MODULE Audit ----
\* A sum over a moving range: the auditor adds up the tills, while money moves among those ahead.
EXTENDS Integers, FiniteSetsExt
CONSTANTS N, Float
ASSUME N \in Nat /\ Float \in Nat
VARIABLES till, at, seen
Cash(f, S) == FoldSet(LAMBDA t, sum : sum + f[t], 0, S)
Init == till \in [1 .. N -> 0 .. Float] /\ Cash(till, 1 .. N) = Float /\ at = 0 /\ seen = 0
Move(a, b) == /\ a > at /\ b > at /\ a # b /\ till[a] > 0
              /\ till' = [till EXCEPT ![a] = @ - 1, ![b] = @ + 1] /\ UNCHANGED <<at, seen>>
Count == at < N /\ at' = at + 1 /\ seen' = seen + till[at + 1] /\ UNCHANGED till
Next == Count \/ \E a, b \in 1 .. N : Move(a, b)
TypeOK == till \in [1 .. N -> Nat] /\ at \in 0 .. N /\ seen \in Nat
Whole == Cash(till, 1 .. N) = Float
Partial == seen = Cash(till, 1 .. at)
Sane == seen <= Float
IndInv == TypeOK /\ Whole /\ Partial /\ Sane
====
