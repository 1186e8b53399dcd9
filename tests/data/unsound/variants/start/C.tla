---- MODULE C ----
EXTENDS Integers
VARIABLE x, y
Init == x = 1 /\ y = 0
Next == x' = x + 1 /\ y' = y + 1
Same == x = y
IndInv == x \in Nat /\ y \in Nat /\ Same
IndInit == x \in 0..5 /\ y \in 0..5 /\ Same
====
