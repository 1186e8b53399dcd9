---- MODULE Slots ----
\* Readers copy an array in a loop, so no finite number of steps backwards gives the lemma.
EXTENDS Naturals
CONSTANTS Readers, N, Values, Limit
ASSUME N \in Nat \ {0}
VARIABLES version, data, w, pc, seen, at, copy
Init == /\ version = 0 /\ data \in [1..N -> Values] /\ w = 0
        /\ pc = [r \in Readers |-> "idle"] /\ seen = [r \in Readers |-> 0]
        /\ at = [r \in Readers |-> 1] /\ copy = [r \in Readers |-> data]
Open == w = 0 /\ version < Limit /\ version' = version + 1 /\ w' = 1 /\ UNCHANGED data
Put == w \in 1..N /\ (\E v \in Values : data' = [data EXCEPT ![w] = v]) /\ w' = w + 1 /\ UNCHANGED version
Close == w = N + 1 /\ w' = 0 /\ version' = version + 1 /\ UNCHANGED data
Begin(r) == /\ pc[r] \in {"idle", "ok"} /\ pc' = [pc EXCEPT ![r] = "read"]
            /\ seen' = [seen EXCEPT ![r] = version] /\ at' = [at EXCEPT ![r] = 1] /\ UNCHANGED copy
Get(r) == /\ pc[r] = "read" /\ at[r] <= N /\ copy' = [copy EXCEPT ![r][at[r]] = data[at[r]]]
          /\ at' = [at EXCEPT ![r] = @ + 1] /\ UNCHANGED <<pc, seen>>
Check(r) == /\ pc[r] = "read" /\ at[r] > N /\ UNCHANGED <<seen, at, copy>>
            /\ pc' = [pc EXCEPT ![r] = IF seen[r] = version /\ version % 2 = 0 THEN "ok" ELSE "idle"]
Next == \/ (Open \/ Put \/ Close) /\ UNCHANGED <<pc, seen, at, copy>>
        \/ \E r \in Readers : (Begin(r) \/ Get(r) \/ Check(r)) /\ UNCHANGED <<version, data, w>>
Spec == Init /\ [][Next]_<<version, data, w, pc, seen, at, copy>>
Inv == \A r \in Readers : pc[r] = "ok" /\ seen[r] = version => \A i \in 1..N : copy[r][i] = data[i]
====
