---- MODULE A ----
EXTENDS Integers
VARIABLE level
Init == level = 12
Next == level < 9 /\ level' = level + 1
IndInv == level \in Nat /\ level <= 9
IndInit == \E l \in 0..20 : level = l /\ IndInv
====
