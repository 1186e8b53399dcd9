---- MODULE Queues ----
\* The elements of a queue after Append and Tail, without a lemma and without a witness.
EXTENDS Integers, Sequences, TLAPS
CONSTANTS P, M
Range(f) == {f[x] : x \in DOMAIN f}
Typed(q) == DOMAIN q = P /\ \A p \in P : q[p] \in [P -> Seq(M)]
USE DEF Range, Typed
THEOREM Qu01 == ASSUME NEW s \in Seq(M), NEW m PROVE Range(Append(s, m)) = Range(s) \cup {m} OBVIOUS
THEOREM Qu02 == ASSUME NEW s \in Seq(M), s # <<>> PROVE Range(s) = Range(Tail(s)) \cup {Head(s)} OBVIOUS
THEOREM Qu03 == ASSUME NEW s \in Seq(M), s # <<>> PROVE Range(Append(Tail(s), Head(s))) = Range(s) OBVIOUS
THEOREM Qu04 == ASSUME NEW s \in Seq(M), s # <<>>, \A i, j \in 1..Len(s) : s[i] = s[j] => i = j
                PROVE Head(s) \notin Range(Tail(s)) OBVIOUS
THEOREM Qu05 == ASSUME NEW s \in Seq(M), NEW m, s # <<>>, m # Head(s)
                PROVE (IF m \in Range(Tail(s)) THEN 1 ELSE 0) = (IF m \in Range(s) THEN 1 ELSE 0) OBVIOUS
THEOREM Qu06 == ASSUME NEW q, Typed(q), NEW a \in P, NEW b \in P, NEW m, q[a][b] # <<>>, m # Head(q[a][b])
                PROVE [x \in P |-> [y \in P |-> m \in Range([q EXCEPT ![a][b] = Tail(@)][x][y])]]
                      = [x \in P |-> [y \in P |-> m \in Range(q[x][y])]] OBVIOUS
THEOREM Qu07 == ASSUME NEW q \in [P -> Seq(M)], NEW a \in P, NEW b \in P, NEW m, q[a] # <<>>, m # Head(q[a]),
                       \E i \in 1..Len(q[b]) : q[b][i] = m
                PROVE LET r == [q EXCEPT ![a] = Tail(@)] IN \E i \in 1..Len(r[b]) : r[b][i] = m OBVIOUS
THEOREM Qu08 == ASSUME NEW s \in Seq(M), NEW m, NEW c, \E i \in 1..Len(s) : s[i] = m, m # s[1]
                PROVE LET r == IF c THEN Tail(s) ELSE s IN \E i \in 1..Len(r) : r[i] = m OBVIOUS
====
