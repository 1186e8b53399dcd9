---- MODULE Junction ----
\* A railway junction: whichever reserved routes get opened, the open ones are safe.
CONSTANTS Route, Safe
ASSUME SafeAssumption == Safe \subseteq SUBSET Route /\ {} \in Safe
VARIABLES open, reserved
vars == <<open, reserved>>

Init == open = {} /\ reserved = {}

Reserve(r) == /\ r \notin open \cup reserved
              /\ \A T \in SUBSET reserved : open \cup T \cup {r} \in Safe
              /\ reserved' = reserved \cup {r}
              /\ UNCHANGED open

Open(r) == /\ r \in reserved
           /\ open' = open \cup {r}
           /\ reserved' = reserved \ {r}

Cancel(r) == /\ r \in reserved
             /\ reserved' = reserved \ {r}
             /\ UNCHANGED open

CloseAll == open' = {} /\ reserved' = {}

Next == CloseAll \/ \E r \in Route : Reserve(r) \/ Open(r) \/ Cancel(r)
Spec == Init /\ [][Next]_vars

TypeOK == open \subseteq Route /\ reserved \subseteq Route
Disjoint == open \cap reserved = {}
AlwaysSafe == \A S \in SUBSET reserved : open \cup S \in Safe
Inv == TypeOK /\ Disjoint /\ AlwaysSafe
====
