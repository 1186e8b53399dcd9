---------------------------- MODULE GossipAccord ----------------------------
(* Agreement without requests or replies: nodes gossip their own card and   *)
(* act on their views of the others' cards. Ballots are (round, owner).     *)
EXTENDS Naturals
CONSTANTS Node, Value, Quorum, Default
ASSUME Given == /\ Node \subseteq Nat /\ Default \in Value
                /\ Quorum \subseteq SUBSET Node
                /\ \A P, Q \in Quorum : P \cap Q # {}
VARIABLES card, view, net, votes, decided
vars == <<card, view, net, votes, decided>>

Ballot == [round : Nat, owner : Nat]
Zero == [round |-> 0, owner |-> 0]
Less(a, b) == a.round < b.round \/ (a.round = b.round /\ a.owner < b.owner)
Leq(a, b) == a = b \/ Less(a, b)
Card == [prom : Ballot, acc : Ballot, val : Value]
Blank == [prom |-> Zero, acc |-> Zero, val |-> Default]

Init == /\ card = [n \in Node |-> Blank]
        /\ view = [n \in Node |-> [m \in Node |-> Blank]]
        /\ net = {} /\ votes = {} /\ decided = [n \in Node |-> {}]

Vote(n, b, v) == /\ card' = [card EXCEPT ![n] = [prom |-> b, acc |-> b, val |-> v]]
                 /\ votes' = votes \cup {[node |-> n, bal |-> b, val |-> v]}
                 /\ UNCHANGED <<view, net, decided>>
Bid(n) == /\ card' = [card EXCEPT ![n].prom = [round |-> @.round + 1, owner |-> n]]
          /\ UNCHANGED <<view, net, votes, decided>>
Gossip(n) == /\ net' = net \cup {[from |-> n, card |-> card[n]]}
             /\ UNCHANGED <<card, view, votes, decided>>
Hear(n, g) == /\ view' = [view EXCEPT ![n][g.from] = g.card]
              /\ card' = [card EXCEPT ![n].prom = IF Less(@, g.card.prom) THEN g.card.prom ELSE @]
              /\ UNCHANGED <<net, votes, decided>>
Propose(n, Q, v) ==
    LET b == card[n].prom IN
    /\ b.owner = n /\ Less(card[n].acc, b)
    /\ \A q \in Q : view[n][q].prom = b
    /\ \E top \in Q : /\ \A q \in Q : Leq(view[n][q].acc, view[n][top].acc)
                      /\ view[n][top].acc = Zero \/ v = view[n][top].val
    /\ Vote(n, b, v)
Follow(n, m) == LET c == view[n][m] IN
                c.acc # Zero /\ Leq(card[n].prom, c.acc) /\ Vote(n, c.acc, c.val)
Decide(n, Q) == \E m \in Q :
    /\ view[n][m].acc # Zero
    /\ \A q \in Q : view[n][q].acc = view[n][m].acc
    /\ decided' = [decided EXCEPT ![n] = @ \cup {view[n][m].val}]
    /\ UNCHANGED <<card, view, net, votes>>

Next == \E n \in Node : \/ Bid(n) \/ Gossip(n)
                        \/ \E g \in net : Hear(n, g)
                        \/ \E m \in Node : Follow(n, m)
                        \/ \E Q \in Quorum : Decide(n, Q) \/ \E v \in Value : Propose(n, Q, v)
Spec == Init /\ [][Next]_vars

Voted(n, b, v) == [node |-> n, bal |-> b, val |-> v] \in votes
Skipped(n, b) == Less(b, card[n].prom) /\ \A x \in votes : x.node = n => x.bal # b
Honest(n, c) == /\ Leq(c.acc, c.prom) /\ Leq(c.prom, card[n].prom)
                /\ c.acc # Zero => Voted(n, c.acc, c.val)
                /\ \A x \in votes : x.node = n /\ Less(x.bal, c.prom) => Leq(x.bal, c.acc)

TypeOK == /\ card \in [Node -> Card] /\ view \in [Node -> [Node -> Card]]
          /\ net \subseteq [from : Node, card : Card]
          /\ votes \subseteq [node : Node, bal : Ballot, val : Value]
          /\ decided \in [Node -> SUBSET Value]
CardsHonest == \A n \in Node : Honest(n, card[n])
NetHonest == \A g \in net : Honest(g.from, g.card)
ViewsHonest == \A n, m \in Node : Honest(m, view[n][m])
VotesBounded == \A x \in votes : x.bal # Zero /\ Leq(x.bal, card[x.node].acc)
OwnerVoted == \A x \in votes : Voted(x.bal.owner, x.bal, x.val)
OneValue == \A x, y \in votes : x.bal = y.bal => x.val = y.val
VotesSafe == \A x \in votes : \A b \in Ballot : Less(b, x.bal) =>
                \E Q \in Quorum : \A q \in Q : Voted(q, b, x.val) \/ Skipped(q, b)
DecidedChosen == \A n \in Node : \A v \in decided[n] :
                    \E x \in votes, Q \in Quorum : \A q \in Q : Voted(q, x.bal, v)
Agreement == \A n, m \in Node : \A v \in decided[n], w \in decided[m] : v = w

Inv == /\ TypeOK /\ CardsHonest /\ NetHonest /\ ViewsHonest /\ VotesBounded
       /\ OwnerVoted /\ OneValue /\ VotesSafe /\ DecidedChosen /\ Agreement

=============================================================================
