---- MODULE Polls ----
\* The size of an image under a quantifier over all numbers.
EXTENDS Naturals, FiniteSets
CONSTANT Voter
ASSUME IsFiniteSet(Voter)
VARIABLES ballots, turnout
Voted(r) == {b.voter : b \in {c \in ballots : c.round = r}}
Init == ballots = {} /\ turnout = [r \in Nat |-> 0]
Cast(v, r, yes) == /\ ballots' = ballots \cup {[voter |-> v, round |-> r, yes |-> yes]}
                   /\ turnout' = [turnout EXCEPT ![r] = IF v \in Voted(r) THEN @ ELSE @ + 1]
Next == \E v \in Voter, r \in Nat, yes \in BOOLEAN : Cast(v, r, yes)
TypeOK == ballots \subseteq [voter : Voter, round : Nat, yes : BOOLEAN] /\ turnout \in [Nat -> Nat]
Counted == \A r \in Nat : turnout[r] = Cardinality(Voted(r))
IndInv == TypeOK /\ Counted
====
