---- MODULE Queues ----
\* Quantifiers over the indices of a changed queue are split and shifted. No index may be lost or added.
EXTENDS Integers, Sequences, TLAPS
CONSTANTS P, M
Range(f) == {f[x] : x \in DOMAIN f}
Typed(q) == DOMAIN q = P /\ \A p \in P : q[p] \in [P -> Seq(M)]
USE DEF Range, Typed
THEOREM Qu01 == ASSUME NEW s \in Seq(M), NEW m PROVE Range(Append(s, m)) = Range(s) OBVIOUS
THEOREM Qu02 == ASSUME NEW s \in Seq(M), NEW m PROVE Range(Append(s, m)) = {m} OBVIOUS
THEOREM Qu03 == ASSUME NEW s \in Seq(M), s # <<>> PROVE Range(Tail(s)) = Range(s) OBVIOUS
\* the head may occur twice
THEOREM Qu04 == ASSUME NEW s \in Seq(M), s # <<>> PROVE Head(s) \notin Range(Tail(s)) OBVIOUS
\* the queue may be empty
THEOREM Qu05 == ASSUME NEW s \in Seq(M) PROVE Range(s) = Range(Tail(s)) \cup {Head(s)} OBVIOUS
\* the other bounds of the index stay
THEOREM Qu06 == ASSUME NEW s \in Seq(M), NEW m PROVE \E i \in 2..Len(s) + 1 : Append(s, m)[i] = m OBVIOUS
THEOREM Qu07 == ASSUME NEW s \in Seq(M), Len(s) > 1 PROVE \E i \in 2..Len(s) - 1 : Tail(s)[i] = s[2] OBVIOUS
\* the index also occurs by itself, and in the bound of another one
THEOREM Qu08 == ASSUME NEW s \in Seq(Nat), s # <<>>, \A i \in 1..Len(s) - 1 : Tail(s)[i] = i
                PROVE \A i \in 2..Len(s) : s[i] = i OBVIOUS
THEOREM Qu09 == ASSUME NEW s \in Seq(Nat), \A i \in 1..Len(s) : s[i] = 0
                PROVE \A i \in 1..Len(s) + 1 : \A j \in 1..i : Append(s, 1)[j] = 0 OBVIOUS
THEOREM Qu10 == ASSUME NEW s \in Seq(M), NEW m, s # <<>>
                PROVE (IF m \in Range(Tail(s)) THEN 1 ELSE 0) = (IF m \in Range(s) THEN 1 ELSE 0) OBVIOUS
THEOREM Qu11 == ASSUME NEW q, Typed(q), NEW a \in P, NEW b \in P, NEW m, q[a][b] # <<>>
                PROVE [x \in P |-> [y \in P |-> m \in Range([q EXCEPT ![a][b] = Tail(@)][x][y])]]
                      = [x \in P |-> [y \in P |-> m \in Range(q[x][y])]] OBVIOUS
THEOREM Qu12 == ASSUME NEW q \in [P -> Seq(M)], NEW a \in P, NEW b \in P, NEW m, q[a] # <<>>,
                       \E i \in 1..Len(q[b]) : q[b][i] = m
                PROVE LET r == [q EXCEPT ![a] = Tail(@)] IN \E i \in 1..Len(r[b]) : r[b][i] = m OBVIOUS
\* either branch of the IF may lose the element
THEOREM Qu13 == ASSUME NEW s \in Seq(M), NEW m, NEW c, \E i \in 1..Len(s) : s[i] = m
                PROVE LET r == IF c THEN Tail(s) ELSE s IN \E i \in 1..Len(r) : r[i] = m OBVIOUS
THEOREM Qu14 == ASSUME NEW s \in Seq(M), NEW m, NEW c, \E i \in 1..Len(s) : s[i] = m
                PROVE LET r == IF c THEN s ELSE Tail(s) IN \E i \in 1..Len(r) : r[i] = m OBVIOUS
\* only one branch has the new element
THEOREM Qu15 == ASSUME NEW s \in Seq(M), NEW m, NEW c
                PROVE LET r == IF c THEN Append(s, m) ELSE s IN \E i \in 1..Len(r) : r[i] = m OBVIOUS
THEOREM Qu16 == ASSUME NEW s \in Seq(M), NEW m, NEW c, c
                PROVE LET r == IF c THEN s ELSE Append(s, m) IN \E i \in 1..Len(r) : r[i] = m OBVIOUS
\* the test of the IF reads the index
THEOREM Qu17 == ASSUME NEW s \in Seq(M), NEW m, \E i \in 1..Len(s) : s[i] = m
                PROVE \E i \in Nat : (IF i = 1 THEN i <= 0 ELSE i <= Len(s)) /\ i > 0 /\ s[i] = m OBVIOUS
====
