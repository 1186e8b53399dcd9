---- MODULE Letters ----
\* An action edits the records in a set, and the type of one field is too hard to prove.
EXTENDS Naturals
CONSTANTS Clerks, Limit
VARIABLES tray, stamps, price
Init == tray = {} /\ stamps = {} /\ price = 1
Root(n) == CHOOSE k \in 0..n : k * k * k <= n /\ n < (k + 1) * (k + 1) * (k + 1)
Write(c) == /\ price < Limit /\ price' = price + 1 /\ UNCHANGED stamps
            /\ tray' = tray \cup {[by |-> c, sealed |-> FALSE, cost |-> Root(price)]}
Buy(c) == stamps' = stamps \cup {c} /\ UNCHANGED <<tray, price>>
Seal(c) == /\ c \in stamps /\ UNCHANGED <<stamps, price>>
           /\ tray' = {IF l.by = c THEN [l EXCEPT !.sealed = TRUE] ELSE l : l \in tray}
Next == \E c \in Clerks : Write(c) \/ Buy(c) \/ Seal(c)
Spec == Init /\ [][Next]_<<tray, stamps, price>>
Inv == \A l \in tray : l.by \in Clerks
====
