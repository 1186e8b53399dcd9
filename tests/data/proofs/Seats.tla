---- MODULE Seats ----
\* Witnesses: one that a lemma names, one made of two others, a sequence of one element, and Russell's set.
EXTENDS Integers, Sequences, TLAPS
CONSTANTS Seat, Guest, Beside
Moves == {m \in [Seat -> Seat] : \A s \in Seat : \E t \in Seat : m[t] = s}
After(plan, m) == [s \in Seat |-> plan[m[s]]]
Trade(a, b) == [s \in Seat |-> IF s = a THEN b ELSE IF s = b THEN a ELSE s]
Plans(plan) == {After(plan, m) : m \in Moves}
IsWalk(w, a, b) == Len(w) > 0 /\ w[1] = a /\ w[Len(w)] = b /\ \A i \in 2 .. Len(w) : w[i] \in Beside[w[i - 1]]
Near(S) == {b \in Seat : \E a \in S : \E w \in Seq(Seat) : IsWalk(w, a, b)}
LEMMA Trades == ASSUME NEW a \in Seat, NEW b \in Seat PROVE Trade(a, b) \in Moves
THEOREM Traded == ASSUME NEW p \in [Seat -> Guest], NEW a \in Seat, NEW b \in Seat PROVE [p EXCEPT ![a] = p[b], ![b] = p[a]] \in Plans(p)
THEOREM Doubled == ASSUME NEW p \in [Seat -> Guest], NEW a \in Seat, NEW b \in Seat PROVE [p EXCEPT ![a] = p[b]] \in Plans(p)
THEOREM Twice == ASSUME NEW p \in [Seat -> Guest], NEW q \in Plans(p), NEW r \in Plans(q) PROVE r \in Plans(p)
THEOREM Back == ASSUME NEW p \in [Seat -> Guest], NEW q \in [Seat -> Guest], NEW r \in Plans(q) PROVE r \in Plans(p)
THEOREM Stay == ASSUME NEW S \in SUBSET Seat, NEW a \in S PROVE a \in Near(S)
THEOREM Jump == ASSUME NEW S \in SUBSET Seat, NEW a \in S, NEW b \in Seat PROVE b \in Near(S)
THEOREM Outside == \A S : \E x : x \notin S
THEOREM Inside == \A S : \E x \in S : x \notin x
====
