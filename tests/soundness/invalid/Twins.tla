---- MODULE Twins ----
\* Steps of inductions whose conjunct has a twin in the next state.  No mark may stand for a fact.
EXTENDS Integers
CONSTANTS Node, Quorum, Value
ASSUME Meet == \A Q, R \in Quorum : \E n \in Q : n \in R
VARIABLES sent, done, next
Backed == \A n \in done : \E m \in sent : m.to = n
Linked == \A n \in Node : \E k \in Node : next[n] = k
Either == (\E n \in done : n \in Node) <=> (\A m \in sent : m.to \in Node)
Chosen == \A v \in done : \E Q \in Quorum : \A n \in Q : <<n, v>> \in sent

\* the new element has no message
THEOREM Tw01 == \A p \in Node : Backed /\ done' = done \cup {p} /\ sent' = sent => Backed' BY DEF Backed
\* the old witness is gone
THEOREM Tw02 == \A x \in sent : Backed /\ done' = done /\ sent' = sent \ {x} => Backed' BY DEF Backed
\* the new value need not be a node
THEOREM Tw03 == ASSUME NEW p \in Node, NEW q, Linked, next' = [next EXCEPT ![p] = q] PROVE Linked' BY DEF Linked
\* quantifiers with both polarities
THEOREM Tw04 == Either /\ done' = {} /\ sent' = sent => Either' BY DEF Either
\* one vote is no quorum, although quorums meet
THEOREM Tw05 == ASSUME NEW v, NEW p \in Node, Chosen, done' = done \cup {v}, sent' = sent \cup {<<p, v>>}
                PROVE Chosen' BY Meet DEF Chosen
\* the same shape with other bound variables is another formula
THEOREM Tw06 == (\A a \in Node : \E b \in Node : <<a, b>> \in sent) /\ sent' = sent
                  => (\A a \in Node : \E b \in Node : <<b, a>> \in sent)' OBVIOUS
\* a marked witness is no element of an empty set
THEOREM Tw07 == (\A n \in done : n \in Node) /\ done' = done => (\E n \in done : n \in Node)' OBVIOUS
\* the marks of a comprehension's quantifiers do not change the set
THEOREM Tw08 == done = {n \in Node : \E m \in sent : m.to = n} /\ done' = done /\ sent' = {}
                  => (done = {n \in Node : \E m \in sent : m.to = n})' OBVIOUS
\* an assumption that is left out is not negated
THEOREM Tw09 == Quorum # {} => \E Q, R \in Quorum : Q \cap R = {} BY Meet
\* the test of an IF has both polarities
THEOREM Tw10 == next = (IF \E n \in done : n \in Node THEN 1 ELSE 0) /\ next' = next /\ done' = {}
                  => (next = (IF \E n \in done : n \in Node THEN 1 ELSE 0))' OBVIOUS
====
