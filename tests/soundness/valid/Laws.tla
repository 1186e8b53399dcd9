---- MODULE Laws ----
\* What the laws of the library give without a citation.
EXTENDS Integers, Sequences, FiniteSets, Bags, TLAPS
CONSTANTS Node, Good(_)
VARIABLES log, limit
Above(q, n) == SelectSeq(q, LAMBDA x : x > n)
Count(q) == Cardinality({i \in DOMAIN q : Good(q[i])})
Finite(B) == IsABag(B) /\ IsFiniteSet(DOMAIN B)

THEOREM Empty == SelectSeq(<<>>, Good) = <<>> OBVIOUS
THEOREM One == Above(<<3>>, 2) = <<3>> BY DEF Above
THEOREM Nested == ASSUME NEW q \in Seq(Int), NEW r \in Seq(Int), q # <<>>, q[1] < 0
  PROVE Above(Append(Tail(q) \o r, 1), 0) = Append(Above(q, 0) \o Above(r, 0), 1) BY DEF Above
THEOREM Expanded == ASSUME NEW q \in Seq(Int), NEW e, ~Good(e)
  PROVE SelectSeq(Append(q, e), Good) = SelectSeq(q, Good) BY DEF SelectSeq
THEOREM Typed == ASSUME NEW q \in Seq(Node) PROVE SelectSeq(q, Good) \in Seq(Node) OBVIOUS
THEOREM Found == ASSUME NEW q \in Seq(Node), NEW i \in 1..Len(q), Good(q[i]) PROVE SelectSeq(q, Good) # <<>> OBVIOUS
THEOREM All == ASSUME NEW q \in Seq(Nat) PROVE Above(q, -1) = q BY DEF Above
THEOREM Prefix == ASSUME NEW q \in Seq(Node), NEW k \in 0..Len(q), NEW n \in k..Len(q)
  PROVE Len(SelectSeq(SubSeq(q, 1, k), Good)) <= Len(SelectSeq(SubSeq(q, 1, n), Good)) OBVIOUS
THEOREM Skipped == ASSUME NEW q \in Seq(Node), NEW n \in 1..Len(q), ~Good(q[n])
  PROVE SelectSeq(SubSeq(q, 1, n), Good) = SelectSeq(SubSeq(q, 1, n - 1), Good) OBVIOUS
THEOREM Removed == ASSUME NEW q \in Seq(Int), NEW n \in 1..Len(q), q[n] > 0
  PROVE Len(Above(SubSeq(q, 1, n - 1) \o SubSeq(q, n + 1, Len(q)), 0)) = Len(Above(q, 0)) - 1 BY DEF Above
THEOREM Overwritten == ASSUME NEW q \in Seq(Int), NEW n \in 1..Len(q), q[n] < 0
  PROVE Above([q EXCEPT ![n] = 0], 0) = Above(q, 0) BY DEF Above
THEOREM Pair == Above(<<3, 1>>, 2) = <<3>> BY DEF Above
THEOREM Stricter == ASSUME NEW q \in Seq(Int), limit \in Nat, limit' = limit + 1
  PROVE Len(Above(q, limit')) <= Len(Above(q, limit)) BY DEF Above
THEOREM Twice == ASSUME NEW q \in Seq(Int) PROVE Above(Above(q, 1), 3) = Above(q, 3) BY DEF Above
THEOREM EitherOrder == ASSUME NEW q \in Seq(Int)
  PROVE SelectSeq(Above(q, 0), Good) = Above(SelectSeq(q, Good), 0) BY DEF Above
THEOREM Counted == ASSUME NEW q \in Seq(Node) PROVE Len(SelectSeq(q, Good)) = Count(q) BY DEF Count
THEOREM EachLog == ASSUME log \in [Node -> Seq(Int)], limit \in [Node -> Nat], NEW a \in Node,
                          \A n \in Node : Len(Above(log[n], limit[n])) <= 1,
                          log' = [log EXCEPT ![a] = Append(@, 0)], limit' = limit
  PROVE \A n \in Node : Len(Above(log'[n], limit'[n])) <= 1 BY DEF Above

THEOREM Longer == ASSUME NEW q, Len(q) \in Nat, NEW e
  PROVE Len(Append(q, e)) = Len(q) + 1 /\ Append(q, e)[Len(q) + 1] = e /\ \A i \in 1..Len(q) : Append(q, e)[i] = q[i] OBVIOUS
THEOREM Shorter == ASSUME NEW q, Len(q) \in Nat \ {0} PROVE Len(Tail(q)) = Len(q) - 1 OBVIOUS
THEOREM Joined == ASSUME NEW q, NEW r, Len(q) \in Nat, Len(r) \in Nat PROVE \E S : q \o r \in Seq(S) OBVIOUS
THEOREM Untyped == ASSUME NEW q, \E S : q \in Seq(S), NEW e PROVE \E S : Append(q, e) \in Seq(S) OBVIOUS
THEOREM Cut == ASSUME NEW q \in Seq(Node) PROVE [i \in 1..Len(q) - 1 |-> q[i]] \in Seq(Node) OBVIOUS

THEOREM Popped == ASSUME NEW q \in Seq(Node), q # <<>>, Good(Head(q)) PROVE Count(Tail(q)) = Count(q) - 1 BY DEF Count
THEOREM Rotated == ASSUME NEW q \in Seq(Node), q # <<>> PROVE Count(Append(Tail(q), Head(q))) = Count(q) BY DEF Count
THEOREM Added == ASSUME NEW q \in Seq(Node), NEW r \in Seq(Node) PROVE Count(q \o r) >= Count(q) BY DEF Count

THEOREM NoCopies == BagCardinality(EmptyBag) = 0 OBVIOUS
THEOREM Replaced == ASSUME NEW B, Finite(B), NEW x, BagIn(x, B), NEW y
  PROVE BagCardinality((B (-) SetToBag({x})) (+) SetToBag({y})) = BagCardinality(B) BY DEF Finite
THEOREM Sent == ASSUME NEW B, Finite(B), NEW x
  PROVE BagCardinality(IF x \in DOMAIN B THEN [B EXCEPT ![x] = @ + 1] ELSE B @@ (x :> 1)) = BagCardinality(B) + 1
  BY DEF Finite, IsABag, @@, :>

THEOREM Fresh == ASSUME NEW S \in SUBSET Int, IsFiniteSet(S) PROVE (CHOOSE n \in Nat : \A x \in S : n > x) \notin S OBVIOUS
THEOREM Unused == ASSUME NEW S, IsFiniteSet(S) PROVE (CHOOSE n \in Nat : n \notin S) \in Nat \ S OBVIOUS
THEOREM First == ASSUME NEW q \in Seq(Node), \E i \in 1..Len(q) : Good(q[i])
  PROVE Good(q[CHOOSE i \in 1..Len(q) : Good(q[i]) /\ \A j \in 1..i - 1 : ~Good(q[j])]) OBVIOUS
THEOREM Last == ASSUME NEW q \in Seq(Node), \E i \in DOMAIN q : Good(q[i])
  PROVE Good(q[CHOOSE i \in DOMAIN q : Good(q[i]) /\ \A j \in DOMAIN q : j > i => ~Good(q[j])]) OBVIOUS
THEOREM Another == ASSUME NEW x PROVE \E y : y # x OBVIOUS
THEOREM SameView == ASSUME NEW A \in SUBSET [id : Node, on : BOOLEAN], NEW B, B = A
  PROVE Good({r.id : r \in A}) = Good({r.id : r \in B}) OBVIOUS
THEOREM Included == ASSUME \A n \in Nat : \A K \in SUBSET (1..n) : Good(K), NEW S, Len(log) \in Nat, S \subseteq 1..Len(log)
  PROVE Good(S) OBVIOUS

Up == limit' = limit + 1
Clear == log # <<>> /\ log' = <<>>
THEOREM Either == ENABLED (Up \/ Clear) <=> ENABLED Up \/ ENABLED Clear BY ENABLEDaxioms
THEOREM Both == ENABLED (Up /\ Clear) <=> ENABLED Up /\ ENABLED Clear BY ENABLEDaxioms
====
