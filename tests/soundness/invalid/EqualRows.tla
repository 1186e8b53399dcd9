---- MODULE EqualRows ----
\* Equal values of a function as the arguments of an operator, and parameters whose sets mention each other.
EXTENDS Naturals, FiniteSets
CONSTANTS Node, Groups(_)
VARIABLES view, term
Types == view \in [Node -> SUBSET Node] /\ term \in [Node -> Nat]
Shared == \A p, q \in Node : term[p] = term[q] => view[p] = view[q]
Nested == \A p, q \in Node : term[p] <= term[q] => view[p] \subseteq view[q]
Has(t, G) == \E p \in Node : term[p] <= t /\ G \in Groups(view[p])
Raise == \E p \in Node : \E G \in Groups(view[p]) :
           p \in G /\ term' = [q \in Node |-> IF q \in G THEN term[p] + 1 ELSE term[q]]

\* the terms may differ
THEOREM Rows1 == Types /\ Shared => \A G : \A q \in Node : Has(term[q], G) => G \in Groups(view[q])
BY DEF Types, Shared, Has
THEOREM Rows2 == Types /\ Nested => \A G : \A q \in Node : Has(term[q], G) => G \in Groups(view[q])
BY DEF Types, Nested, Has
\* a member of G may have had a larger term
THEOREM Rows3 == Types /\ Raise => \A p \in Node : term'[p] >= term[p] BY DEF Types, Raise
\* G may have other elements than nodes
THEOREM Rows4 == Types /\ Raise => \E p \in Node : \E G \in Groups(view[p]) : G \subseteq Node BY DEF Types, Raise
\* the empty set has no majority
THEOREM Rows5 == IsFiniteSet(Node) => \A S \in SUBSET Node : {Q \in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)} # {}
OBVIOUS
====
