---- MODULE Chain ----
\* A block is rooted if it is the first, or if it names a lower block that is rooted.
EXTENDS Naturals
CONSTANT Shard
VARIABLES links, tip
Rooted(s, b) ==
  LET R[k \in Nat] == k = 0 \/ \E j \in 0 .. k - 1 : <<k, j>> \in links[s] /\ R[j] IN R[b]
Init == links = [s \in Shard |-> {}] /\ tip = [s \in Shard |-> 0]
Link(s, k, j) == links' = [links EXCEPT ![s] = @ \cup {<<k, j>>}] /\ tip' = tip
Adopt(s, k) == Rooted(s, k) /\ tip' = [tip EXCEPT ![s] = k] /\ links' = links
Next == \E s \in Shard, k \in Nat : Adopt(s, k) \/ \E j \in Nat : Link(s, k, j)
TypeOK == links \in [Shard -> SUBSET (Nat \X Nat)] /\ tip \in [Shard -> Nat]
IndInv == TypeOK /\ \A s \in Shard : Rooted(s, tip[s])
====
