---- MODULE WitnessFailover ----
\* Database failover: witnesses vote but hold no data, so never lead.
EXTENDS Naturals, FiniteSets
CONSTANTS Replicas, Witnesses
Members == Replicas \cup Witnesses
ASSUME Replicas \cap Witnesses = {}
ASSUME "none" \notin Members
Quorums == {S \in SUBSET Members : Cardinality(S) * 2 > Cardinality(Members)}
VARIABLES role, votedFor, tally
vars == <<role, votedFor, tally>>

TypeOK == /\ role \in [Replicas -> {"standby", "candidate", "primary"}]
          /\ votedFor \in [Members -> Replicas \cup {"none"}]
          /\ tally \in [Replicas -> SUBSET Members]

Init == /\ role = [r \in Replicas |-> "standby"]
        /\ votedFor = [m \in Members |-> "none"]
        /\ tally = [r \in Replicas |-> {}]

Stand(r) == /\ role[r] = "standby"
            /\ role' = [role EXCEPT ![r] = "candidate"]
            /\ UNCHANGED <<votedFor, tally>>

Vote(m, r) == /\ role[r] = "candidate"
              /\ votedFor[m] = "none"
              /\ votedFor' = [votedFor EXCEPT ![m] = r]
              /\ UNCHANGED <<role, tally>>

Collect(r, m) == /\ votedFor[m] = r
                 /\ tally' = [tally EXCEPT ![r] = @ \cup {m}]
                 /\ UNCHANGED <<role, votedFor>>

Promote(r) == /\ role[r] = "candidate"
              /\ tally[r] \in Quorums
              /\ role' = [role EXCEPT ![r] = "primary"]
              /\ UNCHANGED <<votedFor, tally>>

Next == \E r \in Replicas : \/ Stand(r) \/ Promote(r)
                            \/ \E m \in Members : Vote(m, r) \/ Collect(r, m)
Spec == Init /\ [][Next]_vars
OnePrimary == \A a, b \in Replicas : role[a] = "primary" /\ role[b] = "primary" => a = b
====
