---- MODULE ReleaseBallot ----
\* A committee picks one build to ship. Only maintainers nominate and announce.
EXTENDS Naturals, FiniteSets
CONSTANTS Maintainers, Reviewers, Builds
ASSUME "abstained" \notin Builds
Committee == Maintainers \union Reviewers
IsMajority(S) == 2 * Cardinality(S) > Cardinality(Committee)
Majorities == {S \in SUBSET Committee : IsMajority(S)}
VARIABLES nominations, choice, mail, announced
vars == <<nominations, choice, mail, announced>>

Init ==
  /\ nominations = {}
  /\ choice = [c \in Committee |-> "abstained"]
  /\ mail = {}
  /\ announced = {}

Nominate(m, b) ==
  /\ \A n \in nominations : n.by # m
  /\ nominations' = nominations \cup {[by |-> m, build |-> b]}
  /\ UNCHANGED <<choice, mail, announced>>

Approve(c) ==
  /\ choice[c] = "abstained"
  /\ \E n \in nominations :
       /\ choice' = [choice EXCEPT ![c] = n.build]
       /\ mail' = mail \cup {[from |-> c, build |-> n.build]}
  /\ UNCHANGED <<nominations, announced>>

Announce(m, b) ==
  /\ [by |-> m, build |-> b] \in nominations
  /\ \E Q \in Majorities : \A c \in Q : [from |-> c, build |-> b] \in mail
  /\ announced' = announced \cup {b}
  /\ UNCHANGED <<nominations, choice, mail>>

Next == \/ \E m \in Maintainers, b \in Builds : Nominate(m, b) \/ Announce(m, b)
        \/ \E c \in Committee : Approve(c)
Spec == Init /\ [][Next]_vars

TypeOK ==
  /\ nominations \subseteq [by : Maintainers, build : Builds]
  /\ choice \in [Committee -> Builds \cup {"abstained"}]
  /\ mail \subseteq [from : Committee, build : Builds]
  /\ announced \subseteq Builds
SingleRelease == \A x, y \in announced : x = y
====
