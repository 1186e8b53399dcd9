---- MODULE Notary ----
\* Thresholds for numbered nodes, whose stamps are in a function of sets.
EXTENDS Naturals, FiniteSets
CONSTANTS N, F, Bad, Deed
Node == 1 .. N
ASSUME N \in Nat /\ F \in Nat /\ Bad \subseteq Node /\ Cardinality(Bad) <= F /\ N >= 5 * F + 1
VARIABLES stamps, filed
Init == stamps = [d \in Deed |-> {}] /\ filed = {}
Enough(S) == Cardinality(S) + 2 * F >= N
Stamp(n, d) == /\ n \in Bad \/ \A e \in Deed : n \notin stamps[e]
               /\ stamps' = [stamps EXCEPT ![d] = @ \cup {n}] /\ filed' = filed
File(d) == Enough(stamps[d]) /\ filed' = filed \cup {d} /\ stamps' = stamps
Next == \E d \in Deed : File(d) \/ \E n \in Node : Stamp(n, d)
TypeOK == stamps \in [Deed -> SUBSET Node] /\ filed \subseteq Deed
Loyal == \A d, e \in Deed : d # e => stamps[d] \cap stamps[e] \subseteq Bad
Stamped == \A d \in filed : Enough(stamps[d])
Unique == \A d, e \in filed : d = e
IndInv == TypeOK /\ Loyal /\ Stamped /\ Unique
====
