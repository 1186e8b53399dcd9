---- MODULE EqualRows ----
\* The true twins of ../invalid/EqualRows.
EXTENDS Naturals
CONSTANTS Node, Groups(_)
VARIABLES view, term
Types == view \in [Node -> SUBSET Node] /\ term \in [Node -> Nat]
Shared == \A p, q \in Node : term[p] = term[q] => view[p] = view[q]
Has(t, G) == \E p \in Node : term[p] = t /\ G \in Groups(view[p])
Raise == \E p \in Node : \E G \in Groups(view[p]) :
           p \in G /\ term' = [q \in Node |-> IF q \in G THEN term[p] + 1 ELSE term[q]]

THEOREM Types /\ Shared => \A G : \A q \in Node : Has(term[q], G) => G \in Groups(view[q]) BY DEF Types, Shared, Has
THEOREM Types /\ Raise => term' \in [Node -> Nat] /\ \E p \in Node : term'[p] > term[p] BY DEF Types, Raise
====
