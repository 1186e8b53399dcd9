---- MODULE Laws ----
\* The laws of the library have conditions, and a trigger that only may be equal to a term says nothing of it.
EXTENDS Integers, Sequences, FiniteSets, Bags, TLAPS
CONSTANTS Node, Good(_)
VARIABLES log, limit
Above(q, n) == SelectSeq(q, LAMBDA x : x > n)
Count(q) == Cardinality({i \in DOMAIN q : Good(q[i])})
Finite(B) == IsABag(B) /\ IsFiniteSet(DOMAIN B)

\* q need not be a sequence
THEOREM La01 == ASSUME NEW q PROVE Len(SelectSeq(q, Good)) \in Nat OBVIOUS
THEOREM La02 == ASSUME NEW q, \A x : Good(x) PROVE SelectSeq(q, Good) = q OBVIOUS
THEOREM La03 == ASSUME NEW q, NEW e, ~Good(e) PROVE SelectSeq(Append(q, e), Good) = SelectSeq(q, Good) OBVIOUS
THEOREM La04 == ASSUME NEW q, Len(q) = 0 PROVE SelectSeq(q, Good) = q BY DEF SelectSeq
\* the tail of the empty sequence is not specified
THEOREM La05 == ASSUME NEW q \in Seq(Node), ~Good(q[1]) PROVE SelectSeq(Tail(q), Good) = SelectSeq(q, Good) OBVIOUS
THEOREM La06 == ASSUME NEW q \in Seq(Node) PROVE Count(Tail(q)) <= Count(q) BY DEF Count
\* another test, the test of another state, or of another process
THEOREM La07 == ASSUME NEW q \in Seq(Int) PROVE Above(Append(q, 1), 0) = Above(q, 0) BY DEF Above
THEOREM La08 == ASSUME NEW q \in Seq(Int) PROVE Above(Append(q, 1), 1) = Above(q, 0) BY DEF Above
THEOREM La09 == ASSUME log \in Seq(Int), limit \in Nat, log' = Append(log, 0), limit' = limit + 1
  PROVE Above(log, limit)' = Above(log, limit) BY DEF Above
THEOREM La10 == ASSUME limit \in [Node -> Nat], NEW a \in Node, Above(<<1>>, limit[a]) = <<>>
  PROVE \A n \in Node : Above(<<1>>, limit[n]) = <<>> BY DEF Above
\* only one of the logs grows
THEOREM La11 == ASSUME log \in [Node -> Seq(Int)], NEW a \in Node, log' = [log EXCEPT ![a] = Append(@, 1)]
  PROVE \A n \in Node : Above(log'[n], 0) # <<>> BY DEF Above
\* the order is kept, and the result may be empty
THEOREM La12 == ASSUME NEW q \in Seq(Int), NEW r \in Seq(Int) PROVE Above(q \o r, 0) = Above(r, 0) \o Above(q, 0) BY DEF Above
THEOREM La13 == ASSUME NEW q \in Seq(Int), q # <<>> PROVE Above(q, 0)[1] > 0 BY DEF Above

\* a value with a length need not be a sequence, and any other value has no known length
THEOREM La14 == ASSUME NEW q, Len(q) \in Nat PROVE \E S : q \in Seq(S) OBVIOUS
THEOREM La15 == ASSUME NEW q, Len(q) \in Nat PROVE q \o <<>> = q OBVIOUS
THEOREM La16 == ASSUME NEW q, Len(q) = 0 PROVE q = <<>> OBVIOUS
THEOREM La17 == ASSUME NEW q, Len(q) \in Int, NEW e PROVE Len(Append(q, e)) = Len(q) + 1 OBVIOUS
THEOREM La18 == ASSUME NEW q, Len(q) \in Nat PROVE Len(Tail(q)) \in Nat OBVIOUS
THEOREM La19 == ASSUME NEW q, NEW r, Len(q) \in Nat PROVE Len(q \o r) \in Nat OBVIOUS
THEOREM La20 == ASSUME NEW q, NEW r, Len(q) \in Nat, Len(r) \in Nat, Append(q, 1) = Append(r, 1) PROVE q = r OBVIOUS
THEOREM La21 == ASSUME NEW q, Len(q) \in Nat PROVE \E S : Append(q, 1) \in Seq(S) /\ S = {1} OBVIOUS
\* the set is bounded, or occurs in the sequence
THEOREM La22 == ASSUME NEW q \in Seq(Int) PROVE \E S \in SUBSET Nat : q \in Seq(S) OBVIOUS
THEOREM La23 == \E S : <<S>> \in Seq(S) OBVIOUS
THEOREM La24 == ASSUME NEW q \in Seq(Int) PROVE \A S : q \in Seq(S) OBVIOUS
\* the bound may be negative, or no number
THEOREM La25 == ASSUME NEW n \in Int PROVE Len([i \in 1..n |-> 0]) = n OBVIOUS
THEOREM La26 == ASSUME NEW n PROVE Len([i \in 1..n |-> 0]) \in Nat OBVIOUS

\* the head need not count, the test may read the index, and a function need not be a sequence
THEOREM La27 == ASSUME NEW q \in Seq(Node), q # <<>> PROVE Count(Tail(q)) = Count(q) - 1 BY DEF Count
THEOREM La28 == ASSUME NEW q \in Seq(Nat), q # <<>>, q[1] # 1
  PROVE Cardinality({i \in 1..Len(Tail(q)) : Tail(q)[i] = i}) = Cardinality({i \in 1..Len(q) : q[i] = i}) OBVIOUS
THEOREM La29 == ASSUME NEW q \in [Node -> Nat] PROVE Count(q) \in Nat BY DEF Count

\* the bag may be infinite, have other values than counts, or lack the element
THEOREM La30 == ASSUME NEW B, IsABag(B), NEW x PROVE BagCardinality(B (+) SetToBag({x})) = BagCardinality(B) + 1 OBVIOUS
THEOREM La31 == ASSUME NEW B \in [{1} -> Int] PROVE BagCardinality(B) \in Nat OBVIOUS
THEOREM La32 == ASSUME NEW B, Finite(B), NEW x PROVE BagCardinality(B (-) SetToBag({x})) = BagCardinality(B) - 1 BY DEF Finite
THEOREM La33 == ASSUME NEW B, Finite(B), NEW x PROVE BagCardinality(B @@ (x :> 1)) = BagCardinality(B) + 1 BY DEF Finite
THEOREM La34 == ASSUME NEW B, Finite(B), NEW x PROVE BagCardinality([B EXCEPT ![x] = 1]) > 0 BY DEF Finite
THEOREM La35 == ASSUME NEW B, Finite(B), NEW x PROVE BagCardinality((x :> 1) @@ B) >= BagCardinality(B) BY DEF Finite, IsABag

\* no number is above an infinite set, and the chosen one need not be the least
THEOREM La36 == ASSUME NEW S \in SUBSET Nat PROVE (CHOOSE n \in Nat : \A x \in S : n > x) \notin S OBVIOUS
THEOREM La37 == ASSUME NEW S PROVE (CHOOSE n \in Nat : n \notin S) \in Nat \ S OBVIOUS
THEOREM La38 == (CHOOSE n \in Nat : \A x \in {0} : n > x) = 1 OBVIOUS
\* a set may have one element
THEOREM La39 == ASSUME NEW x \in Node PROVE \E y \in Node : y # x OBVIOUS
\* other sets, or other fields
THEOREM La40 == ASSUME NEW A \in SUBSET [id : Node, on : BOOLEAN], NEW B \in SUBSET A
  PROVE Good({r.id : r \in A}) = Good({r.id : r \in B}) OBVIOUS
THEOREM La41 == ASSUME NEW A \in SUBSET [id : Nat, at : Nat] PROVE Good({r.id : r \in A}) = Good({r.at : r \in A}) OBVIOUS
\* a lemma about the subsets of 1..n says nothing about those of 0..n
THEOREM La42 == ASSUME \A n \in Nat : \A K \in SUBSET (1..n) : Good(K), NEW S, NEW k \in Nat, S \subseteq 0..k PROVE Good(S) OBVIOUS
THEOREM La43 == ASSUME \A n \in Nat : \A K \in SUBSET (1..n) : Good(K), NEW S, NEW k, S \subseteq 1..k PROVE Good(S) OBVIOUS
\* there may be no such position, or no last one
THEOREM La44 == ASSUME NEW q \in Seq(Node) PROVE Good(q[CHOOSE i \in 1..Len(q) : Good(q[i]) /\ \A j \in 1..i - 1 : ~Good(q[j])]) OBVIOUS
THEOREM La45 == ASSUME Good(0) PROVE Good(CHOOSE i \in Nat : Good(i) /\ \A j \in Nat : j > i => ~Good(j)) OBVIOUS

\* ENABLED does not split over conjuncts with a common variable, and one disjunct may be disabled
THEOREM La46 == ENABLED (limit' = 1) /\ ENABLED (limit' = 2) => ENABLED (limit' = 1 /\ limit' = 2) BY ENABLEDaxioms
THEOREM La47 == ENABLED (limit' = 1 \/ (log = 0 /\ limit' = 2)) => ENABLED (log = 0 /\ limit' = 2) BY ENABLEDaxioms
\* parts beyond the ends, and changes outside of the domain
THEOREM La48 == ASSUME NEW q \in Seq(Node), NEW n \in Nat
  PROVE Len(SelectSeq(SubSeq(q, 1, n), Good)) <= Len(SelectSeq(q, Good)) OBVIOUS
THEOREM La49 == ASSUME NEW q \in Seq(Node) PROVE Len(SelectSeq(SubSeq(q, 0, Len(q)), Good)) <= Len(SelectSeq(q, Good)) OBVIOUS
THEOREM La50 == ASSUME NEW q \in Seq(Node), NEW n \in 1..Len(q)
  PROVE SelectSeq(SubSeq(q, 1, n), Good) = SelectSeq(SubSeq(q, 1, n - 1), Good) OBVIOUS
THEOREM La51 == ASSUME NEW q \in Seq(Node), NEW n \in 1..Len(q)
  PROVE SelectSeq(SubSeq(q, 1, n), Good) = SubSeq(SelectSeq(q, Good), 1, n) OBVIOUS
THEOREM La52 == ASSUME NEW q \in Seq(Int), NEW n \in 1..Len(q) PROVE Above([q EXCEPT ![n] = 0], 0) = Above(q, 0) BY DEF Above
THEOREM La53 == ASSUME NEW q \in Seq(Int) PROVE Above([q EXCEPT ![Len(q) + 1] = 1], 0) # <<>> BY DEF Above
\* each test has its own ranks
THEOREM La54 == ASSUME NEW q \in Seq(Int), NEW n \in 1..Len(q)
  PROVE Len(Above(SubSeq(q, 1, n), 0)) = Len(Above(SubSeq(q, 1, n), 1)) BY DEF Above
THEOREM La55 == ASSUME NEW q \in Seq(Int), limit \in Nat, limit' = limit + 1
  PROVE Len(Above(q, limit)) <= Len(Above(q, limit')) BY DEF Above
THEOREM La56 == ASSUME NEW q \in Seq(Int) PROVE Above(Above(q, 1), 3) = Above(q, 1) BY DEF Above
THEOREM La57 == ASSUME NEW q PROVE Len(SelectSeq(q, Good)) = Count(q) BY DEF Count
\* a pair keeps its order, these tests both miss 0, and only the same tests commute
THEOREM La58 == Above(<<3, 4>>, 2) = <<4, 3>> BY DEF Above
THEOREM La59 == ASSUME NEW q \in Seq(Int)
  PROVE Len(Above(q, 0)) + Len(SelectSeq(q, LAMBDA x : x < 0)) = Len(q) BY DEF Above
THEOREM La60 == ASSUME NEW q \in Seq(Int)
  PROVE SelectSeq(Above(q, 0), Good) = Above(SelectSeq(q, Good), 1) BY DEF Above
THEOREM La61 == ASSUME NEW q \in Seq(Int)
  PROVE SelectSeq(Above(q, 0), Good) = SelectSeq(q, LAMBDA x : x > 0 \/ Good(x)) BY DEF Above
====
