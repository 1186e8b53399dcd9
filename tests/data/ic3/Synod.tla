---- MODULE Synod ----
(* Ballots are numbers, and the messages are sets of tuples.  There is no type invariant. *)
EXTENDS Naturals
CONSTANTS Voter, Value, Quorum
ASSUME Quorum \subseteq SUBSET Voter
ASSUME \A P, Q \in Quorum : P \cap Q # {}
VARIABLES promise, offers, votes, chosen
Init == promise = [a \in Voter |-> 0] /\ offers = {} /\ votes = {} /\ chosen = {}
Join(a, b) == promise[a] < b /\ promise' = [promise EXCEPT ![a] = b] /\ UNCHANGED <<offers, votes, chosen>>
Offer(b, v, Q) ==
  /\ \A w \in Value : <<b, w>> \notin offers
  /\ \A a \in Q : b <= promise[a]
  /\ \A a \in Q, c \in Nat, w \in Value : <<a, c, w>> \in votes /\ c < b => w = v
  /\ offers' = offers \cup {<<b, v>>} /\ UNCHANGED <<promise, votes, chosen>>
Vote(a, b, v) ==
  /\ <<b, v>> \in offers
  /\ promise[a] = b
  /\ votes' = votes \cup {<<a, b, v>>} /\ UNCHANGED <<promise, offers, chosen>>
Choose(b, v, Q) ==
  /\ \A a \in Q : <<a, b, v>> \in votes
  /\ chosen' = chosen \cup {v} /\ UNCHANGED <<promise, offers, votes>>
Next == \E b \in Nat :
          \/ \E a \in Voter : Join(a, b) \/ \E v \in Value : Vote(a, b, v)
          \/ \E v \in Value, Q \in Quorum : Offer(b, v, Q) \/ Choose(b, v, Q)
Spec == Init /\ [][Next]_<<promise, offers, votes, chosen>>
Safe == \A v, w \in chosen : v = w
====
