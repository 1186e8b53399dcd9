---- MODULE Pagers ----
\* One queue for each node, with predicates over its domain, and with \o in place of Append.
EXTENDS Naturals, Sequences
CONSTANT N
Node == 1 .. N
VARIABLES inbox, paged
Holds(q, m) == \E i \in DOMAIN q : q[i] = m
Distinct(q) == \A i, j \in DOMAIN q : q[i] = q[j] => i = j
Init == inbox = [n \in Node |-> <<>>] /\ paged = [n \in Node |-> {}]
Page(n, S) == /\ paged[n] = {} /\ paged' = [paged EXCEPT ![n] = S]
              /\ inbox' = [k \in Node |-> IF k \in S THEN inbox[k] \o <<<<"page", n>>>> ELSE inbox[k]]
Read(n) == /\ Len(inbox[n]) > 0
           /\ LET from == inbox[n][1][2] IN
                IF inbox[n][1][1] = "page"
                THEN inbox' = [inbox EXCEPT ![n] = Tail(@), ![from] = @ \o <<<<"here", n>>>>] /\ paged' = paged
                ELSE inbox' = [inbox EXCEPT ![n] = Tail(@)] /\ paged' = [paged EXCEPT ![n] = @ \ {from}]
Next == \E n \in Node : Read(n) \/ \E S \in SUBSET (Node \ {n}) : Page(n, S)
TypeOK == inbox \in [Node -> Seq({"page", "here"} \X Node)] /\ paged \in [Node -> SUBSET Node]
Once == \A n \in Node : Distinct(inbox[n]) /\ n \notin paged[n]
Pending == \A n, k \in Node :
             LET asked == Holds(inbox[k], <<"page", n>>)
                 answered == Holds(inbox[n], <<"here", k>>)
             IN  IF k \in paged[n] THEN asked # answered ELSE ~asked /\ ~answered
IndInv == TypeOK /\ Once /\ Pending
====
