---- MODULE Gossip ----
\* Gossip: every node's opinion is the proposal of some node that has spoken, or its own.
CONSTANTS Node, Value, Proposal
ASSUME ProposalType == Proposal \in [Node -> Value]
VARIABLES opinion, spoke
vars == <<opinion, spoke>>

Init == /\ opinion = Proposal
        /\ spoke = {}

Tell(m, n) == /\ m # n
              /\ opinion' = [opinion EXCEPT ![n] = opinion[m]]
              /\ spoke' = spoke \cup {m}

Restart(n) == /\ opinion' = [opinion EXCEPT ![n] = Proposal[n]]
              /\ UNCHANGED spoke

Next == \E n \in Node : Restart(n) \/ \E m \in Node : Tell(m, n)
Spec == Init /\ [][Next]_vars

TypeOK == /\ opinion \in [Node -> Value]
          /\ spoke \subseteq Node
Traceable == \E origin \in [Node -> Node] :
               \A n \in Node : /\ opinion[n] = Proposal[origin[n]]
                               /\ origin[n] = n \/ origin[n] \in spoke
Inv == TypeOK /\ Traceable
====
